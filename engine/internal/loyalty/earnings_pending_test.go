package loyalty

import (
	"fmt"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// fullCard has an entry of 10 pending points for each of tables.PendingMax orders. The latest is of the
// order "owner". The orders "second" and "third", of 20 and 40 points, are paid two days later.
type fullCard struct {
	*world
	code string
	run  earningsRun
}

const pointsOfOthers = 10 * (tables.PendingMax - 1)

func newFullCard(w *world) *fullCard {
	k := &fullCard{world: w}
	k.code = w.club(`[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":100,"points":1}}},
		"pending_points":{"period_type":"DAY","period_value":14},"expiration_rules":{"period_type":"MONTH","period_value":1}}]`)

	for i := range tables.PendingMax - 1 {
		w.sell(fmt.Sprint("o-", i), `,"status":"PAID","amount":1000`)
	}

	w.Advance(time.Hour)
	w.sell("owner", `,"status":"PAID","amount":1000`)

	w.Advance(48 * time.Hour)
	w.sell("second", `,"status":"PAID","amount":2000`)
	w.sell("third", `,"status":"PAID","amount":4000`)

	return k
}

func (k *fullCard) want(pending, balance int64) {
	k.Helper()
	k.OK(k.loyalty.settleOrders(k.Context(), &k.run))

	card := k.Voucher(k.code).LoyaltyCard
	if card.PendingPoints.Value != pending || card.Balance.Value != balance {
		k.Fatalf("%d points are pending and %d active, want %d and %d", card.PendingPoints.Value, card.Balance.Value, pending, balance)
	}
}

func (k *fullCard) sharedEntry() wire.PendingPoints {
	k.Helper()

	list, err := k.loyalty.PendingPoints(k.Context(), k.Call, "club", k.code, queries.Page{Limit: tables.PendingMax})
	k.OK(err)

	return list.Data[len(list.Data)-1]
}

func TestOrdersShareAPendingEntry(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1)
	w.stop(time.Date(2030, time.March, 1, 0, 0, 0, 0, time.UTC).UnixMilli()) // no date is at the end of a month

	k := newFullCard(w)
	k.want(pointsOfOthers+70, 0)

	entry := k.sharedEntry()
	if entry.Points != 70 || entry.Details.Order != nil {
		t.Errorf("the last entry has %d points of the order %v, want 70 of none", entry.Points, entry.Details.Order)
	}

	k.sell("second", `,"amount":1500`)
	k.want(pointsOfOthers+65, 0)
	k.sell("owner", `,"amount":500`)
	k.want(pointsOfOthers+60, 0)
	k.sell("third", `,"status":"CANCELED"`)
	k.want(pointsOfOthers+20, 0)
	k.sell("third", `,"status":"PAID"`)
	k.want(pointsOfOthers+60, 0)

	k.stop(int64(entry.ComesAt))
	k.OK(k.loyalty.recordExpiredPoints(k.Context(), k.Core.Shards[0]))
	k.want(0, pointsOfOthers+60)

	k.sell("owner", `,"status":"CANCELED"`)
	k.want(0, pointsOfOthers+55)
	k.sell("second", `,"status":"CANCELED"`)
	k.want(0, pointsOfOthers+40)

	k.restartFromSnapshot()
	k.run = nil
	k.want(0, pointsOfOthers+40)
	k.Ledger(k.code, pointsOfOthers+40)

	// The points of the later order outlast those of the entry's first one.
	k.stop(time.UnixMilli(int64(entry.ComesAt)).UTC().AddDate(0, 1, 1).UnixMilli())
	k.want(0, 40)
}

func TestManualChangesOfASharedEntry(t *testing.T) {
	t.Parallel()

	change := func(k *fullCard, id string, points int64, all bool) (*wire.PointsChanged, error) {
		return k.loyalty.ChangePendingPoints(k.Context(), k.Call, "club", k.code, id, wire.Some(points), all)
	}

	for name, tc := range map[string]struct {
		edit             func(k *fullCard, id string) (*wire.PointsChanged, error)
		pending, balance int64 // after the order of 40 points is canceled
	}{
		"activated": {func(k *fullCard, id string) (*wire.PointsChanged, error) {
			return k.loyalty.ActivatePendingPoints(k.Context(), k.Call, "club", k.code, id)
		}, 0, 30},
		"canceled": {func(k *fullCard, id string) (*wire.PointsChanged, error) { return change(k, id, 0, true) }, 0, 0},
		"lowered":  {func(k *fullCard, id string) (*wire.PointsChanged, error) { return change(k, id, -45, false) }, 0, 0},
		"raised":   {func(k *fullCard, id string) (*wire.PointsChanged, error) { return change(k, id, 5, false) }, 35, 0},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			k := newFullCard(newWorld(t, 1))
			k.give(k.code, 100)
			k.want(pointsOfOthers+70, 100)

			_, err := tc.edit(k, k.sharedEntry().ID)
			k.OK(err)

			k.sell("third", `,"status":"CANCELED"`)
			k.want(pointsOfOthers+tc.pending, 100+tc.balance)
		})
	}
}

func TestAbandonedCreditIsCountedAndSkipsNoOtherRule(t *testing.T) {
	t.Parallel()

	registry := prometheus.NewRegistry()
	w := begin(bootstraptest.New(t, 1, func(cfg *bootstrap.Config) { cfg.Registerer = registry }))

	// No card can hold both its initial points and these.
	w.Campaign(`{"name":"full","type":"AUTO_UPDATE","auto_join":true,"voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":1}}}`)
	w.earningRules("full", `[{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":1,"points":1000000000}}}}]`)
	card := w.club(pointForEuro)

	w.sell("o", `,"status":"PAID","amount":100000000`)
	w.OK(w.loyalty.settleOrders(w.Context(), new(earningsRun)))
	w.wantCard(card, 1_000_000, 0)

	abandoned := bootstraptest.Gathered(t, registry, "scrip_engine_consumer_abandoned_total")
	if abandoned["earnings"] != 1 || abandoned["referrals"] != 0 {
		t.Errorf("abandoned effects = %v, want one of earnings", abandoned)
	}
}
