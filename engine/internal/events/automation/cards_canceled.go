package automation

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Cancelling the sale of a card removes only its unspent balance, and the shop is asked to refund
// no more than that. A later refund onto the card therefore stays spendable. Scrip cannot see what
// the shop really paid back, so it reports such a refund.

// RefundsCanceledCard reports whether a rollback put money on a card whose sale was canceled.
func (s *Service) RefundsCanceledCard(rollback *journal.Record) (bool, error) {
	if _, sells := s.core.Catalog.View().DocumentByRef(rollback.Project, catalog.DocumentDueState, ordersCursor); !sells {
		return false, nil
	}
	action, err := s.project(rollback.Project).canceledRefund(rollback)
	return action != nil, err
}

// reportRefund emits one event if a rollback put money on a card whose sale was cancelled.
func (p *project) reportRefund(ctx context.Context, rollback *journal.Record) error {
	action, err := p.canceledRefund(rollback)
	if action == nil || err != nil {
		return err
	}
	name := fmt.Sprintf("refund %d %d", rollback.ID.Slot, rollback.ID.Seq)
	if reported, err := p.findAction(name); reported != nil || err != nil {
		return err
	}
	return p.recordAction(ctx, name, action)
}

// canceledRefund returns the event for a rollback, or nil unless it put money on a card whose sale
// was cancelled at that time.
func (p *project) canceledRefund(rollback *journal.Record) (*journal.Deed, error) {
	amount, err := p.netRefund(rollback)
	if amount <= 0 || err != nil {
		return nil, err
	}
	code, err := p.cardAt(rollback.ID.Slot, rollback.Ordinal)
	if err != nil {
		return nil, err
	}
	sold, err := p.saleBefore(code, rollback.Seq)
	if sold == nil || err != nil {
		return nil, err
	}
	sale, item, err := p.reports.CardOfAction(sold)
	if err != nil {
		return nil, err
	}
	k := &card{SoldCard: *item, order: &orderstate.ShopOrder{Name: sale.OrderName(), Sale: sale}, number: sold.Card}
	var action *journal.Deed
	for turn := 0; ; turn++ {
		d, err := p.findAction(k.actionName(turn))
		switch {
		case err != nil:
			return nil, err
		case d == nil || ledger.MomentOf(rollback).IsBefore(&d.rec):
			return action, nil
		case d.Event == wire.EventCardEnded:
			action = k.newAction(wire.EventCanceledCardRefunded, amount, code)
		case d.Event == wire.EventCardSold:
			action = nil
		}
	}
}

// netRefund returns the money of a rollback, minus what the same order change charged again.
func (p *project) netRefund(rollback *journal.Record) (int64, error) {
	by, _ := rollback.Replaced()
	if rollback.Money() == 0 || by.Next == (coupon.ID{}) {
		return rollback.Money(), nil
	}
	var next journal.Record
	if ok, err := domain.Event(p.core.ShardOf(by.Next.Slot), by.Next, &next); !ok {
		return 0, errors.Join(node.ErrHistory, err)
	}
	return rollback.Money() - next.Money(), nil
}

// saleBefore returns the action that last sold a card, or the card it replaced, before a journal
// position. It is nil if no order sold the card. Only recent ledger entries are searched for a sale
// after the card's creation.
func (p *project) saleBefore(code *tables.CodeView, before uint64) (*journal.Deed, error) {
	if code.Campaign == 0 { // sold cards belong to a campaign
		return nil, nil
	}
	funding := &journal.Record{Seq: code.IssueSeq}
	left := domain.LedgerScanMax
	err := p.domain.EachRecordOf(code, views.ListQuery{Kind: views.Transactions, Descending: true}, func(rec *journal.Record) bool {
		cause, order := rec.Cause()
		isOfOrder := cause == journal.CauseSale && order != (coupon.ID{}) // a top-up has none
		funds := rec.Seq < before && rec.Gift > 0 && (isOfOrder || cause == journal.CauseReplacement)
		if funds {
			funding = rec
		}
		left--
		return !funds && left > 0
	})
	if err != nil {
		return nil, err
	}
	if lost, ok := funding.OtherCard(); ok {
		replaced, err := p.cardAt(lost.Slot, lost.Ordinal)
		if err != nil {
			return nil, err
		}
		return p.saleBefore(replaced, funding.Seq)
	}
	// The command that funds a sold card writes its action as the next record.
	var next journal.Record
	if ok, err := domain.Record(p.core.ShardOf(code.Slot), funding.Seq+1, &next); !ok {
		return nil, err
	}
	if action, ok := next.Deed(); ok && action.Event == wire.EventCardSold && next.Ref != (coupon.ID{}) {
		return &action, nil
	}
	return nil, nil
}
