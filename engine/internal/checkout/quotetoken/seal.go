package quotetoken

import (
	"crypto/cipher"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/klauspost/compress/s2"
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
	aead     cipher.AEAD
	encoding *base64.Encoding
}

// NewSealer derives its key from the cluster's secret, so all nodes and restores share it.
func NewSealer(secret *coupon.Secret) (*Sealer, error) {
	key := secret.QuoteTokenKey()

	aead, err := chacha20poly1305.NewX(key[:])
	if err != nil {
		return nil, fmt.Errorf("key of quote tokens: %w", err)
	}

	return &Sealer{aead: aead, encoding: base64.RawURLEncoding.Strict()}, nil
}

// Buffer is reusable memory for one token at a time.
type Buffer struct {
	contents, compressed, sealed, text []byte
}

// Size returns the bytes that b retains.
func (b *Buffer) Size() int { return cap(b.contents) + cap(b.compressed) + cap(b.sealed) + cap(b.text) }

// SetContents copies the contents of the token that Seal returns.
func (b *Buffer) SetContents(c *Contents) {
	b.contents = c.append(b.contents[:0])
	b.compressed = s2.Encode(b.compressed[:cap(b.compressed)], b.contents)
}

// Seal returns a new token for the contents of b.
func (s *Sealer) Seal(b *Buffer, project string, origin *Origin) string {
	b.sealed = slices.Grow(b.sealed[:0], nonceBytes)[:nonceBytes]
	rand.Read(b.sealed) // never fails

	b.sealed = slices.Grow(append(origin.append(b.sealed), b.compressed...), s.aead.Overhead())
	b.text = append(b.text[:0], project...)

	nonce, plain := b.sealed[:nonceBytes], b.sealed[nonceBytes:]
	b.sealed = s.aead.Seal(nonce, nonce, plain, b.text)
	b.text = s.encoding.AppendEncode(append(b.text[:0], prefix...), b.sealed)

	return string(b.text)
}

// Open decodes a token of a project. Any error other than ErrInvalid is a fault of the server.
func (s *Sealer) Open(b *Buffer, project, text string, into *Token) error {
	encoded, hasPrefix := strings.CutPrefix(text, prefix)

	var err error

	b.sealed, err = s.encoding.AppendDecode(b.sealed[:0], []byte(encoded))
	if err != nil || !hasPrefix || len(b.sealed) < nonceBytes {
		return ErrInvalid
	}

	nonce, ciphertext := b.sealed[:nonceBytes], b.sealed[nonceBytes:]
	b.text = append(b.text[:0], project...)

	plain, err := s.aead.Open(ciphertext[:0], nonce, ciphertext, b.text)
	if err != nil {
		return ErrInvalid
	}

	into.ID = [nonceBytes]byte(nonce)

	if err := b.decode(plain, into); err != nil {
		return fmt.Errorf("decode a quote token: %w", err)
	}

	return nil
}

func (b *Buffer) decode(plain []byte, into *Token) error {
	compressed, err := into.Origin.decode(plain)
	if err != nil {
		return err
	}

	if b.contents, err = s2.Decode(b.contents[:cap(b.contents)], compressed); err != nil {
		return err
	}

	return into.Contents.decode(b.contents)
}
