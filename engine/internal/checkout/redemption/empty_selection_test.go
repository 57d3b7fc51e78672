package redemption_test

import (
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

const selectingForAnn = `"options":{"automatic_promotions":true},"customer":{"source_id":"ann"}`

// fullPriceOrder is an automatic cart of 100.00 that got no offer.
type fullPriceOrder struct {
	storefront
	cart string
	sale *wire.RedeemResponse
	age  func() // moves the records to where the subtest keeps them
}

func (s storefront) restartFromSnapshot() {
	s.Helper()

	_, err := s.Core.Shards[0].Log.Snapshot(s.Context())
	s.OK(err)
	s.reopen()
}

func eachStorage(t *testing.T, test func(o fullPriceOrder)) {
	t.Parallel()

	for name, age := range map[string]func(storefront){
		"in memory": func(storefront) {},
		"restored":  storefront.restartFromSnapshot,
		"archived":  storefront.ArchiveEarly,
	} {
		t.Run(name, func(t *testing.T) {
			s := newStorefront(t)
			o := fullPriceOrder{storefront: s, cart: orderOf("o", "1*hat@4000 1*shoe@6000"), age: func() { age(s) }}

			var err error
			o.sale, err = o.send()
			s.OK(err)

			o.age()
			test(o)
		})
	}
}

// send sends the first request, always under the same key.
func (o fullPriceOrder) send() (*wire.RedeemResponse, error) {
	out := new(wire.RedeemResponse)

	return out, o.Redemption.Redeem(o.Context(), o.Keyed("sale"), o.request(selectingForAnn, o.cart), out)
}

func (o fullPriceOrder) rollBack(key string) (*wire.Rollback, error) {
	return o.Orders.Rollback(o.Context(), o.Keyed(key), o.sale.Parent.ID, new(wire.RollbackRequest))
}

func (o fullPriceOrder) wantStatus(want, replacedBy string) {
	o.Helper()

	entry, err := o.Orders.Redemption(o.Context(), o.Call, o.sale.Parent.ID)
	o.OK(err)

	if got := entry.Redemption; got.Status != want || got.ReplacedBy != replacedBy {
		o.Errorf("status = %s, replaced by %q, want %s, %q", got.Status, got.ReplacedBy, want, replacedBy)
	}
}

func (o fullPriceOrder) wantReturnRejected(key string) {
	o.Helper()

	for _, dry := range []bool{true, false} {
		_, err := o.Orders.Return(o.Context(), o.Call, o.sale.Parent.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: "hat"}}, Dry: dry})
		o.Wants(err, key)
	}
}

// wantHistory checks Ann's totals, and that her only order is listed once.
func (s storefront) wantHistory(orders, amount, redemptions int64) {
	s.Helper()
	s.OK(s.Customers.AwaitViews(s.Context()))

	ann, err := s.Customers.Customer(s.Context(), s.Call, "ann")
	s.OK(err)

	sums := ann.Summary.Orders
	got := []int64{sums.TotalCount, sums.TotalAmount, ann.Summary.Redemptions.TotalRedeemed}
	if want := []int64{orders, amount, redemptions}; !slices.Equal(got, want) {
		s.Errorf("orders, amount and redemptions = %d, want %d", got, want)
	}

	for _, customer := range []string{"", "ann"} {
		list, err := s.Orders.Orders(s.Context(), s.Call, queries.OrderQuery{Customer: customer})
		s.OK(err)

		if len(list.Data) != 1 {
			s.Errorf("orders listed for %q = %d, want 1", customer, len(list.Data))
		}
	}
}

func (s storefront) wantRedemptionEvents(want ...string) {
	s.Helper()

	var got []string

	g := s.Core.Shards[0]
	for seq := uint64(1); seq <= g.State.LastSeq(); seq++ {
		var rec journal.Record
		_, err := domain.Record(g, seq, &rec)
		s.OK(err)

		if event, ok := s.EventOf(g, &rec); ok && event.Data.RedemptionID != "" {
			got = append(got, event.Type)
		}
	}

	if !slices.Equal(got, want) {
		s.Errorf("events = %s, want %s", got, want)
	}
}

func TestEmptySelectionIsPaidAndReturned(t *testing.T) {
	eachStorage(t, func(o fullPriceOrder) {
		o.wantStatus(wire.StatusSucceeded, "")
		o.wantHistory(1, 10000, 0)

		if counts, _, err := o.Domain.Views.ProjectCounts(o.Call.Caller.Project); err != nil || counts.Redemptions+counts.Orders != 0 {
			o.Errorf("the project counts %d redemptions on %d orders (%v), want none", counts.Redemptions, counts.Orders, err)
		}

		o.PutOrder(`{"source_id":"o","status":"PAID"}`)
		o.wantHistory(1, 10000, 0)

		o.takeBack(4000, o.sale, "hat", wire.PolicyKeep)
		o.age()
		o.wantReturnRejected(wire.KeyInvalidRollbackParams)
		o.takeBack(6000, o.sale, "shoe", wire.PolicyRecompute)

		if got := o.order("o").ReturnedAmount.Value; got != 10000 {
			o.Errorf("returned amount = %d, want 10000", got)
		}
	})
}

func TestEmptySelectionRollsBackOnce(t *testing.T) {
	eachStorage(t, func(o fullPriceOrder) {
		o.takeBack(6000, o.sale, "shoe", wire.PolicyKeep)

		first, err := o.rollBack("undo")
		o.OK(err)
		o.age()

		retry, err := o.rollBack("undo")
		o.OK(err)
		if retry.ID != first.ID || !retry.Replayed {
			o.Errorf("retry = %s, want a replay of %s", retry.ID, first.ID)
		}

		_, err = o.rollBack("again")
		o.Wants(err, wire.KeyAlreadyRolledBack)
		_, err = o.send()
		o.Wants(err, wire.KeyAlreadyRolledBack)

		o.wantReturnRejected(wire.KeyAlreadyRolledBack)
		o.due(wire.KeyOrderRulesViolated, "o", o.cart)
		o.wantStatus(wire.StatusRolledBack, "")
		o.wantHistory(0, 0, 0)
		o.wantRedemptionEvents(wire.EventRedemptionSucceeded, wire.EventGoodsReturned, wire.EventRollbackSucceeded)

		placedAgain := o.sell(7000, selectingForAnn, orderOf("o", "1*shoe@7000"))
		o.takeBack(7000, placedAgain, "shoe", wire.PolicyKeep)
		o.wantHistory(1, 0, 0)
	})
}

func TestEmptySelectionEndsWithCancellation(t *testing.T) {
	eachStorage(t, func(o fullPriceOrder) {
		o.PutOrder(`{"source_id":"o","status":"CANCELED"}`)

		o.wantStatus(wire.StatusRolledBack, "")
		o.wantHistory(0, 0, 0)
	})
}

func TestEmptySelectionJoinsLaterRequests(t *testing.T) {
	eachStorage(t, func(o fullPriceOrder) {
		o.Create("CARD", `{"gift":{"amount":4500}}`)

		code := o.sell(9000, selectingForAnn, o.cart, withCodes(o.offer(percentOffOrder(10))))
		card := o.sell(4500, `"order":{"source_id":"o"}`, withCodes("CARD"))
		o.wantHistory(1, 10000, 1)
		o.shares(o.order("o"), "400+1800 600+2700")

		o.PutOrder(`{"source_id":"o","status":"PAID"}`)
		o.age()
		o.takeBack(1800, card, "hat", wire.PolicyKeep)
		o.Ledger("CARD", 1800)
		o.wantReturnRejected(wire.KeyInvalidRollbackParams)

		for _, later := range []*wire.RedeemResponse{code, card} {
			_, err := o.Orders.Rollback(o.Context(), o.Call, later.Redemptions[0].ID, new(wire.RollbackRequest))
			o.OK(err)
		}

		o.age()
		o.takeBack(2700, o.sale, "shoe", wire.PolicyKeep)
		o.Ledger("CARD", 4500)
	})
}

func TestEmptySelectionIsReplacedByChanges(t *testing.T) {
	eachStorage(t, func(o fullPriceOrder) {
		o.takeBack(4000, o.sale, "hat", wire.PolicyKeep)

		change, err := o.changeOrder("o", orderOf("o", "2*shoe@6000"), `"difference_due":6000`)
		o.OK(err)
		o.age()
		o.wantStatus(wire.StatusRolledBack, change.Parent.ID)
		o.wantHistory(1, 12000, 0)
		o.wantRedemptionEvents(wire.EventRedemptionSucceeded, wire.EventGoodsReturned, wire.EventOrderUpdated)

		code := withCodes(o.offer(percentOffOrder(10)))
		o.due("-1200 0", "o", code)
		o.due("1200 0", "o", `"redeemables":[]`)
		o.takeBack(6000, o.sale, "shoe", wire.PolicyKeep)
		o.due("-600 0", "o", code)
		o.age()

		retry, err := o.send()
		o.OK(err)
		if retry.Parent.ID != o.sale.Parent.ID || !retry.Replayed() {
			o.Errorf("retry = %s, want a replay of %s", retry.Parent.ID, o.sale.Parent.ID)
		}

		_, err = o.rollBack("undo")
		o.OK(err)
		_, err = o.send()
		o.Wants(err, wire.KeyAlreadyRolledBack)
		o.wantHistory(0, 0, 2)
	})
}

func TestEmptySelectionHasRollbackWindow(t *testing.T) {
	eachStorage(t, func(o fullPriceOrder) {
		o.patchPricing(&catalog.UpdateProject{RollbackWindow: catalog.Set(time.Hour.Milliseconds())})

		o.Advance(40 * time.Minute)
		o.due("-6000 0", "o", orderOf("o", "1*hat@4000"))

		o.Advance(40 * time.Minute)
		o.due(wire.KeyInvalidRollbackParams, "o", o.cart)

		o.Advance(40 * time.Minute)
		o.wantReturnRejected(wire.KeyInvalidRollbackParams)
		_, err := o.rollBack("undo")
		o.Wants(err, wire.KeyInvalidRollbackParams)
	})
}

func TestEmptySelectionIsTheFirstOrder(t *testing.T) {
	eachStorage(t, func(o fullPriceOrder) {
		welcome := withCodes(o.offer(percentOffOrder(10), o.rule(`{"name":"customer.first_order","conditions":{"$is":[true]}}`)))

		o.price(9000, selectingForAnn, welcome, o.cart)
		o.rejects(wire.KeyCustomerRulesViolated, selectingForAnn, welcome, orderOf("second", "1*hat@4000"))
	})
}

func TestEmptySelectionSurvivesOfflineChanges(t *testing.T) {
	eachStorage(t, func(o fullPriceOrder) {
		o.due("-6000 0", "o", isSold, `"redeemables":[]`, orderOf("o", "1*hat@4000"))
		o.due("4000 0", "o", isSold, `"redeemables":[]`, orderOf("o", "2*hat@4000"))
		o.takeBack(4000, o.sale, "hat", wire.PolicyKeep)
	})
}
