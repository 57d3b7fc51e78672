package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Outline is Ledger for a reader of the order's amount, totals and status. Decoding lines and steps is most
// of the cost of a ledger, so it leaves them out unless the totals may depend on them.
func (o *ShopOrder) Outline() (*ledger.Ledger, error) {
	if needsLines, err := o.totalsNeedLines(); err != nil {
		return nil, err
	} else if needsLines {
		return o.Ledger()
	}

	on := &o.Redemptions[0]

	members, err := on.members()
	if err != nil {
		return nil, err
	}

	redemptions, err := o.until.readRedemptions(on.Group, members)
	if err != nil {
		return nil, err
	}

	// A return writes rollbacks too, so it is looked up after them.
	var last journal.Record

	hasReturn, err := domain.StoredReversal(on.Group, journal.KindReturn, &on.Rec, &last)
	if err != nil {
		return nil, err
	}

	if hasReturn || redemptions.HaveRollbacks() {
		return o.Ledger()
	}

	sale := ledger.Sale{Order: &discount.Order{Amount: on.Rec.Order, HasAmount: true, IsByLine: true}}
	records := ledger.Records{Requests: []ledger.Request{{Sale: sale, At: ledger.MomentOf(&on.Rec), Redemptions: redemptions}}}

	if o.Sale != nil {
		records.Write = &ledger.Write{At: ledger.MomentOf(o.Sale), Amount: o.Sale.Order, Discount: o.Sale.Discount}
	}

	return ledger.Fold(records), nil
}

// totalsNeedLines reports false for an order of one checkout without added gifts or over-limit amounts.
func (o *ShopOrder) totalsNeedLines() (bool, error) {
	if len(o.Redemptions) != 1 || o.draft != nil {
		return true, nil
	}

	on := &o.Redemptions[0]

	isCheckout := on.Rec.Kind == journal.KindOrder && !IsChange(&on.Rec) && journal.HasField(on.Rec.Details, journal.TagOrderStatus)
	if !isCheckout || isOverLimit(&on.Rec) || isOverLimit(o.Sale) {
		return true, nil
	}

	codes, err := on.codes()

	return slices.ContainsFunc(codes, mayAddUnits), err
}

func isOverLimit(rec *journal.Record) bool {
	return rec != nil && journal.HasField(rec.Details, journal.TagOverLimit)
}

func mayAddUnits(redemption journal.Record) bool {
	return discount.MayAddUnits(journal.DetailOf(redemption.Details, journal.TagStep))
}
