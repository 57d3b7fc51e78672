package test

import (
	"context"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/wire"
)

// Without it the screen of a sale shows nothing of what happened while it was away, or counts a
// refusal as a sale.
func TestSaleProgressIsShown(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.shop().TenPercent("Sale", "", "")
		w.shop().Add("Sale", "TWO", `{"redemption":{"quantity":2}}`)
		look := func() *wire.CampaignLive {
			t.Helper()
			now, err := w.reports.CampaignLive(t.Context(), w.c, "Sale")
			w.ok(err)
			return now
		}
		look() // from here on it is followed
		w.shop().Redeem("TWO", "")
		w.shop().Redeem("TWO", "")
		_, err := w.shop().TryAs(w.c, "TWO", "")
		w.wants(err, wire.KeyQuantityExceeded)
		ctx, stop := context.WithTimeout(t.Context(), patience)
		defer stop()
		for again := time.NewTicker(node.PollInterval); ; <-again.C { // the engine looks by itself, twice a second
			now, sum := look(), wire.LiveSecond{}
			for _, s := range now.Seconds {
				sum.Redeemed, sum.Refused = sum.Redeemed+s.Redeemed, sum.Refused+s.Refused
			}
			if now.Summary.Redemptions.Succeeded == 2 && sum == (wire.LiveSecond{Redeemed: 2, Refused: 1}) && now.LastRedeemedAt != 0 &&
				len(now.Refusals) == 1 && now.Refusals[0].Key == wire.KeyQuantityExceeded {
				break
			}
			if ctx.Err() != nil {
				t.Fatalf("a sale of two, with one refusal, is shown as %+v, %+v", now, now.Summary)
			}
		}
		_, err = w.reports.CampaignLive(t.Context(), w.c, "Nothing")
		w.wants(err, wire.KeyNotFound)
	})
}

// Without it the screen counts an order again each time it changes, and its sums hide that orders in other currencies are in none.
func TestASaleCountsEachOrderOnce(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.shop().TenPercent("Sale", "", "")
		w.shop().Add("Sale", "MANY", `{"redemption":{"quantity":null}}`)
		await := func(succeeded, rolledBack int64) {
			t.Helper()
			ctx, stop := context.WithTimeout(t.Context(), patience)
			defer stop()
			for again := time.NewTicker(node.PollInterval); ; <-again.C {
				now, err := w.reports.CampaignLive(t.Context(), w.c, "Sale")
				w.ok(err)
				sum, r := int64(0), now.Summary.Redemptions
				for _, s := range now.Seconds {
					sum += s.Redeemed
				}
				if r.Succeeded == succeeded && r.RolledBack == rolledBack && sum == succeeded {
					return
				}
				if r.Succeeded > succeeded || sum > succeeded || ctx.Err() != nil {
					t.Fatalf("%d redemptions, %d rolled back, are shown as %d in the seconds and %+v", succeeded, rolledBack, sum, r)
				}
			}
		}
		await(0, 0) // from here on it is followed
		w.shop().Redeem("MANY", `,"order":{"source_id":"o1","amount":1000}`)
		for _, amount := range []string{"2000", "3000", "4000"} {
			_, err := w.reorder("", "o1", `{"order":{"amount":`+amount+`}}`)
			w.ok(err)
		}
		second := w.shop().Redeem("MANY", `,"order":{"source_id":"o2","amount":1000,"currency":"EUR"}`)
		await(2, 0)
		_, err := w.orders.Rollback(t.Context(), w.c, second.ID, new(wire.RollbackRequest))
		w.ok(err)
		await(2, 1)
		w.shop().Redeem("MANY", `,"order":{"source_id":"o3","amount":1000,"currency":"EUR"}`)
		await(3, 1)
		w.ok(w.customers.AwaitViews(t.Context()))
		s, err := w.reports.CampaignSummary(t.Context(), w.c, "Sale")
		w.ok(err)
		if r := s.Redemptions; r.Succeeded != 3 || r.RolledBack != 1 || r.OrderAmount != 4000 || r.Others != 1 {
			t.Errorf("an order of 40.00 and one in another currency are summed up as %+v", r)
		}
	})
}
