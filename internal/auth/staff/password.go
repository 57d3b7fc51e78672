package staff

import (
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"golang.org/x/crypto/argon2"
)

// OWASP's minimum argon2id cost: 19 MiB and two passes, about 30 ms of CPU time.
const (
	argonMemoryKiB = 19 << 10
	argonPasses    = 2
	argonSaltBytes = 16
	argonKeyBytes  = 32
)

// Bounds of a password, in characters (NIST SP 800-63B).
const (
	PasswordCharsMin = 10
	PasswordCharsMax = 256
)

// CheckPassword returns an error if password is unacceptable. The other arguments are guessable
// details of its owner.
func CheckPassword(password string, personal ...string) error {
	chars := utf8.RuneCountInString(password)
	switch {
	case chars < PasswordCharsMin:
		return fmt.Errorf("must have at least %d characters", PasswordCharsMin)
	case chars > PasswordCharsMax:
		return fmt.Errorf("must have at most %d characters", PasswordCharsMax)
	case strings.Count(password, password[:1]) == len(password):
		return errors.New("must not be a single repeated character")
	}
	lower := strings.ToLower(password)
	for _, known := range append(personal, "password", "passwort", "1234567890", "qwertyuiop", "qwertzuiop") {
		known = strings.ToLower(known)
		if len(known) >= 4 && strings.Contains(lower, known) && len(lower)-len(known) < PasswordCharsMin/2 {
			return errors.New("is too easy to guess: avoid names and common words")
		}
	}
	return nil
}

// HashPassword returns an argon2id hash in PHC string format.
func HashPassword(password string) string {
	var salt [argonSaltBytes]byte
	rand.Read(salt[:]) // never fails
	return hashWith(password, salt[:], argonMemoryKiB, argonPasses)
}

func hashWith(password string, salt []byte, memory, passes uint32) string {
	key := argon2.IDKey([]byte(password), salt, passes, memory, 1, argonKeyBytes)
	return fmt.Sprintf("$argon2id$v=%d$m=%d,t=%d,p=1$%s$%s", argon2.Version, memory, passes, base64.RawStdEncoding.EncodeToString(salt), base64.RawStdEncoding.EncodeToString(key))
}

// dummyHash matches no password but takes as long to verify as a real hash (ST2).
const dummyHash = "$argon2id$v=19$m=19456,t=2,p=1$AAAAAAAAAAAAAAAAAAAAAA$AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"

// VerifyPassword reports whether password matches hash. An empty hash never matches but takes as
// long.
func VerifyPassword(hash, password string) bool {
	if utf8.RuneCountInString(password) > PasswordCharsMax {
		password = ""
	}
	known := hash != ""
	if !known {
		hash = dummyHash
	}
	var version, memory, passes uint32
	var rest string
	if _, err := fmt.Sscanf(hash, "$argon2id$v=%d$m=%d,t=%d,p=1$%s", &version, &memory, &passes, &rest); err != nil || version != argon2.Version {
		return false
	}
	text, _, _ := strings.Cut(rest, "$")
	salt, err := base64.RawStdEncoding.DecodeString(text)
	if err != nil {
		return false
	}
	same := subtle.ConstantTimeCompare([]byte(hashWith(password, salt, memory, passes)), []byte(hash)) == 1
	return same && known && password != ""
}
