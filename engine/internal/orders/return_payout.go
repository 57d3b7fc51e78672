package orders

import (
	"cmp"
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/settlement"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A return's cash can differ from that of its goods: by a refund without a return (goodwill), a fee, or store
// credit (docs/adr/0103).

func hasPayout(req *wire.ReturnRequest) bool { return req.Amount.Set || req.Fee > 0 || req.StoreCredit }

// payOut settles what the customer gets for some returned goods, or as goodwill, and returns the cash.
func (r *ItemReturn) payOut(sale *discount.Sale, goods *discount.Refund) (int64, error) {
	if hasPayout(r.Req) && !r.Sold.HasOrder {
		return 0, core.Field(r.Call, wire.KeyInvalidRollbackParams, "", "The redemption has no order, and so no cash to refund")
	}

	if err := r.addGoodwill(sale); err != nil {
		return 0, err
	}

	due := lessWithheld(*goods, r.withheld)
	order := settlement.Order{Cash: due.Total() + owed.Sum(r.payout.Goodwill)}

	moved := settlement.Settle(order, settlement.Kept{Fee: r.Req.Fee, AsStoreCredit: r.Req.StoreCredit})
	if moved.Fee < r.Req.Fee {
		return 0, core.Field(r.Call, wire.KeyInvalidRollbackParams, "fee", fmt.Sprintf("must not exceed %d, the cash refund for these items", moved.Fee))
	}

	if returnsCards := len(r.spent) > 0; returnsCards && r.Req.StoreCredit {
		return 0, core.Field(r.Call, wire.KeyInvalidRollbackParams, "store_credit", "is not allowed for returned gift cards: return those separately")
	}

	r.payout.Fee, r.payout.StoreCredit = moved.Fee, moved.StoreCredit

	return moved.Cash, nil
}

// appendRefund records the cash that the customer gets, and what else became of the refund.
func (r *ItemReturn) appendRefund(details []byte, cash int64) []byte {
	if !r.Sold.HasOrder {
		return details
	}

	if hasPayout(r.Req) || r.Service.core.Features().Has(feature.Payouts) {
		details = r.payout.Append(details)
	}

	return journal.AppendRefund(details, r.Sold.Parent.OrderName(), cash)
}

// preparePayout must precede the commit of a return. Call the returned function if that certainly fails.
func (r *ItemReturn) preparePayout(ctx context.Context) (undoAllowance func(), err error) {
	if !hasPayout(r.Req) {
		return func() {}, nil
	}

	if err := r.Service.core.Require(ctx, feature.Payouts); err != nil {
		return nil, core.Replication(r.Call, err)
	}

	if r.payout.StoreCredit > 0 {
		if err := r.Service.orderState.Cards.ExpectStoreCredit(ctx, r.Call.Caller.Project); err != nil {
			return nil, domain.WireError(r.Call, err)
		}
	}

	return r.chargeAllowance(ctx)
}

// chargeAllowance counts a team member's goodwill and store credit toward their daily allowance, and a key's store
// credit toward its daily sales of gift cards.
func (r *ItemReturn) chargeAllowance(ctx context.Context) (undo func(), err error) {
	svc, c := r.Service, r.Call
	project := domain.ProjectOf(c, svc.core.Catalog.View())
	granted := max(owed.Sum(r.payout.Goodwill), r.payout.StoreCredit)

	switch isKey := c.Caller.Staff == 0; {
	case granted == 0, isKey && r.payout.StoreCredit == 0, !isKey && r.Req.Dry:
		return func() {}, nil
	case isKey:
		return func() {}, svc.orderState.ChargeStoreCredit(ctx, c, project, r.id.Key.Lo, granted, r.Req.Dry)
	}

	currency, err := money.ParseCurrency(cmp.Or(r.Sold.Head.Currency, project.Currency))
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	return svc.domain.Hooks.Team.GiveGoodwill(ctx, c, &tables.CodeView{Currency: currency.Numeric()}, granted, r.Req.Reason, r.id)
}

// mayPayOut rejects goodwill and store credit from a team member whose role grants neither.
func mayPayOut(c *core.Call, req *wire.ReturnRequest) error {
	role := c.Caller.Staff
	if role == 0 || !req.Amount.Set && !req.StoreCredit || role.May(staff.Goodwill, staff.Change) {
		return nil
	}

	return core.Fail(c, wire.KeyForbidden, role.Named()+" cannot refund without a return, or as store credit")
}

// issueStoreCredit adds the card of a stored return to its response.
func (r *ItemReturn) issueStoreCredit(ctx context.Context, rec *journal.Record, out *wire.Return) error {
	if out.StoreCredit == nil {
		return nil
	}

	card, err := r.Service.orderState.Cards.IssueStoreCredit(ctx, rec)
	if err != nil {
		return core.Fail(r.Call, wire.KeyOutcomeUnknown, "The refund was recorded, but its gift card may not exist yet; retry with the same key: "+err.Error())
	}

	out.StoreCredit.VoucherID, out.StoreCredit.Code = r.Service.domain.VoucherID(card.Slot, card.Ordinal), string(card.Code)

	return nil
}
