package loyalty

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// lastRecord returns the newest stored record of a kind.
func (w *world) lastRecord(kind journal.Kind) *journal.Record {
	w.Helper()

	found, _, err := w.Core.Shards[0].RecordsOf(0, kind)
	w.OK(err)

	rec, err := follower.Stored(w.Core, views.Ref{Seq: found[len(found)-1]})
	w.OK(err)

	return rec
}

func (w *world) paid(customer, order string) *journal.Record {
	w.Helper()
	w.PutOrder(fmt.Sprintf(`{"source_id":%q,"customer":{"source_id":%q},"status":"PAID","amount":500}`, order, customer))

	return w.lastRecord(journal.KindSale)
}

func TestRelatedRecordsShareALane(t *testing.T) {
	w := newWorld(t, 1)
	card, referral := w.club(pointForEuro), w.referral("")
	w.Create(discountCode, tenPercent)
	w.give(card, 100)

	redeemed := func(code, more string) *journal.Record {
		w.Redeem(code, more)
		return w.lastRecord(journal.KindRedeem)
	}

	ann, alias := w.paid("ann", "ann-1"), w.paid("a.smith", "ann-2")
	_, err := w.Customers.MergeCustomers(t.Context(), w.Call, "ann", &wire.CustomerMerge{From: "a.smith"})
	w.OK(err)
	merge := w.lastRecord(journal.KindCustomer)

	guest := redeemed(discountCode, `,"order":{"source_id":"claimed","amount":500}`)
	w.paid("ann", "claimed")

	bob, cat := redeemed(referral, orderOf("bob", "bob-1")), redeemed(referral, orderOf("cat", "cat-1"))
	w.cancel("bob-1")
	canceled := w.lastRecord(journal.KindSale)

	earnings, referrals := w.loyalty.earningKeys, w.loyalty.referralKeys
	w.OK(w.Customers.AwaitViews(t.Context()))

	for name, c := range map[string]struct {
		keys func(*journal.Record) ([]follower.Key, error)
		a, b *journal.Record
		want bool
	}{
		"merged customers":               {earnings, ann, alias, true},
		"a merge and an order":           {earnings, merge, ann, true},
		"a credit and its holder":        {earnings, w.lastRecord(journal.KindBalance), alias, true},
		"a guest order that was claimed": {earnings, guest, ann, true},
		"a cancellation and a referrer":  {earnings, canceled, ann, true},
		"points of two friends":          {earnings, bob, cat, false},
		"rewards of one referrer":        {referrals, bob, cat, true},
	} {
		a, err := c.keys(c.a)
		w.OK(err)
		b, err := c.keys(c.b)
		w.OK(err)

		if got := slices.ContainsFunc(a, func(key follower.Key) bool { return slices.Contains(b, key) }); got != c.want {
			t.Errorf("%s: share a lane = %t, want %t", name, got, c.want)
		}
	}
}

func TestBacklogReachesATierInOrder(t *testing.T) {
	w := newWorld(t, 1)
	w.Campaign(`{"name":"club","type":"AUTO_UPDATE","auto_join":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":0}}}`)
	rule := w.earningRules("club", `[{"loyalty":{"type":"FIXED","points":100}}]`)[0]
	w.silverAndGold(`,"earning_rules":{"` + rule.ID + `":{"type":"MULTIPLY","multiplier":2}}`)

	for i := range 12 {
		w.Advance(time.Second)
		w.paid("ann", fmt.Sprint("order-", i))
	}

	w.points(5*100 + 7*200)
}

// failOldest runs a round in which the given record fails after a number of later ones have finished.
func (w *world) failOldest(cursor follower.Cursor, consumer follower.Consumer, oldest *journal.Record, later int32) {
	w.Helper()
	w.OK(w.Customers.AwaitViews(w.Context()))

	var finished atomic.Int32
	handle := consumer.Handle

	consumer.Handle = func(ctx context.Context, rec *journal.Record) error {
		if rec.ID == oldest.ID {
			await.Until(w, "the later records", func() bool { return finished.Load() >= later })
			return follower.ErrLater
		}

		defer finished.Add(1)

		return handle(ctx, rec)
	}

	w.OK(follower.New(w.Core, cursor, consumer).Round(w.Context()))
}

func TestRecordsAboveTheCheckpointTakeEffectOnce(t *testing.T) {
	t.Run("restart", func(t *testing.T) {
		w := newWorld(t, 1)

		checkReplay(w, func() *world {
			w.reopen()
			w.Advance(longOutage)

			return w
		})
	})

	t.Run("failover", func(t *testing.T) {
		c := bootstraptest.NewCluster(t, 3, bootstraptest.StableLeader)

		checkReplay(begin(c.Lead(0)), func() *world { return begin(c.Lead(1)) })
	})
}

// checkReplay leaves the second of many referred orders unfinished, and lets the next leader resume.
func checkReplay(w *world, nextLeader func() *world) {
	const count = 40

	w.referral("")
	w.club(pointForEuro)

	var orders []*referredOrder
	var records []*journal.Record

	for i := range count {
		o := w.newReferredOrder(fmt.Sprint("order-", i))
		o.try("refer")
		orders, records = append(orders, o), append(records, w.lastRecord(journal.KindRedeem))
	}

	project, program := w.Call.Caller.Project, referralPrograms(w.Core.Catalog.View())[0]
	w.failOldest(&referralCursor{ly: w.loyalty, program: program}, w.loyalty.referralConsumer(program.Ordinal), records[1], count-1)

	head, err := follower.OrderHead(w.Core, records[1])
	w.OK(err)

	cursor := w.loyalty.earningsCursor(project)
	w.failOldest(cursor, w.loyalty.earningsConsumer(project), head, count-1)
	w.OK(cursor.Save(w.Context()))

	want := orderRewards{credit: 400, points: 40, activeRewards: 1}
	if unfinished, last := orders[1].earned(), orders[count-1].earned(); unfinished != (orderRewards{}) || last != want {
		w.Fatalf("before the replay, rewards = %+v and %+v, want none and %+v", unfinished, last, want)
	}

	nextLeader().runWorkers("re", new(earningsRun))
	w.OK(w.Core.Barrier(w.Context(), &w.Call))

	for i, o := range orders {
		if got := o.earned(); got != want {
			w.Errorf("order %d: rewards = %+v, want %+v", i, got, want)
		}
	}
}
