package redemption_test

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

const notStackable = "redemption_rules_violated"

func (w *world) exclusiveCode(code string) {
	w.Helper()
	w.Campaign(`{"name":"` + code + `","exclusive":true,"voucher":{"type":"DISCOUNT_VOUCHER",
		"discount":{"type":"PERCENT","percent_off":30},"redemption":{"quantity":null}}}`)
	w.Add(code, code, `{}`)
}

func TestExclusiveCodeAcrossRequests(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.reusableCode("TEN", `"type":"PERCENT","percent_off":10`, "")
	w.wantTotal(9000, "TEN", cartOf("b", 10000))
	w.exclusiveCode("STAFF")
	w.Create("SALE", `{"category":"sale","discount":{"type":"PERCENT","percent_off":5},"redemption":{"quantity":null}}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":1000}}`)

	first := w.mustRedeem(naming("STAFF"), cartOf("a", 10000))
	w.wantTotal(notStackable, "TEN", cartOf("a", 10000))
	w.wantTotal(7000, "STAFF", cartOf("a", 10000)) // a retry
	w.wantTotal(wire.KeyNotFound, "UNKNOWN", cartOf("a", 10000))
	if w.validateAll(naming("TEN"), cartOf("a", 10000)).Valid || !w.validateAll(naming("STAFF"), cartOf("a", 10000)).Valid {
		w.Error("a validation must accept only the code that the order has")
	}
	w.wantTotal(6000, "TEN CARD", cartOf("a", 10000))
	_, err := w.Orders.Rollback(w.Context(), w.Call, first.Redemptions[0].ID, &wire.RollbackRequest{})
	w.OK(err)
	w.mustRedeem(naming("SALE"), cartOf("a", 10000))

	w.wantTotal(notStackable, "STAFF", cartOf("b", 10000))
	w.due("0 0", "b", naming("STAFF", "TEN"))
	w.due("-2000 0", "b", naming("STAFF"))
	w.due("0 0", "b", naming("TEN", "STAFF"))
	w.wantTotal(notStackable, "SALE", cartOf("b", 10000))

	// An exclusive campaign wins over an exclusive category; they do not cancel each other out.
	w.patchPricing(&catalog.UpdateProject{Stacking: catalog.StackingPatch{ExclusiveCategories: catalog.Set([]string{"sale"})}})
	w.wantTotal(7000, "SALE STAFF", cartOf("c", 10000))
}

// Random codes reach one order in sequential or concurrent requests, followed by a change. The
// codes that end up on the order must also be accepted together in a single request.
func TestPropertyStackingRulesApplyToTheOrder(t *testing.T) {
	t.Parallel()
	rng := suite.Rand(t)
	w := newWorld(t, 1)
	codes := []string{"STAFF"}
	w.exclusiveCode("STAFF")
	for i, category := range []string{"sale", "sale", "joint", "plain", "plain", ""} {
		codes = append(codes, fmt.Sprint("CODE", i))
		w.Create(codes[i+1], fmt.Sprintf(`{"category":%q,"discount":{"type":"PERCENT","percent_off":%d},"redemption":{"quantity":null}}`,
			category, 1+rng.IntN(40)))
	}
	for round := range 12 {
		var patch catalog.UpdateProject
		patch.Stacking.Applicable = catalog.Set(1 + rng.Int64N(4))
		patch.Stacking.PerCategory = catalog.Set(1 + rng.Int64N(2))
		patch.Stacking.ExclusiveCategories = catalog.Set([]string{[]string{"sale", "unused"}[rng.IntN(2)]})
		patch.Stacking.Conflict = catalog.Set(wire.ConflictBestDeal)
		if round%4 >= 2 { // the property also holds for FIRST
			patch.Stacking.Conflict = catalog.Clear[string]()
		}
		patch.Stacking.JointCategories = catalog.Set([]string{"joint"})
		w.patchPricing(&patch)

		number, amount := fmt.Sprint("order-", round), 5000+rng.Int64N(5000)
		check := func(responses ...*wire.RedeemResponse) {
			var applied []string
			for _, out := range responses {
				for i := range out.Redemptions {
					applied = append(applied, out.Redemptions[i].Voucher.Code)
				}
			}
			if out := w.validateAll(naming(applied...), cartOf("unused", amount)); !out.Valid || len(out.Skipped) > 0 {
				t.Fatalf("round %d: the order has %s under %s", round, strings.Join(applied, ", "), jsonOf(t, patch.Stacking))
			}
		}
		shuffle := func() { rng.Shuffle(len(codes), func(i, k int) { codes[i], codes[k] = codes[k], codes[i] }) }

		shuffle()
		responses := make([]*wire.RedeemResponse, 3)
		var requests sync.WaitGroup
		for i := range responses {
			named := naming(codes[2*i:][:1+rng.IntN(2)]...)
			requests.Go(func() {
				var err error
				responses[i], err = w.redeemAll(named, cartOf(number, amount))
				if err != nil && bootstraptest.KeyOf(err) != notStackable {
					t.Error(err)
				}
			})
			if round%2 == 0 {
				requests.Wait()
			}
		}
		requests.Wait()
		check(responses...)

		shuffle()
		changed, err := w.changeOrder(number, naming(codes[:4]...))
		w.OK(err)
		check(changed)
	}
}

// stalledJournal never shows a record to the views.
type stalledJournal struct{ views.Source }

func (stalledJournal) LastSeq() uint64 { return 0 }

func TestStackingRulesAreNotBypassedWhileViewsLag(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.reusableCode("TEN", `"type":"PERCENT","percent_off":10`, "")
	w.exclusiveCode("STAFF")
	stalled, err := views.Open(views.Config{FS: vfs.NewMem(), Dir: "views", Sources: []views.Source{stalledJournal{w.Core.Shards[0].State}}, Logger: w.Core.Log})
	w.OK(err)
	current := w.Domain.Views
	w.Domain.Views = domain.WrapViews(stalled)
	w.wantTotal(7000, "STAFF", cartOf("a", 10000))
	w.wantTotal(wire.KeyUnavailable, "TEN", cartOf("a", 10000))
	w.wantTotal(9000, "TEN", cartOf("b", 10000))
	w.Domain.Views = current
	w.OK(stalled.Close())
	w.wantTotal(notStackable, "TEN", cartOf("a", 10000))
}
