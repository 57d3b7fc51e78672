package domain

import (
	"errors"
	"testing"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/feature"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

func TestProfileCiphers(t *testing.T) {
	t.Parallel()
	for format := uint32(1); format <= catalog.NewestVersion; format++ {
		v := shard.CustomerView{DataKey: [shard.DataKeyBytes]byte{1, 2, 3}}
		encrypted, err := EncryptProfile(nil, feature.UpTo(format), &v.DataKey, &wire.Customer{SourceID: "c1", Email: "c1@shop.example"}, nil)
		if err != nil {
			t.Fatal(err)
		}
		v.Profile = encrypted
		var got wire.Customer
		if err := DecryptProfile(&v, &got); err != nil || got.SourceID != "c1" || got.Email != "c1@shop.example" {
			t.Errorf("format %d: got %+v, %v", format, got, err)
		}

		gcm, err := newGCM(&v.DataKey)
		if err != nil {
			t.Fatal(err)
		}
		_, err = gcm.Open(nil, encrypted[:gcm.NonceSize()], encrypted[gcm.NonceSize():], nil)
		if got, want := err == nil, format < catalog.Format4; got != want {
			t.Errorf("format %d: readable by v1.2.0: %v, want %v", format, got, want)
		}

		for n := range encrypted {
			v.Profile = encrypted[:n]
			if err := DecryptProfile(&v, &got); !errors.Is(err, errProfile) {
				t.Errorf("format %d, truncated to %d bytes: got %v", format, n, err)
			}
		}
	}
}
