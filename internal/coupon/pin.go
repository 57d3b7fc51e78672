package coupon

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
)

// PIN is the stored form of a card's PIN: a salted hash keyed by the cluster secret. The zero value
// means no PIN.
//
// PINs are short, so anyone with the secret and the hash can recover one by brute force.
type PIN struct {
	Hash uint64 // odd
	Salt uint32
}

// IsZero reports whether there is no PIN.
func (p PIN) IsZero() bool { return p.Hash == 0 }

const (
	// PINCharsMin and PINCharsMax bound a PIN's length. Other systems use 3 to 8 characters.
	PINCharsMin = 3
	PINCharsMax = 16
	// Generated PINs have six digits: three guesses on each of 1,000 cards succeed with probability
	// 0.3%, versus 26% for four digits. They have no leading zero, which spreadsheets would drop.
	drawnPINFirst = 100_000
	drawnPINs     = 900_000
)

// ErrPIN describes the PIN format without echoing the input.
var ErrPIN = fmt.Errorf("must have %d to %d digits or letters from A to Z", PINCharsMin, PINCharsMax)

// CheckPIN returns ErrPIN for an invalid PIN. Case and surrounding space are ignored.
func CheckPIN(text string) error {
	text = strings.TrimSpace(text)
	other := func(c rune) bool { return (c < '0' || c > '9') && (c < 'A' || c > 'Z') && (c < 'a' || c > 'z') }
	if len(text) < PINCharsMin || len(text) > PINCharsMax || strings.ContainsFunc(text, other) {
		return ErrPIN
	}
	return nil
}

// Domain separation bytes for the PIN key.
const (
	pinStored    = 1
	pinGenerated = 2
)

// NewPIN hashes a PIN that passed CheckPIN with a new salt, which need not be secret.
func (s *Secret) NewPIN(text string) PIN { return s.TypedPIN(text, rand.Uint32()) }

// TypedPIN hashes text with salt, for comparison with a stored PIN.
func (s *Secret) TypedPIN(text string, salt uint32) PIN {
	b := binary.LittleEndian.AppendUint32([]byte{pinStored}, salt)
	return PIN{Hash: s.pins.sum64(append(b, strings.ToUpper(strings.TrimSpace(text))...)) | 1, Salt: salt}
}

// DrawPIN generates a PIN for the request or job identified by by. DrawnPIN recovers its text.
func (s *Secret) DrawPIN(by Hash) PIN {
	salt := rand.Uint32()
	return s.TypedPIN(s.drawnText(by, salt), salt)
}

// DrawnPIN returns the text of a PIN if this request or job generated it. Retries can thus return a
// PIN that is never stored.
func (s *Secret) DrawnPIN(by Hash, stored PIN) (string, bool) {
	text := s.drawnText(by, stored.Salt)
	if s.TypedPIN(text, stored.Salt) != stored {
		return "", false
	}
	return text, true
}

func (s *Secret) drawnText(by Hash, salt uint32) string {
	le := binary.LittleEndian
	b := le.AppendUint64(le.AppendUint64(le.AppendUint32([]byte{pinGenerated}, salt), by.Hi), by.Lo)
	return strconv.FormatUint(drawnPINFirst+s.pins.sum64(b)%drawnPINs, 10)
}
