package coupon

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
)

// PIN is what is kept of the PIN of a card: a hash under a key of the cluster's secret. Each card has a salt of its own,
// so two cards with one PIN do not look alike. The zero value is no PIN.
//
// A PIN is short. Whoever has the secret and this finds it by trying all of them.
type PIN struct {
	Hash uint64 // odd
	Salt uint32
}

// IsZero reports a card without a PIN.
func (p PIN) IsZero() bool { return p.Hash == 0 }

const (
	// PINCharsMin and PINCharsMax bound a PIN. Lists of other systems have 3 to 8 characters.
	PINCharsMin = 3
	PINCharsMax = 16
	// A drawn PIN has six digits: three tries on each of 1,000 cards open one with a chance of 0.3 %, and of 26 % with four
	// digits. None begins with a zero, which a spreadsheet would cut off.
	drawnPINFirst = 100_000
	drawnPINs     = 900_000
)

// ErrPIN says what a PIN looks like, and never what was given.
var ErrPIN = fmt.Errorf("must have %d to %d digits or letters from A to Z", PINCharsMin, PINCharsMax)

// CheckPIN refuses a text that cannot become a PIN. Case, and spaces around it, do not matter.
func CheckPIN(text string) error {
	text = strings.TrimSpace(text)
	other := func(c rune) bool { return (c < '0' || c > '9') && (c < 'A' || c > 'Z') && (c < 'a' || c > 'z') }
	if len(text) < PINCharsMin || len(text) > PINCharsMax || strings.ContainsFunc(text, other) {
		return ErrPIN
	}
	return nil
}

// The first byte of what is hashed under the key of PINs.
const (
	pinKept  = 1
	pinDrawn = 2
)

// NewPIN is what is kept of a text that CheckPIN has passed. The salt need not be secret.
func (s *Secret) NewPIN(text string) PIN { return s.TypedPIN(text, rand.Uint32()) }

// TypedPIN equals the PIN with this salt if the text is that PIN.
func (s *Secret) TypedPIN(text string, salt uint32) PIN {
	b := binary.LittleEndian.AppendUint32([]byte{pinKept}, salt)
	return PIN{Hash: s.pins.sum64(append(b, strings.ToUpper(strings.TrimSpace(text))...)) | 1, Salt: salt}
}

// DrawPIN draws a PIN for a request or a job, which by names. DrawnPIN tells its text.
func (s *Secret) DrawPIN(by Hash) PIN {
	salt := rand.Uint32()
	return s.TypedPIN(s.drawnText(by, salt), salt)
}

// DrawnPIN is the text of a PIN that was drawn by this request or job; false for every other PIN. So a retry is told the
// PIN again, though it is stored nowhere.
func (s *Secret) DrawnPIN(by Hash, kept PIN) (string, bool) {
	text := s.drawnText(by, kept.Salt)
	if s.TypedPIN(text, kept.Salt) != kept {
		return "", false
	}
	return text, true
}

func (s *Secret) drawnText(by Hash, salt uint32) string {
	le := binary.LittleEndian
	b := le.AppendUint64(le.AppendUint64(le.AppendUint32([]byte{pinDrawn}, salt), by.Hi), by.Lo)
	return strconv.FormatUint(drawnPINFirst+s.pins.sum64(b)%drawnPINs, 10)
}
