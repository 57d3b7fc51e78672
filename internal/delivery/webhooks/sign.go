package webhooks

import (
	"bytes"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/scrip-engine/scrip/wire"
)

const (
	secretPrefix = "whsec_"
	secretBytes  = 32
)

// NewSecret generates a signing secret.
func NewSecret() string {
	var b [secretBytes]byte
	rand.Read(b[:]) // never fails
	return secretPrefix + base64.StdEncoding.EncodeToString(b[:])
}

// Body encodes an event as JSON.stringify does, because receivers that follow Voucherify's
// documentation re-serialize the body before verifying it.
func Body(event any) ([]byte, error) {
	text, err := encode(event)
	if err != nil {
		return nil, err
	}
	if !bytes.Contains(text, []byte(`\u202`)) {
		return text, nil
	}
	// encoding/json still escapes U+2028 and U+2029. A backslash is never the last byte.
	out := text[:0]
	for len(text) > 0 {
		switch {
		case bytes.HasPrefix(text, []byte(`\u2028`)):
			out, text = append(out, "\u2028"...), text[6:]
		case bytes.HasPrefix(text, []byte(`\u2029`)):
			out, text = append(out, "\u2029"...), text[6:]
		case text[0] == '\\':
			out, text = append(out, text[:2]...), text[2:]
		default:
			out, text = append(out, text[0]), text[1:]
		}
	}
	return out, nil
}

// sign returns the Standard Webhooks signature of the ID, timestamp and body. The timestamp
// prevents replay.
func sign(secret, id string, at time.Time, body []byte) (string, error) {
	signer, err := standardwebhooks.NewWebhook(secret)
	if err != nil {
		// scrip webhook listen accepts any text as a secret. If it is not base64, it is the key.
		signer, err = standardwebhooks.NewWebhookRaw([]byte(secret))
	}
	if err != nil {
		return "", fmt.Errorf("sign the event: %w", err)
	}

	return signer.Sign(id, at, body)
}

// signVoucherify returns the Voucherify signature, which covers only the body.
func signVoucherify(secret string, body []byte) string {
	m := hmac.New(sha256.New, []byte(secret))
	m.Write(body)
	return hex.EncodeToString(m.Sum(nil))
}

// typicalEventBytes is enough for the events of a checkout.
const typicalEventBytes = 640

// encode returns JSON without HTML escapes.
func encode(event any) ([]byte, error) {
	// Metadata goes through encoding/json, which validates and compacts it.
	if e, ok := event.(*wire.Event); ok && e != nil && len(e.Data.Metadata) == 0 {
		return e.AppendJSON(make([]byte, 0, typicalEventBytes)), nil
	}

	var b bytes.Buffer

	enc := json.NewEncoder(&b)
	enc.SetEscapeHTML(false)
	err := enc.Encode(event)

	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), err
}
