package domain

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"golang.org/x/crypto/chacha20poly1305"

	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A profile is encrypted before it enters a command, so destroying the customer's key makes it
// unreadable in the log, journal and events. Each customer has a random key. The cipher is
// ChaCha20-Poly1305, or AES-256-GCM before format 4; the authentication tag distinguishes them. The
// format is a 12-byte nonce, new for each version, followed by the ciphertext of
//
//	uvarint source ID length | source ID | canonical profile
//
// After a merge, the plaintext is prefixed with the merged customers' keys, which their metadata
// strings still need:
//
//	uvarint mergedKeysMark | uvarint count | 32 bytes per key

// mergedKeysMark exceeds the length of any source ID.
const mergedKeysMark = 1 << 14

// MergedKeys are the data keys of merged customers.
type MergedKeys [][tables.DataKeyBytes]byte

var errProfile = errors.New("failed to decrypt a customer profile")

// EncryptProfile encrypts a profile, reusing the memory of buf.
func EncryptProfile(buf []byte, key *[tables.DataKeyBytes]byte, c *wire.Customer, former MergedKeys) ([]byte, error) {
	aead, err := profileCipher(true, key)
	if err != nil {
		return nil, err
	}
	n := aead.NonceSize()
	buf = slices.Grow(buf[:0], n)[:n]
	rand.Read(buf) // never fails
	buf = appendPlainProfile(buf, c, former)
	return aead.Seal(buf[:n], buf[:n], buf[n:], nil), nil
}

func appendPlainProfile(dst []byte, c *wire.Customer, former MergedKeys) []byte {
	dst = binary.AppendUvarint(former.append(dst), uint64(len(c.SourceID)))

	return c.AppendProfile(append(dst, c.SourceID...))
}

// HasProfile reports whether the stored profile is readable and has exactly the fields of c.
func HasProfile(v *tables.CustomerView, c *wire.Customer) bool {
	stored, err := openProfile(v)

	return err == nil && bytes.Equal(stored, appendPlainProfile(make([]byte, 0, len(stored)), c, nil))
}

// profileCipher prefers ChaCha20, which has no key schedule to compute and allocate per customer.
func profileCipher(useChaCha bool, key *[tables.DataKeyBytes]byte) (cipher.AEAD, error) {
	if !useChaCha {
		return newGCM(key)
	}
	return chacha20poly1305.New(key[:])
}

// openProfile returns the plaintext of a profile of any format.
func openProfile(v *tables.CustomerView) ([]byte, error) {
	for _, useChaCha := range [...]bool{true, false} {
		aead, err := profileCipher(useChaCha, &v.DataKey)
		if err != nil {
			return nil, err
		}
		n := aead.NonceSize()
		if len(v.Profile) < n {
			break
		}
		if plain, err := aead.Open(nil, v.Profile[:n], v.Profile[n:], nil); err == nil {
			return plain, nil
		}
	}
	return nil, errProfile
}

// DecryptedProfile is a profile that a request has already encrypted or decrypted. The ciphertext
// identifies its version, because each version has its own nonce.
type DecryptedProfile struct {
	Ciphertext []byte
	Customer   *wire.Customer
	Committed  bool // the command being rendered stored this version
}

// OrDecrypt returns the stored profile, decrypting it only if it differs from p.
func (p DecryptedProfile) OrDecrypt(v *tables.CustomerView) (*wire.Customer, error) {
	if p.Committed || p.Customer != nil && bytes.Equal(p.Ciphertext, v.Profile) {
		return p.Customer, nil
	}
	c := new(wire.Customer)
	return c, DecryptProfile(v, c)
}

// DecryptProfile reverses EncryptProfile. c owns its strings.
func DecryptProfile(v *tables.CustomerView, c *wire.Customer) error {
	_, err := DecryptProfileAndKeys(v, c)
	return err
}

// DecryptProfileAndKeys is DecryptProfile that also returns the keys of merged customers.
func DecryptProfileAndKeys(v *tables.CustomerView, c *wire.Customer) (former MergedKeys, err error) {
	plain, err := openProfile(v)
	if err != nil {
		return nil, err
	}
	if former, plain, err = readMergedKeys(plain); err != nil {
		return nil, err
	}
	n, k := binary.Uvarint(plain)
	if k <= 0 || n > uint64(len(plain)-k) {
		return nil, errProfile
	}
	*c = wire.Customer{SourceID: string(plain[k : k+int(n)])}
	if err := c.DecodeProfile(plain[k+int(n):]); err != nil {
		return nil, fmt.Errorf("%w: %w", errProfile, err)
	}
	return former, nil
}

func (f MergedKeys) append(dst []byte) []byte {
	if len(f) == 0 {
		return dst
	}
	dst = binary.AppendUvarint(binary.AppendUvarint(dst, mergedKeysMark), uint64(len(f)))
	for i := range f {
		dst = append(dst, f[i][:]...)
	}
	return dst
}

func readMergedKeys(plain []byte) (former MergedKeys, rest []byte, err error) {
	mark, k := binary.Uvarint(plain)
	if k <= 0 || mark != mergedKeysMark {
		return nil, plain, nil
	}
	plain = plain[k:]
	n, k := binary.Uvarint(plain)
	if k <= 0 || n > tables.PersonsMax || int(n)*tables.DataKeyBytes > len(plain)-k {
		return nil, nil, errProfile
	}
	for plain = plain[k:]; n > 0; n, plain = n-1, plain[tables.DataKeyBytes:] {
		former = append(former, [tables.DataKeyBytes]byte(plain))
	}
	return former, plain, nil
}

func newGCM(key *[tables.DataKeyBytes]byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key[:])
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(block)
}
