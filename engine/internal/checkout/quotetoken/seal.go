package quotetoken

import (
	"crypto/cipher"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/segmentio/asm/base64"
	"golang.org/x/crypto/chacha20poly1305"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// A token is its prefix, which has the version, and then the nonce and the ciphertext in Base64. The
// project's ID is authenticated with it. XChaCha20's nonce is long enough to be random for any number of quotes.
const (
	prefix     = "qt1_"
	nonceBytes = chacha20poly1305.NonceSizeX
)

// ErrInvalid reports a token that was changed, or that another project or cluster has issued.
var ErrInvalid = errors.New("invalid quote token")

// Sealer seals and opens the tokens of one cluster. It is safe for concurrent use.
type Sealer struct {
	aead cipher.AEAD
}

// NewSealer derives its key from the cluster's secret, so all nodes and restores share it.
func NewSealer(secret *coupon.Secret) (*Sealer, error) {
	key := secret.QuoteTokenKey()

	aead, err := chacha20poly1305.NewX(key[:])
	if err != nil {
		return nil, fmt.Errorf("key of quote tokens: %w", err)
	}

	return &Sealer{aead: aead}, nil
}

// Buffer is reusable memory for one token at a time.
type Buffer struct {
	contents, sealed, text []byte
}

// Size returns the bytes that b retains.
func (b *Buffer) Size() int { return cap(b.contents) + cap(b.sealed) + cap(b.text) }

// SetContents copies the contents of the token that Seal returns.
func (b *Buffer) SetContents(c *Contents) { b.contents = c.append(b.contents[:0]) }

// Seal returns a new token for the contents of b, in the memory of b.
func (s *Sealer) Seal(b *Buffer, project string, origin *Origin) []byte {
	b.sealed = resized(b.sealed, nonceBytes)
	rand.Read(b.sealed) // never fails

	b.sealed = slices.Grow(append(origin.append(b.sealed), b.contents...), s.aead.Overhead())
	b.text = append(b.text[:0], project...)

	nonce, plain := b.sealed[:nonceBytes], b.sealed[nonceBytes:]
	b.sealed = s.aead.Seal(nonce, nonce, plain, b.text)

	return b.encode()
}

// encode returns the text of the sealed bytes.
func (b *Buffer) encode() []byte {
	b.text = resized(b.text, len(prefix)+base64.RawURLEncoding.EncodedLen(len(b.sealed)))
	base64.RawURLEncoding.Encode(b.text[copy(b.text, prefix):], b.sealed)

	return b.text
}

// decode sets the sealed bytes, and reports whether text is exactly their encoding.
func (b *Buffer) decode(text string) bool {
	b.text = append(b.text[:0], strings.TrimPrefix(text, prefix)...)
	b.sealed = resized(b.sealed, base64.RawURLEncoding.DecodedLen(len(b.text)))

	size, err := base64.RawURLEncoding.Decode(b.sealed, b.text)
	b.sealed = b.sealed[:size]

	return err == nil && size >= nonceBytes && string(b.encode()) == text
}

func resized(b []byte, size int) []byte { return slices.Grow(b[:0], size)[:size] }

// Open decodes a token of a project. Any error other than ErrInvalid is a fault of the server.
func (s *Sealer) Open(b *Buffer, project, text string, into *Token) error {
	if !b.decode(text) {
		return ErrInvalid
	}

	nonce, ciphertext := b.sealed[:nonceBytes], b.sealed[nonceBytes:]
	b.text = append(b.text[:0], project...)

	// A response may keep texts of the request for longer than b is reserved.
	plain, err := s.aead.Open(nil, nonce, ciphertext, b.text)
	if err != nil {
		return ErrInvalid
	}

	into.ID = [nonceBytes]byte(nonce)

	contents, err := into.Origin.decode(plain)
	if err == nil {
		err = into.Contents.decode(contents)
	}

	if err != nil {
		return fmt.Errorf("decode a quote token: %w", err)
	}

	return nil
}
