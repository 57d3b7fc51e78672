package quotetoken

import (
	"bytes"
	"errors"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	suite.SeedProperties()
	m.Run()
}

func newSealer(t testing.TB, secret byte) *Sealer {
	t.Helper()

	sealer, err := NewSealer(coupon.NewSecret([coupon.SecretBytes]byte{coupon.SecretBytes - 1: secret}))
	if err != nil {
		t.Fatal(err)
	}

	return sealer
}

func TestTokenOpensOnlyUnchangedAndInItsProject(t *testing.T) {
	own, foreign := newSealer(t, 1), newSealer(t, 2)

	var buffer Buffer

	suite.Check(t, func(t *rapid.T) {
		part := func() []byte { return rapid.SliceOf(rapid.Byte()).Draw(t, "part") }

		contents := Contents{Request: part(), Lines: part(), Amounts: part(), Steps: part()}
		origin := Origin{
			IssuedAt: rapid.Int64Min(0).Draw(t, "issued"), ExpiresAt: 2, Epoch: 3, Generation: rapid.Uint16().Draw(t, "generation"),
			Store: string(part()), Customer: coupon.ID{Slot: 5, Seq: rapid.Uint64().Draw(t, "customer")},
		}

		buffer.SetContents(&contents)
		text := string(own.Seal(&buffer, "project", &origin))

		var token Token
		if err := own.Open(&buffer, "project", text, &token); err != nil {
			t.Fatal(err)
		}

		if token.Origin != origin || !bytes.Equal(token.Contents.append(nil), contents.append(nil)) {
			t.Fatalf("opened %+v, want %+v and %+v", token, origin, contents)
		}

		changed := []byte(text)
		changed[rapid.IntRange(0, len(text)-1).Draw(t, "position")] ^= rapid.ByteMin(1).Draw(t, "bits")

		for name, err := range map[string]error{
			"changed":         own.Open(&buffer, "project", string(changed), &token),
			"another project": own.Open(&buffer, "other", text, &token),
			"another cluster": foreign.Open(&buffer, "project", text, &token),
		} {
			if !errors.Is(err, ErrInvalid) {
				t.Fatalf("%s: error = %v, want ErrInvalid", name, err)
			}
		}
	})
}

func FuzzOpen(f *testing.F) {
	sealer := newSealer(f, 1)

	f.Add("qt1_")
	f.Add("qt1_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")

	f.Fuzz(func(t *testing.T, text string) {
		if err := sealer.Open(new(Buffer), "project", text, new(Token)); !errors.Is(err, ErrInvalid) {
			t.Errorf("error = %v, want ErrInvalid", err)
		}
	})
}
