package redemption

import (
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A report without a quote has no key that ties it to its payment, and a rollback frees the key that it
// derives from the order. Payment providers repeat their notifications, so a report that marks its order
// as paid is compared with the request that last did so.

// loadPaidSale sets the receipt if the report repeats the order's paid checkout. It returns an error if
// the report repeats a paid sale that was rolled back.
func (ld *loader) loadPaidSale() error {
	sale := ld.lastPaidRequest()
	if sale == nil {
		return nil
	}

	ld.endSpeculation()

	listsAll, hasSameAmounts, err := ld.compareReportWith(sale)
	if err != nil || !listsAll {
		return domain.WireError(ld.Call, err)
	}

	isActive, err := allActive(ld.Group, sale.ID)
	if err != nil {
		return domain.HistoryError(ld.Call, err)
	}

	if !isActive && ld.receipt == nil {
		return ld.errRolledBack(sale, "The order's payment was rolled back. To sell the order again, report it without a status, and then mark it as paid")
	}

	isCheckout := journal.HasField(sale.Details, journal.TagAutomatic) && sale.Flags&journal.RecordDerived == 0
	if !isActive || !isCheckout || !hasSameAmounts {
		return nil
	}

	// A report has the gifts among its goods.
	if goods, err := ld.compareWith(sale); goods == otherGoods {
		return err
	}

	return ld.repeat(sale)
}

// lastPaidRequest returns the order's last request if both it and the report are paid, and otherwise nil.
func (ld *loader) lastPaidRequest() *journal.Record {
	order := ld.priorOrder.order

	isPaidReport := ld.req.Sold && ld.replaces == nil && orderstate.ReportsPayment(ld.req) && ld.mayPay()
	if !isPaidReport || order == nil {
		return nil
	}

	last := lastRequest(order)
	if last == nil || last.Group != ld.Group || !hasPaidStatus(&last.Rec) {
		return nil
	}

	return &last.Rec
}

func hasPaidStatus(request *journal.Record) bool {
	status := string(journal.DetailOf(request.Details, journal.TagOrderStatus))

	return status == wire.OrderPaid || status == wire.OrderFulfilled
}

// lastRequest returns the order's last request, or nil. A sale that Scrip has opened is none.
func lastRequest(order *orderstate.ShopOrder) *orderstate.RedeemedOn {
	for i := range slices.Backward(order.Redemptions) {
		if _, isOpened := order.Redemptions[i].Rec.Opened(); !isOpened {
			return &order.Redemptions[i]
		}
	}

	return nil
}

// compareReportWith reports whether the report lists all offers of a request, and whether it has only
// those, with their amounts.
func (ld *loader) compareReportWith(request *journal.Record) (listsAll, hasSameAmounts bool, err error) {
	var offers []coupon.ID
	if !request.IsEmptySelection() {
		offers = request.Members()
	}

	hasSameAmounts = len(offers) == len(ld.Codes)

	for _, id := range offers {
		var red journal.Record
		if found, err := domain.Event(ld.Group, id, &red); !found {
			return false, false, errors.Join(node.ErrHistory, err)
		}

		code := ld.codeFor(&red)
		if code == nil {
			return false, false, nil
		}

		hasSameAmounts = hasSameAmounts && code.Report.Amount == red.Applied+red.Money()
	}

	return true, hasSameAmounts, nil
}

// checkRecordedPayment rejects a paid checkout of a canceled order whose payment the shop has recorded
// with an order write. The request repeats that payment or is a second one. After a decline, the shop
// would record it again, which reopens the order.
func (r *Redemption) checkRecordedPayment() error {
	order := r.priorOrder.order

	repeatsPayment := r.cancelled && r.automatic.enabled && r.payment.isRequested
	if !repeatsPayment || order == nil || lastRequest(order) != nil {
		return nil
	}

	r.endSpeculation()

	wasPaid, err := r.Service.orderState.WasPaidSince(r.Call, order, 0)
	if err != nil || !wasPaid {
		return err
	}

	return core.Declined(r.Call, coupon.KeyConflict, "The order was paid and then canceled. Refund any further payment, or reopen the order with PUT /v1/orders/{id}")
}
