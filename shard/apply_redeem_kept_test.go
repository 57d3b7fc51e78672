package shard

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// What was taken in a period that is over may be forgotten. Were more taken there than the
// session has reserved, a budget of yesterday would be overspent and nobody could tell.
func TestRetainedDoesNotExceedReserved(t *testing.T) {
	w := newMeterWorld(t)
	day := Take{w.secret.KeyHash([]byte("day")), journal.MeasureDiscount, ScopeCampaign, false, 100, w.now + 60_000, false, false}
	other := day
	other.Meter = w.secret.KeyHash([]byte("other"))
	f := func(session string, reserve int64, kept bool, applied int64, take Take, want coupon.Outcome) {
		t.Helper()
		q := &Order{Project: 1, Anchor: w.code.Ordinal, Kept: kept,
			Parts: []Part{{Slot: w.code.Slot, Ordinal: w.code.Ordinal, Campaign: 1, Applied: applied, Takes: []Take{take}}}}
		if session != "" {
			q.Session = w.secret.KeyHash([]byte(session))
		}
		if reserve != 0 {
			q.ReserveUntil = w.now + reserve
		}
		if r := w.apply(AppendOrder(w.header(journal.KindOrder, w.code.Slot, ""), q)); r.Outcome != want {
			t.Errorf("session %q takes %d: %v, want %v", session, applied, r.Outcome, want)
		}
	}
	f("ann", 120_000, false, 60, day, coupon.OK)
	f("bob", 120_000, false, 40, day, coupon.OK)
	f("eve", 120_000, false, 1, day, coupon.LockedBySession)
	w.now += 60_000
	f("ann", 0, false, 60, day, coupon.Reevaluate)
	f("ann", 0, true, 61, day, coupon.Reevaluate)
	f("ann", 0, true, 60, other, coupon.Reevaluate)
	f("ann", 60_000, true, 60, day, coupon.Reevaluate) // a new reservation is of the new day
	f("eve", 0, true, 1, day, coupon.Reevaluate)
	f("", 0, true, 1, day, coupon.Reevaluate)
	f("ann", 0, true, 60, day, coupon.OK)
	f("ann", 0, true, 1, day, coupon.Reevaluate) // it was used up
	w.now += 60_000
	f("bob", 0, true, 40, day, coupon.Reevaluate) // it is over
}
