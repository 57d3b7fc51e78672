package automation

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A refund as store credit is recorded first. The request then creates its card, or refundsFollower does after a
// crash. The card belongs to no campaign, so nothing can prevent that, and it does not expire.

// ExpectStoreCredit starts refundsFollower.
func (s *Service) ExpectStoreCredit(ctx context.Context, project uint32) error {
	return s.ensureCursors(ctx, project, refundsCursor)
}

// IssueStoreCredit returns the gift card of a return that pays store credit, and creates it if it does not exist.
func (s *Service) IssueStoreCredit(ctx context.Context, refund *journal.Record) (*tables.CodeView, error) {
	return s.project(refund.Project).issueStoreCredit(ctx, refund)
}

func paysStoreCredit(rec *journal.Record) bool {
	payout, err := orderstate.PayoutOf(rec)

	return payout.StoreCredit > 0 || err != nil // the handler reports the error
}

func (p *project) issueStoreCredit(ctx context.Context, refund *journal.Record) (*tables.CodeView, error) {
	name := fmt.Sprintf("store credit %d %d", refund.ID.Slot, refund.ID.Seq)

	switch issued, err := p.findAction(name); {
	case err != nil:
		return nil, err
	case issued != nil:
		return p.reports.CodeOfAction(&issued.rec, &issued.Deed)
	}

	request, err := p.storeCreditCard(refund)
	if err != nil {
		return nil, err
	}

	var card *wire.Voucher

	err = p.applyAction(name, nil, journal.KindCreate, func(c core.Call) (err error) {
		card, err = p.vouchers.CreateVoucher(ctx, c, "", request)

		return err
	})
	if err != nil {
		return nil, err
	}

	_, found, err := p.domain.FindCode(ctx, &p.call, card.ID)
	if err != nil {
		return nil, err
	}

	return &found.View, nil
}

// storeCreditCard returns the card for a refund. The order's customer finds it in their wallet.
func (p *project) storeCreditCard(refund *journal.Record) (*wire.VoucherCreate, error) {
	payout, err := orderstate.PayoutOf(refund)
	if err != nil {
		return nil, err
	}

	sale, err := orderstate.SaleOfReturn(p.core.ShardOf(refund.ID.Slot), refund)
	if err != nil || sale == nil {
		return nil, errors.Join(node.ErrHistory, err)
	}

	card := &wire.VoucherCreate{
		Type:           wire.VoucherGift,
		Gift:           &wire.Gift{Amount: wire.Some(payout.StoreCredit), Currency: sale.Head.Currency},
		Redemption:     wire.RedemptionLimit{Quantity: wire.Cleared[int64]()},
		AdditionalInfo: "Store credit for the refund " + p.core.Secret.FormatID(coupon.PrefixRollback, refund.ID),
	}

	if owner := p.orderState.ExistingCustomer(refund.Customer); owner != (coupon.ID{}) {
		card.HolderID = p.domain.CustomerID(owner)
	}

	return card, nil
}
