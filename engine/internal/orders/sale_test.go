package orders_test

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

const twoHats = `"items":[{"source_id":"hat","price":5000,"quantity":2,"metadata":{"note":"for Bo"}}]`

// recordSale writes a paid order of 100.00.
func (w *world) recordSale(order string) {
	w.Helper()
	w.PutOrder(`{"source_id":"` + order + `","status":"PAID","customer":{"source_id":"ann"},` + twoHats + `}`)
}

// sellAndRollBack pays 90.00 for an order with the code TEN, and rolls that back.
func (w *world) sellAndRollBack(order string) {
	w.Helper()

	redemption := w.Redeem("TEN", `,"order":{"source_id":"`+order+`",`+twoHats+`}`)
	w.PutOrder(`{"source_id":"` + order + `","status":"PAID"}`)

	_, err := w.Orders.Rollback(w.Context(), w.Call, redemption.ID, new(wire.RollbackRequest))
	w.OK(err)
}

func (w *world) returnHat(order string) (*wire.Return, error) {
	return w.Orders.ReturnFromOrder(w.Context(), w.Call, order, &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: "hat"}}})
}

func (w *world) wantRefund(order string, want int64) {
	w.Helper()

	refund, err := w.returnHat(order)
	w.OK(err)

	if refund.Amount != want {
		w.Errorf("refund for %s = %d, want %d", order, refund.Amount, want)
	}
}

func newShop(t *testing.T, w *bootstraptest.World) *world {
	t.Helper()
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)

	return &world{w}
}

func TestSaleWithoutCodesSurvivesArchivingAndRestarts(t *testing.T) {
	t.Parallel()

	for name, age := range map[string]func(*world){
		"archived": func(w *world) { w.ArchiveEarly() },
		"restored": func(w *world) {
			_, err := w.Core.Shards[0].Log.Snapshot(w.Context())
			w.OK(err)
			w.Close()
			w.Open()
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newShop(t, bootstraptest.New(t, 1))
			w.recordSale("recorded")
			w.sellAndRollBack("rolled back")

			for range 2 {
				age(w)
				w.wantRefund("recorded", 5000)
				w.wantRefund("rolled back", 4500)
			}

			_, err := w.returnHat("recorded")
			w.Wants(err, wire.KeyInvalidRollbackParams)
		})
	}
}

// The orders are those of recordSale and sellAndRollBack.
func TestSalesOfFormat7WithoutCodes(t *testing.T) {
	recorded, _ := bootstraptest.Recorded(t, "format7-sales-without-codes")
	w := &world{recorded}

	w.wantRefund("recorded", 5000)

	_, err := w.returnHat("rolled back")
	w.Wants(err, wire.KeyAlreadyRolledBack)
}

func TestOpeningASaleDoesNotExtendTheRollbackWindow(t *testing.T) {
	w := newShop(t, bootstraptest.New(t, 1))

	update := &catalog.UpdateProject{Project: w.Call.Caller.Project, RollbackWindow: catalog.Set(time.Hour.Milliseconds())}
	_, err := w.Core.ChangeCatalog(t.Context(), &w.Call, core.OpUpdate, nil, update)
	w.OK(err)

	w.recordSale("o")
	w.Advance(59 * time.Minute)
	w.wantRefund("o", 5000)

	w.Advance(time.Minute)

	_, err = w.returnHat("o")
	w.Wants(err, wire.KeyInvalidRollbackParams)
}

func TestRefundIsEvaluatedAgainAfterAConcurrentOne(t *testing.T) {
	w := newShop(t, bootstraptest.New(t, 1))

	for order, other := range map[string]func(order string){
		"return":  func(order string) { w.wantRefund(order, 4500) },
		"write":   func(order string) { w.PutOrder(`{"source_id":"` + order + `","status":"FULFILLED"}`) },
		"nothing": func(string) {},
	} {
		redemption := w.Redeem("TEN", `,"order":{"source_id":"`+order+`",`+twoHats+`}`)
		w.PutOrder(`{"source_id":"` + order + `","status":"PAID"}`)

		id, _ := w.Core.Secret.ParseID(coupon.PrefixRedemption, redemption.ID)
		g := w.Core.ShardOf(id.Slot)

		header := w.Core.Header(&w.Call, journal.KindRollback, id.Slot, w.Core.Identify(&w.Call, core.OpRollback, 0), w.Core.Catalog.View().Index())
		header.Seen = g.State.LastSeq()
		rollback := shard.Rollback{Redemption: id, Project: w.Call.Caller.Project, Amount: shard.RollbackAll, Details: journal.AppendRefund(nil, []byte(order), 9000)}

		other(order)

		reply, err := w.Core.Propose(t.Context(), g, shard.AppendRollback(core.StartCommand(&header), &rollback))
		w.OK(err)

		if conflicts, want := reply.Outcome == coupon.LookAgain, order != "nothing"; conflicts != want {
			t.Errorf("outcome after %s = %v, want a conflict: %t", order, reply.Outcome, want)
		}
	}
}

func TestReturnFailsBetweenACancellationAndItsRollbacks(t *testing.T) {
	t.Parallel()

	for name, order := range map[string]struct{ sourceID, status string }{
		"paid":                     {`"source_id":"o",`, "PAID"},
		"unpaid":                   {`"source_id":"o",`, "CREATED"},
		"paid without a source ID": {"", "PAID"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newShop(t, bootstraptest.New(t, 1))

			setWindow := func(window time.Duration) {
				update := &catalog.UpdateProject{
					Project: w.Call.Caller.Project, RollbackWindow: catalog.Set(window.Milliseconds()),
				}
				_, err := w.Core.ChangeCatalog(t.Context(), &w.Call, core.OpUpdate, nil, update)
				w.OK(err)
			}

			sale := w.Redeem("TEN", `,"order":{`+order.sourceID+twoHats+`}`)
			w.PutOrder(`{"id":"` + sale.Order.ID + `","status":"` + order.status + `"}`)

			// The window holds the rollback back.
			setWindow(time.Minute)
			w.Advance(time.Hour)
			w.PutOrder(`{"id":"` + sale.Order.ID + `","status":"CANCELED"}`)
			setWindow(0)

			_, err := w.Orders.Return(w.Context(), w.Call, sale.ID, &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: "hat"}}})
			w.Wants(err, wire.KeyAlreadyRolledBack)

			w.PutOrder(`{"id":"` + sale.Order.ID + `","status":"CANCELED"}`)

			if uses := w.Voucher("TEN").Redemption.RedeemedQuantity; uses != 0 {
				t.Errorf("uses after the retry of the cancellation = %d, want 0", uses)
			}
		})
	}
}
