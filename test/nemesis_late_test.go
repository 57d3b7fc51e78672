//go:build nemesis

package test

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// addLateAttempts completes a finished run with the attempts that took effect after their retry was declined.
// A decline stores no receipt, so an unanswered attempt that is still in flight can succeed after another
// shopper's rollback (P5). The decline stays in the history, and must be justified on its own.
func (r *run) addLateAttempts(t testing.TB, c *client.Client) {
	for _, declined := range r.history {
		if declined.refusal == "" || declined.unknown == 0 || declined.looks {
			continue
		}

		stored := findAttempt(t, c, declined)
		if stored == nil {
			continue
		}

		t.Logf("%s: an unanswered attempt of %s succeeded after its retry was declined", declined.item.code, declined.key)

		late := *declined
		late.id, late.refusal = stored.ID, ""
		late.began, late.ended = declined.ended, time.Since(r.began)

		if stored.Gift != nil {
			late.amount = stored.Gift.Amount
		}
		if declined.line != nil {
			declined.line.AddLateAttempt(late.output())
		}

		r.history = append(r.history, &late)
	}
}

func findAttempt(t testing.TB, c *client.Client, o *operation) *wire.Redemption {
	read := func(p client.Page) (*wire.List[wire.RedemptionEntry], error) {
		return c.VoucherRedemptions(t.Context(), o.item.code, p)
	}

	for entry, err := range client.Each(client.Page{Limit: 100}, read) {
		if err != nil {
			t.Fatal(err)
		}

		if entry.Redemption != nil && string(entry.Redemption.TrackingID) == o.key {
			return entry.Redemption
		}
	}

	return nil
}
