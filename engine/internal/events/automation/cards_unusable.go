package automation

import (
	"context"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A refund always goes to the card that paid. If that card was deleted, the amount is then credited to a
// replacement, and if it has expired, it is extended (docs/adr/0094). The request does so before it
// responds, and refundsFollower completes it after a crash.

// refundDelayMax bounds the time between the start of a refund and its commit.
const refundDelayMax = time.Hour

// ExpectRefunds starts refundsFollower before redemptions are refunded, if one of their cards will need it.
func (s *Service) ExpectRefunds(ctx context.Context, project uint32, redemptions []coupon.ID) error {
	if _, isFollowed := s.core.Catalog.View().DocumentByRef(project, catalog.DocumentDueState, refundsCursor); isFollowed {
		return nil
	}

	p := s.project(project)
	latestCommit := p.now() + refundDelayMax.Milliseconds()

	for _, id := range redemptions {
		card, err := p.cardThatPaid(id)
		if err != nil {
			return err
		}

		if card != nil && p.needsDelivery(card, latestCommit) {

			return s.ensureCursors(ctx, project, refundsCursor)
		}
	}

	return nil
}

// cardThatPaid returns the gift card of a redemption, or nil if it has none.
func (p *project) cardThatPaid(redemption coupon.ID) (*tables.CodeView, error) {
	var rec journal.Record

	found, err := domain.Event(p.core.ShardOf(redemption.Slot), redemption, &rec)
	if !found || rec.Kind != journal.KindRedeem || rec.Money() == 0 {
		return nil, err
	}

	return p.cardAt(rec.ID.Slot, rec.Ordinal)
}

// needsDelivery reports whether a card is deleted, or has expired at a time.
func (p *project) needsDelivery(card *tables.CodeView, at int64) bool {
	return card.Found && (p.domain.IsDeleted(card) || p.expiryOf(card) <= at)
}

// DeliverRefund makes the money of a rollback spendable if its card was replaced or deleted, or has expired.
func (s *Service) DeliverRefund(ctx context.Context, rollback *journal.Record) error {
	p := s.project(rollback.Project)

	card, err := p.cardAt(rollback.ID.Slot, rollback.Ordinal)
	if err != nil || !card.Disabled && !p.needsDelivery(card, rollback.Stamp) {
		return err
	}

	return p.deliverRefund(ctx, rollback)
}

// deliverRefund moves the money of a rollback to the card that the customer can use. It is idempotent.
func (p *project) deliverRefund(ctx context.Context, rollback *journal.Record) error {
	amount, err := p.netRefund(rollback)
	if err != nil {
		return err
	}

	card, err := p.cardAt(rollback.ID.Slot, rollback.Ordinal)
	if err != nil {
		return err
	}

	if amount > 0 && p.wasDeletedAt(rollback) {
		if card, err = p.creditReplacement(ctx, card, rollback, amount); err != nil {
			return err
		}
	}

	if err := p.ensureLiveReplacement(ctx, card, rollback.Customer); err != nil {
		return err
	}

	if err := p.forwardBalance(ctx, card); err != nil || amount <= 0 {
		return err
	}

	return p.extendExpired(ctx, card, rollback)
}

// wasDeletedAt reports whether a rollback's card was already deleted. A later deletion has been forced, and
// forfeits the refund with the rest of the balance.
func (p *project) wasDeletedAt(rollback *journal.Record) bool {
	if rollback.Flags&journal.RecordGone != 0 {
		return true
	}

	campaign := p.core.Catalog.View().Campaign(rollback.Campaign)
	if campaign == nil || campaign.Deleted == 0 {
		return false
	}

	// The time covers a rollback from a node that had not seen the deletion yet.
	return rollback.CatalogIndex >= campaign.Version || rollback.Stamp > campaign.Deleted
}

func refundActionName(rollback *journal.Record) string {
	return fmt.Sprintf("replacement credit %d %d", rollback.ID.Slot, rollback.ID.Seq)
}

// ReplacementOf returns the card that was credited for a refund to a deleted card, or nil.
func (s *Service) ReplacementOf(rollback *journal.Record) (*tables.CodeView, error) {
	p := s.project(rollback.Project)

	credit, err := p.findAction(refundActionName(rollback))
	if credit == nil {
		return nil, err
	}

	return p.reports.CodeOfAction(&credit.rec, &credit.Deed)
}

// creditReplacement adds a refund to the replacement of a deleted card, and returns that card.
func (p *project) creditReplacement(ctx context.Context, deleted *tables.CodeView, rollback *journal.Record, amount int64) (*tables.CodeView, error) {
	if credited, err := p.ReplacementOf(rollback); credited != nil || err != nil {
		return credited, err
	}

	card, err := p.latestReplacement(deleted)
	if err != nil {
		return nil, err
	}

	if p.domain.IsDeleted(card) {
		if card, err = p.replaceDeleted(ctx, card, rollback.Customer); err != nil {
			return nil, err
		}
	}

	reason := "refund " + p.core.Secret.FormatID(coupon.PrefixRollback, rollback.ID) + " to a deleted card"

	err = p.applyAction(refundActionName(rollback), nil, journal.KindBalance, func(c core.Call) error {
		_, err := p.vouchers.ChangeBalance(ctx, c, p.domain.VoucherID(card.Slot, card.Ordinal),
			&wire.BalanceChange{Amount: wire.Some(amount), Reason: reason})

		return err
	})
	if err != nil {
		return nil, err
	}

	return p.cardAt(card.Slot, card.Ordinal)
}

// ensureLiveReplacement gives a replaced card with a balance a new replacement, if its latest was deleted.
func (p *project) ensureLiveReplacement(ctx context.Context, card *tables.CodeView, customer coupon.ID) error {
	if card.Balance == 0 || p.domain.IsDeleted(card) {
		return nil
	}

	latest, err := p.latestReplacement(card)
	if err != nil || !p.domain.IsDeleted(latest) {
		return err
	}

	_, err = p.replaceDeleted(ctx, latest, customer)

	return err
}

// SuccessorOf returns the latest replacement of a disabled card, or nil if it has none.
func (s *Service) SuccessorOf(card *tables.CodeView) (*tables.CodeView, error) {
	latest, err := s.project(card.Project).latestReplacement(card)
	if err != nil || latest == card {
		return nil, err
	}

	return latest, nil
}

// latestReplacement follows a card's replacements up to one that is in use or has none.
func (p *project) latestReplacement(card *tables.CodeView) (*tables.CodeView, error) {
	for p.isOutOfUse(card) {
		all, err := p.successorsOf(card)
		if err != nil {
			return nil, err
		}

		if len(all) == 0 || !all[len(all)-1].Found {
			break
		}

		card = all[len(all)-1].CodeView
	}

	return card, nil
}

// replaceDeleted creates an empty card with the terms of a deleted one, which has no replacement. If it has
// no owner, it goes to the refund's customer, who then finds it in their wallet.
func (p *project) replaceDeleted(ctx context.Context, deleted *tables.CodeView, customer coupon.ID) (*tables.CodeView, error) {
	empty, err := p.vouchers.ReplacementCardRequest(deleted)
	if err != nil {
		return nil, err
	}

	empty.DrawPIN = false // nobody would receive it

	hasCustomer := customer != coupon.ID{} && p.domain.FindCustomer(p.settings(), p.domain.CustomerID(customer), new(tables.CustomerView))
	if empty.HolderID == "" && hasCustomer {
		empty.HolderID = p.domain.CustomerID(customer)
	}

	next, _, err := p.makeSuccessor(ctx, deleted, 0, empty)
	if err != nil {
		return nil, err
	}

	return next.CodeView, nil
}

// extendExpired extends the card that holds a refund, if it had expired when the refund was made.
func (p *project) extendExpired(ctx context.Context, refunded *tables.CodeView, rollback *journal.Record) error {
	card, err := p.latestReplacement(refunded)
	if err != nil || p.domain.IsDeleted(card) || p.expiryOf(card) > rollback.Stamp {
		return err
	}

	_, err = p.vouchers.UpdateVoucher(ctx, p.call, p.domain.VoucherID(card.Slot, card.Ordinal),
		&wire.VoucherUpdate{ExpirationDate: wire.Some(wire.Time(orderstate.ExtendedUntil(rollback)))})

	return err
}
