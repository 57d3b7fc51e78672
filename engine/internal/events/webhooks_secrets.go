package events

import (
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/wire"
)

// During rotation, old and new secrets both sign. The expiry is stored in the webhook, so it
// survives leader changes.

const (
	// webhookOverlap is the default overlap.
	webhookOverlap    = 24 * time.Hour
	webhookOverlapMax = 30 * 24 * time.Hour
	// formerSecretsMax allows rotating again after losing a new secret.
	formerSecretsMax = 3
)

// formerSecret is a previous secret that signs until Until.
type formerSecret struct {
	Secret string `json:"secret"`
	Until  int64  `json:"until"`
}

// changeSecrets applies a request's rotation settings and returns the new secret, if any.
func (e *Events) changeSecrets(c *core.Call, body *webhookBody, req *wire.WebhookPut) (secret string, err error) {
	now := e.core.Clock.UnixMilli()
	if req.NewSecret {
		secret = webhooks.NewSecret()
		body.rotateSecret(secret, now)
	}
	if hours, set := req.OldSecretHours.Get(); set {
		if hours < 0 || hours > int64(webhookOverlapMax/time.Hour) {
			return "", core.Field(c, wire.KeyInvalidPayload, "old_secret_hours", fmt.Sprintf("must be from 0 to %d", webhookOverlapMax/time.Hour))
		}
		body.setFormerExpiry(now, now+hours*time.Hour.Milliseconds())
	}
	return secret, nil
}

// rotateSecret replaces the secret, keeping the old one for webhookOverlap.
func (b *webhookBody) rotateSecret(secret string, now int64) {
	former := append([]formerSecret{{b.Secret, now + webhookOverlap.Milliseconds()}}, b.formerAt(now)...)
	b.Secret, b.Former = secret, former[:min(len(former), formerSecretsMax)]
}

// setFormerExpiry sets the expiry of the old secrets that have not yet expired.
func (b *webhookBody) setFormerExpiry(now, until int64) {
	b.Former = b.formerAt(now)
	for i := range b.Former {
		b.Former[i].Until = until
	}
	b.Former = b.formerAt(now)
}

// formerAt returns the unexpired old secrets, newest first.
func (b *webhookBody) formerAt(now int64) (all []formerSecret) {
	for _, old := range b.Former {
		if old.Until > now {
			all = append(all, old)
		}
	}
	return all
}

func (b *webhookBody) formerSecrets(now int64) (secrets []string) {
	for _, old := range b.formerAt(now) {
		secrets = append(secrets, old.Secret)
	}
	return secrets
}
