package staff

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha1" //nolint:gosec // authenticator apps know no other (RFC 6238)
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base32"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"net/url"
	"strings"
)

// TOTP parameters: six digits and 30-second steps, which every authenticator app supports.
const (
	stepMillis  = 30_000
	secretBytes = 20
	codeDigits  = 6
	codeModulus = 1_000_000
	skewSteps   = 1 // in each direction, for clock skew and slow typing
	// BackupCodes is the number of single-use backup codes per member.
	BackupCodes = 10
)

func base32Plain() *base32.Encoding { return base32.StdEncoding.WithPadding(base32.NoPadding) }

// NewAuthenticatorSecret generates a TOTP secret.
func NewAuthenticatorSecret() string {
	var b [secretBytes]byte
	rand.Read(b[:]) // never fails
	return base32Plain().EncodeToString(b[:])
}

// AuthenticatorURI returns the otpauth URI for an enrollment QR code.
func AuthenticatorURI(secret, issuer, account string) string {
	q := url.Values{"secret": {secret}, "issuer": {issuer}}
	return "otpauth://totp/" + url.PathEscape(issuer+":"+account) + "?" + strings.ReplaceAll(q.Encode(), "+", "%20")
}

// AuthenticatorStep verifies a TOTP code and returns its time step, which must be current and later
// than last (ST3).
func AuthenticatorStep(secret, code string, now, last int64) (step int64, ok bool) {
	key, err := base32Plain().DecodeString(secret)
	code = strings.Map(dropSpaces, code)
	if err != nil || len(key) == 0 || len(code) != codeDigits {
		return 0, false
	}
	for s := now/stepMillis - skewSteps; s <= now/stepMillis+skewSteps; s++ {
		if subtle.ConstantTimeCompare([]byte(hotp(key, s)), []byte(code)) == 1 && s > last {
			step, ok = s, true
		}
	}
	return step, ok
}

// AuthenticatorCode returns the TOTP code at now.
func AuthenticatorCode(secret string, now int64) string {
	key, err := base32Plain().DecodeString(secret)
	if err != nil {
		return ""
	}
	return hotp(key, now/stepMillis)
}

// dropSpaces drops the spaces that apps show between digits.
func dropSpaces(r rune) rune {
	if r == ' ' || r == '\u00a0' {
		return -1
	}
	return r
}

// hotp computes HOTP (RFC 4226, section 5.3).
func hotp(key []byte, step int64) string {
	m := hmac.New(sha1.New, key)
	m.Write(binary.BigEndian.AppendUint64(nil, uint64(step)))
	sum := m.Sum(nil)
	at := sum[len(sum)-1] & 0xf
	return fmt.Sprintf("%0*d", codeDigits, binary.BigEndian.Uint32(sum[at:])&0x7fffffff%codeModulus)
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
