package core

import (
	"context"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
)

// Outbound emails and events are queued in the catalog and retried with backoff.

const (
	// SendGrace is the grace period for in-flight deliveries on shutdown or loss of leadership.
	SendGrace = 5 * time.Second
	// SentWrite bounds recording a delivery result. On failure the delivery is retried.
	SentWrite = 10 * time.Second
	// sendPauseFirst triples with each attempt, up to sendPauseMost.
	sendPauseFirst    = 5 * time.Second
	sendPauseMost     = time.Hour
	sendErrorBytesMax = 500
)

// Letter is an email triggered by a server action.
type Letter struct {
	To, Template, Language string
	Values                 map[string]string
	// Customer owns the personal data. Erasing them cancels the email.
	Customer coupon.ID
}

// SendPause returns the backoff after the given number of attempts.
func SendPause(tries int) time.Duration {
	pause := sendPauseFirst
	for ; tries > 1 && pause < sendPauseMost; tries-- {
		pause *= 3
	}
	return min(pause, sendPauseMost)
}

// SendError truncates and sanitizes a remote error for storage.
func SendError(text string) string {
	if len(text) > sendErrorBytesMax {
		text = text[:sendErrorBytesMax]
	}
	return strings.ToValidUTF8(text, "")
}

// ChangeSent records a delivery even while draining or low on disk, since it would otherwise be
// sent again.
func (e *Core) ChangeSent(ctx context.Context, body catalog.Body) error {
	ctx, cancel := context.WithTimeout(ctx, SentWrite)
	defer cancel()
	_, err := e.Change(ctx, catalog.Header{NotAfter: e.NotAfter()}, body)
	return err
}

// WarnSeldom logs a warning, rate-limited by category.
func (e *Core) WarnSeldom(sort, text string, args ...any) {
	if _, due := e.Seldom.Due(sort, time.Now()); due {
		e.Log.Warn(text, args...)
	}
}
