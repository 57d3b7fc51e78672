package domain

import (
	"errors"
	"testing"

	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

func TestProfileCiphers(t *testing.T) {
	t.Parallel()

	v := tables.CustomerView{DataKey: [tables.DataKeyBytes]byte{1, 2, 3}}
	customer := &wire.Customer{SourceID: "c1", Email: "c1@shop.example"}

	current, err := EncryptProfile(nil, &v.DataKey, customer, nil)
	if err != nil {
		t.Fatal(err)
	}

	gcm, err := newGCM(&v.DataKey)
	if err != nil {
		t.Fatal(err)
	}

	nonce := make([]byte, gcm.NonceSize())
	beforeFormat4 := gcm.Seal(nonce, nonce, appendPlainProfile(nil, customer, nil), nil)

	for name, encrypted := range map[string][]byte{"ChaCha20-Poly1305": current, "AES-GCM": beforeFormat4} {
		var got wire.Customer

		v.Profile = encrypted
		if err := DecryptProfile(&v, &got); err != nil || got.SourceID != "c1" || got.Email != "c1@shop.example" {
			t.Errorf("%s: got %+v, %v", name, got, err)
		}

		for n := range encrypted {
			v.Profile = encrypted[:n]
			if err := DecryptProfile(&v, &got); !errors.Is(err, errProfile) {
				t.Errorf("%s, truncated to %d bytes: got %v", name, n, err)
			}
		}
	}
}
