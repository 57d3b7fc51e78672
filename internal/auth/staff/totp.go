package staff

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base32"
	"encoding/hex"
	"fmt"
	"strings"

	"github.com/pquerna/otp/hotp"
	"github.com/pquerna/otp/totp"
)

// TOTP parameters: six digits and 30-second steps, which every authenticator app supports.
const (
	stepMillis = 30_000
	skewSteps  = 1 // in each direction, for clock skew and slow typing
	// BackupCodes is the number of single-use backup codes per member.
	BackupCodes = 10
)

func base32Plain() *base32.Encoding { return base32.StdEncoding.WithPadding(base32.NoPadding) }

// NewAuthenticator generates a TOTP secret, and the otpauth URI for its enrollment QR code.
func NewAuthenticator(issuer, account string) (secret, uri string, err error) {
	key, err := totp.Generate(totp.GenerateOpts{Issuer: issuer, AccountName: account})
	if err != nil {
		return "", "", fmt.Errorf("generate an authenticator secret: %w", err)
	}

	return key.Secret(), key.URL(), nil
}

// AuthenticatorStep verifies a TOTP code and returns its time step, which must be current and later
// than last (ST3). It validates each step as HOTP, because package totp does not report which one
// matched.
func AuthenticatorStep(secret, code string, now, last int64) (step int64, ok bool) {
	// The library would accept an empty key, whose codes anyone can compute.
	if key, err := base32Plain().DecodeString(secret); err != nil || len(key) == 0 {
		return 0, false
	}

	code = strings.Map(dropSpaces, code)
	for s := now/stepMillis - skewSteps; s <= now/stepMillis+skewSteps; s++ {
		if hotp.Validate(code, uint64(s), secret) && s > last {
			step, ok = s, true
		}
	}

	return step, ok
}

// AuthenticatorCode returns the TOTP code at now, or "" if the secret is not base32.
func AuthenticatorCode(secret string, now int64) string {
	code, err := hotp.GenerateCode(secret, uint64(now/stepMillis))
	if err != nil {
		return ""
	}

	return code
}

// dropSpaces drops the spaces that apps show between digits.
func dropSpaces(r rune) rune {
	if r == ' ' || r == '\u00a0' {
		return -1
	}
	return r
}

// NewBackupCodes generates backup codes and the hashes to store.
func NewBackupCodes() (shown, stored []string) {
	for range BackupCodes {
		var b [10]byte
		rand.Read(b[:]) // never fails
		text := strings.ToLower(base32Plain().EncodeToString(b[:]))
		shown = append(shown, text[:4]+"-"+text[4:8]+"-"+text[8:12]+"-"+text[12:])
		stored = append(stored, backupHash(text))
	}
	return shown, stored
}

// BackupCode returns the index of code's hash in stored, or -1.
func BackupCode(stored []string, code string) int {
	hash := backupHash(strings.ToLower(strings.NewReplacer("-", "", " ", "").Replace(code)))
	found := -1
	for i := range stored {
		if subtle.ConstantTimeCompare([]byte(stored[i]), []byte(hash)) == 1 {
			found = i
		}
	}
	return found
}

// backupHash needs no salt or stretching, since a code has 80 random bits.
func backupHash(code string) string {
	sum := sha256.Sum256([]byte(code))
	return hex.EncodeToString(sum[:])
}
