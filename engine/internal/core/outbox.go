package core

import (
	"context"
	"strings"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// Outbound emails and events are queued in the catalog and retried with backoff.

const (
	// SendGrace is the grace period for in-flight deliveries on shutdown or loss of leadership.
	SendGrace = 5 * time.Second
	// DeliveryWriteTimeout bounds recording a delivery result. On failure the delivery is retried.
	DeliveryWriteTimeout = 10 * time.Second
	// sendBackoffMin triples with each attempt, up to sendBackoffMax.
	sendBackoffMin    = 5 * time.Second
	sendBackoffMax    = time.Hour
	sendErrorBytesMax = 500
)

// Email is an email triggered by a server action.
type Email struct {
	To, Template, Language string
	Values                 map[string]string
	// Customer owns the personal data. Erasing them cancels the email.
	Customer coupon.ID
}

// SendBackoff returns the backoff after the given number of attempts.
func SendBackoff(attempts int) time.Duration {
	delays := backoff.ExponentialBackOff{InitialInterval: sendBackoffMin, Multiplier: 3, MaxInterval: sendBackoffMax}

	delay := delays.NextBackOff()
	for ; attempts > 1 && delay < sendBackoffMax; attempts-- {
		delay = delays.NextBackOff()
	}

	return delay
}

// SendError truncates and sanitizes a remote error for storage.
func SendError(text string) string {
	if len(text) > sendErrorBytesMax {
		text = text[:sendErrorBytesMax]
	}
	return strings.ToValidUTF8(text, "")
}

// CommitDelivery records a delivery even while draining or low on disk, since it would otherwise be
// sent again.
func (co *Core) CommitDelivery(ctx context.Context, body catalog.Body) error {
	ctx, cancel := context.WithTimeout(ctx, DeliveryWriteTimeout)
	defer cancel()
	_, err := co.Change(ctx, catalog.Header{NotAfter: co.NotAfter()}, body)
	return err
}

// WarnThrottled logs a warning, rate-limited by category.
func (co *Core) WarnThrottled(category, text string, args ...any) {
	if _, due := co.LogLimiter.Due(category, time.Now()); due {
		co.Log.Warn(text, args...)
	}
}
