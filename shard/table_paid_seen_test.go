package shard

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
)

// Without it a request that looks between two steps of Apply says that it has seen a payment, of which it knows nothing: a
// second code is computed from the whole order, or a card pays twice.
func TestAnOrderIsKnownAsPaidBeforeTheJournalGrows(t *testing.T) {
	w := newWorld(t)
	w.create("CARD", 0, Spec{Mask: SpecGift, Gift: 100, Currency: 978})
	v := w.look("CARD").View
	cmd := AppendRedeem(w.header(KindRedeem, v.Slot, "k"),
		&Redeem{Ordinal: v.Ordinal, Project: 1, Currency: 978, Order: 10, GiftMax: 10, Details: AppendDetail(nil, TagOrderSource, []byte("17"))})
	applied := make(chan error, 1)
	func() {
		w.s.journal.mu.RLock() // it cannot grow
		defer w.s.journal.mu.RUnlock()
		go func() { applied <- w.s.Apply(w.now+1, [][]byte{cmd}, make([]Reply, 1)) }()
		await.Until(t, "the order to be known", func() bool { return w.s.Paid(1, []byte("17")) != 0 })
	}()
	if err := <-applied; err != nil || w.s.Paid(1, []byte("17")) != w.s.LastSeq() {
		t.Errorf("record %d of %d: %v", w.s.Paid(1, []byte("17")), w.s.LastSeq(), err)
	}
}
