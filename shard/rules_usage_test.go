package shard

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// meterWorld has a code that is used under limits by device, each with a period that
// ends a minute after its use.
type meterWorld struct {
	*world
	code tables.CodeView
}

func newMeterWorld(t *testing.T) *meterWorld {
	w := &meterWorld{world: newWorld(t)}
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, Limit: tables.Unlimited})
	w.create("A", 1, tables.Spec{})
	w.code = w.look("A").View
	return w
}

func (w *meterWorld) use(devices ...string) Reply {
	p := Part{Slot: w.code.Slot, Ordinal: w.code.Ordinal, Campaign: 1}
	for _, d := range devices {
		p.Takes = append(p.Takes, Take{w.secret.KeyHash([]byte(d)), journal.MeasureUses, ScopeIdentifier, false, 1, w.now + 60_000, false, false})
	}
	return w.apply(AppendOrder(w.header(journal.KindOrder, w.code.Slot, ""), &Order{Project: 1, Anchor: w.code.Ordinal, Parts: []Part{p}}))
}

// A limit by day makes a row for each customer, every day. Were they kept, a shard would
// be full of days that nobody asks for; were one forgotten early, it would be sold again.
func TestExpiredMetersAreCollected(t *testing.T) {
	w := newMeterWorld(t)
	const devices = 3000
	for i := range devices {
		if r := w.use(fmt.Sprint("monday", i)); r.Outcome != coupon.OK {
			t.Fatalf("%+v", r)
		}
	}
	if r := w.use("monday0"); r.Outcome != coupon.QuantityExceeded || w.s.tables.Meters.Len() != devices {
		t.Fatalf("%d meters of %d: %+v", w.s.tables.Meters.Len(), devices, r)
	}
	w.now += 60_000
	for i := range devices {
		w.use(fmt.Sprint("tuesday", i))
	}
	if w.s.tables.Meters.Len() > devices+devices/2 {
		t.Fatalf("%d meters, %d of them in use", w.s.tables.Meters.Len(), devices)
	}
	// A full shard makes room of them by itself, within one round of the hand.
	w.now += 60_000
	w.s.tables.Budget.SetLimit(logicalOf(w.s))
	refused := 0
	for w.use("wednesday").Outcome == coupon.CapacityExceeded {
		if refused++; refused > (coupon.Slots+2*devices)/tables.FullSweepSteps+1 {
			t.Fatalf("%d meters are left of days that are over", w.s.tables.Meters.Len())
		}
	}
	if refused == 0 {
		t.Fatal("the shard was not full")
	}
}

// Who reckons the end of a period anew, by a later table of time zones, names the same
// meter: it lasts until the last end that was said, or the limit begins anew before that.
func TestMeterLastsUntilLatestPeriodEnd(t *testing.T) {
	w := newMeterWorld(t)
	w.use("ann")
	w.now += 50_000
	meter := w.secret.KeyHash([]byte("ann"))
	p := Part{Slot: w.code.Slot, Ordinal: w.code.Ordinal, Campaign: 1, Takes: []Take{{meter, journal.MeasureUses, ScopeIdentifier, false, 2, w.now + 60_000, false, false}}}
	order := AppendOrder(w.header(journal.KindOrder, w.code.Slot, ""), &Order{Project: 1, Anchor: w.code.Ordinal, Parts: []Part{p}})
	if r := w.apply(order); r.Outcome != coupon.OK {
		t.Fatalf("%+v", r)
	}
	w.now += 10_000 // the end that was said first
	for i := range coupon.Slots {
		w.use(fmt.Sprint("device", i)) // the hand goes round
	}
	if used := w.s.tables.Meters.Used(meter); used != 2 {
		t.Fatalf("%d uses are left of 2, before the period is over", used)
	}
}

// One code alone is one redemption, whichever command asks for it: what the engine does
// without limits and sessions must not show in a ledger or a snapshot.
func TestAnOrderOfOneCodeIsARedemption(t *testing.T) {
	f := func(sp tables.Spec, q Redeem) {
		t.Helper()
		var digests [2]uint64
		var replies [2]Reply
		for i := range digests {
			w := newWorld(t)
			w.campaign(tables.Campaign{Ordinal: 1, Project: 1, Limit: 3, PerCustomer: 2})
			w.create("A", 1, sp)
			v := w.look("A").View
			r := q
			r.Ordinal, r.Project, r.Campaign = v.Ordinal, 1, 1
			if q.NewCustomer != nil {
				r.NewCustomer = &Customer{Source: w.hash("ann"), Profile: []byte("ann")}
			}
			if i == 0 {
				replies[i] = w.apply(AppendRedeem(w.header(journal.KindRedeem, v.Slot, "k"), &r))
			} else {
				replies[i] = w.apply(AppendOrder(w.header(journal.KindOrder, v.Slot, "k"), &Order{Project: 1, Currency: r.Currency, Anchor: v.Ordinal,
					Amount: r.Order, Customer: r.Customer, NewCustomer: r.NewCustomer, Parts: []Part{{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: 1,
						Discount: r.Discount, Applied: r.Applied, Gift: r.GiftMax, GiftMax: r.GiftMax, Lines: r.Lines, Details: r.Details}}}))
			}
			digests[i] = mustDigest(t, w.s)
		}
		if fmt.Sprint(replies[0]) != fmt.Sprint(replies[1]) || digests[0] != digests[1] || replies[0].Outcome != coupon.OK {
			t.Errorf("redeemed\n%+v %x, ordered\n%+v %x", replies[0], digests[0], replies[1], digests[1])
		}
	}
	f(tables.Spec{}, Redeem{Customer: coupon.ID{Slot: 1, Seq: 1}, Order: 1000, Currency: 978, Discount: 5, Applied: 7, Lines: []int64{3, 4}})
	f(tables.Spec{}, Redeem{NewCustomer: &Customer{}, Order: 1000, Details: journal.AppendDetail(nil, journal.TagOrderSource, []byte("o"))})
	f(tables.Spec{Mask: tables.SpecGift, Gift: 100, Currency: 978}, Redeem{Customer: coupon.ID{Slot: 1, Seq: 1}, GiftMax: 30})
}

// Reservations are on the Go heap, where nothing else bounds them: the last one that
// fits is taken, one more is refused, and a session that is replaced counts once (P10).
func TestReservationsAreBounded(t *testing.T) {
	w := newWorld(t)
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, Limit: tables.Unlimited})
	w.create("A", 1, tables.Spec{})
	v := w.look("A").View
	reserve := func(session string, takes int, want coupon.Outcome) {
		t.Helper()
		p := Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: 1}
		for i := range takes {
			p.Takes = append(p.Takes, Take{w.secret.KeyHash([]byte{byte(i)}), journal.MeasureUses, ScopeIdentifier, false, 100, tables.AlwaysUntil, false, false})
		}
		q := &Order{Project: 1, Session: w.secret.KeyHash([]byte(session)), ReserveUntil: w.now + 60_000, Parts: []Part{p}}
		if r := w.apply(AppendOrder(w.header(journal.KindOrder, v.Slot, ""), q)); r.Outcome != want {
			t.Fatalf("%s with %d limits: %v, want %v", session, takes, r.Outcome, want)
		}
	}
	reserve("first", 2, coupon.OK)
	// As if there were so many others.
	others := []tables.ReservedPart{{Takes: make([]journal.Usage, tables.ReservedUnitsMax-3-5-1)}}
	w.s.tables.Reservations.Replace(nil, tables.NewReservation(tables.Session{Name: coupon.Hash{Lo: 1}, Until: tables.AlwaysUntil}, others))
	reserve("second", 5, coupon.CapacityExceeded)
	reserve("second", 4, coupon.OK)
	reserve("third", 0, coupon.CapacityExceeded)
	reserve("first", 3, coupon.CapacityExceeded)
	reserve("first", 1, coupon.OK)
	reserve("third", 0, coupon.OK)
}

// Limits for all time make a row for each customer. When their campaign is deleted nobody
// can ask them again, and they would fill the shard for ever.
func TestMetersAreCollectedWithCampaign(t *testing.T) {
	w := newMeterWorld(t)
	w.campaign(tables.Campaign{Ordinal: 2, Project: 1, Limit: tables.Unlimited})
	w.create("B", 2, tables.Spec{})
	use := func(code, device string) Reply {
		v := w.look(code).View
		return w.apply(AppendOrder(w.header(journal.KindOrder, v.Slot, ""), &Order{Project: 1, Anchor: v.Ordinal, Parts: []Part{{Slot: v.Slot, Ordinal: v.Ordinal,
			Campaign: v.Campaign, Takes: []Take{{w.secret.KeyHash([]byte(code + device)), journal.MeasureUses, ScopeIdentifier, false, 1, tables.AlwaysUntil, false, false}}}}}))
	}
	const devices = 3000
	var first Reply
	for i := range devices {
		if r := use("A", fmt.Sprint(i)); i == 0 {
			first = r
		}
	}
	w.campaign(tables.Campaign{Ordinal: 1, Project: 1, Limit: tables.Unlimited, Ended: true})
	for i := range devices {
		use("B", fmt.Sprint(i))
	}
	if w.s.tables.Meters.Len() > devices+devices/2 {
		t.Fatalf("%d meters, %d of them of a campaign that is there", w.s.tables.Meters.Len(), devices)
	}
	if r := use("B", "0"); r.Outcome != coupon.QuantityExceeded {
		t.Errorf("a limit has forgotten: %+v", r)
	}
	meters := w.s.tables.Meters.Len()
	back := w.apply(AppendRollback(w.header(journal.KindRollback, first.ID.Slot, ""), &Rollback{Redemption: first.ID, Project: 1, Amount: RollbackAll}))
	if back.Outcome != coupon.OK || w.s.tables.Meters.Len() > meters {
		t.Errorf("given back after the campaign: %+v, %d meters", back, w.s.tables.Meters.Len())
	}
}

// A thousand of the largest reservations are more than a number of 64 bits has. A sum that
// wraps would let a budget be sold many times, or close a campaign for good.
func TestReservedSumsDoNotWrap(t *testing.T) {
	w := newMeterWorld(t)
	reserve := func(i int, applied int64, takes ...Take) Reply {
		return w.apply(AppendOrder(w.header(journal.KindOrder, w.code.Slot, ""), &Order{Project: 1, Anchor: w.code.Ordinal, Session: coupon.Hash{Hi: 1, Lo: uint64(i)},
			ReserveUntil: w.now + 60_000, Parts: []Part{{Slot: w.code.Slot, Ordinal: w.code.Ordinal, Campaign: 1, Applied: applied, Takes: takes}}}))
	}
	reserved := func() int64 {
		c, _ := w.s.Campaign(1)
		return c.ReservedApplied
	}
	const sessions = 2100 // past both ends: of what has a sign, and of what has none
	budget := Take{Measure: journal.MeasureDiscount, Scope: ScopeCampaign, Limit: money.AmountMax, Until: tables.AlwaysUntil}
	for i := range sessions {
		if r := reserve(i+1, money.AmountMax); r.Outcome != coupon.OK {
			t.Fatalf("%+v", r)
		}
		if now := reserved(); now < money.AmountMax {
			t.Fatalf("%d sessions have reserved %d", i+1, now)
		}
		if r := reserve(sessions+1, 1, budget); r.Outcome != coupon.LockedBySession {
			t.Fatalf("beside %d sessions: %+v", i+1, r)
		}
	}
	w.world = w.restored()
	for i := range sessions - 1 {
		w.apply(AppendRelease(w.header(journal.KindRelease, w.code.Slot, ""), &Release{Session: coupon.Hash{Hi: 1, Lo: uint64(i + 1)}}))
	}
	if now := reserved(); now != money.AmountMax {
		t.Errorf("the last session reserves %d", now)
	}
}
