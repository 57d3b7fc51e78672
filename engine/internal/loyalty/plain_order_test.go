package loyalty

import (
	"strings"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/journal"
)

// countDecrypted counts the records that are read with their metadata.
func (w *world) countDecrypted() *atomic.Int32 {
	count, g := new(atomic.Int32), w.Core.Shards[0]
	show := g.Show

	g.Show = func(rec *journal.Record) {
		count.Add(1)
		show(rec)
	}

	return count
}

// awaitRecentOrders waits until the views have loaded their filter. Until then, they keep no order in memory.
func (w *world) awaitRecentOrders() {
	await.Until(w, "the views to rule out an unknown order", func() bool {
		_, isInMemory := w.loyalty.domain.Views.RecentOrder(w.Context(), 0, []byte("unknown"), 0)
		return isInMemory
	})
}

func TestPlainOrderIsDecryptedOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.awaitRecentOrders()
	card := w.club(pointForEuro)
	w.Create(discountCode, tenPercent)

	w.Redeem(discountCode, orderOf("stranger", "other"))
	w.paid("stranger", "other")
	w.Redeem(discountCode, orderOf("ann", "order"))
	payment := w.paid("ann", "order")

	decrypted := w.countDecrypted()

	for range 2 { // the second is a replay
		_, err := w.loyalty.Debts(t.Context(), w.Core.Shards[0], payment.Seq)
		w.OK(err)
		w.OK(w.loyalty.settleOrders(t.Context(), new(earningsRun)))
	}

	if got := decrypted.Load(); got != 1 {
		t.Errorf("decrypted records = %d, want 1: the member's request", got)
	}

	w.Ledger(card, 5)
}

func TestOnlyAnUnchangedOrderIsPlain(t *testing.T) {
	w := newWorld(t, 1)
	w.awaitRecentOrders()
	w.referral("")
	w.club(pointForEuro)
	w.Create(discountCode, tenPercent)

	for lifecycle, want := range map[string]bool{
		"discount pay":               true,
		"card pay-all":               true,
		"discount pay-less":          false,
		"discount cancel":            false,
		"discount cancel pay":        false,
		"discount return pay":        false,
		"discount undo-discount pay": false,
		"discount shrink pay":        false,
		"discount card-part pay":     false,
	} {
		actions := strings.Fields(lifecycle)

		o := w.newReferredOrder(strings.Join(actions, "-"))
		for _, action := range actions {
			w.OK(orderActions[action](o))
			o.history = append(o.history, action)
		}

		got, err := w.loyalty.paysPlainOrder(t.Context(), w.Core.Shards[0], w.lastRecord(journal.KindSale).Seq)
		w.OK(err)

		if got != want {
			t.Errorf("%s: plain = %t, want %t", lifecycle, got, want)
		}
	}
}

func TestPlainPaymentEarnsUnderANewerRule(t *testing.T) {
	w := newWorld(t, 1)
	w.club(pointForEuro)
	w.Create(discountCode, tenPercent)

	w.Redeem(discountCode, orderOf("ann", "order"))
	w.earningRules("club", `[{"loyalty":{"type":"FIXED","points":100}}]`)
	w.paid("ann", "order")

	w.points(105)
}
