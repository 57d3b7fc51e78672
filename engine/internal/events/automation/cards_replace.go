package automation

import (
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Replacement has three idempotent steps: disable the card, create an empty one, and move the
// balance atomically. The full balance is always on one of the two, and a retry resumes after any
// crash.

// successor is a card that was made to replace another.
type successor struct {
	*tables.CodeView
	createdAt int64
}

// isEmpty reports whether the card has yet to be funded.
func (s *successor) isEmpty() bool { return s.Updated == 0 && s.Issued == 0 }

// ReplaceCard blocks a gift card, moves its balance to a new card with the same terms, and returns
// that card. Repeated calls return the same card, unless funds were added since, which go to
// another new card.
func (s *Service) ReplaceCard(ctx context.Context, c core.Call, ref string, req *wire.CardReplacement) (*wire.Voucher, error) {
	if err := s.authorizeReplacement(ctx, &c); err != nil {
		return nil, err
	}
	c.Key = "" // steps are idempotent, and an old receipt would be wrong for a re-enabled card
	p := s.project(c.Caller.Project)
	p.call = c // attribute ledger entries to the caller
	lost, all, err := p.lostCard(ctx, ref)
	if err != nil {
		return nil, err
	}
	var next *successor
	if n := len(all); n > 0 && !p.domain.IsDeleted(all[n-1].CodeView) && (all[n-1].isEmpty() || lost.Balance == 0) {
		next = &all[n-1]
	}
	if next == nil && lost.Balance == 0 {
		return nil, core.Fail(&c, wire.KeyInvalidVoucher, "The card has no balance to move to a replacement")
	}
	if err := p.ensureCursors(ctx, p.ordinal, refundsCursor); err != nil {
		return nil, core.AsWire(&c, err)
	}
	if err := p.block(ctx, lost); err != nil {
		return nil, err
	}
	var pin *string
	if next == nil {
		empty, err := p.vouchers.ReplacementCardRequest(lost)
		if err != nil {
			return nil, domain.HistoryError(&c, err)
		}
		if next, pin, err = p.makeSuccessor(ctx, lost, len(all), empty); err != nil {
			return nil, err
		}
	}
	if lost.Balance > 0 {
		if err := p.vouchers.TransferBalance(ctx, &c, lost, next.CodeView, req.Reason); err != nil {
			return nil, err
		}
	}
	out, err := p.vouchers.Voucher(ctx, c, p.domain.VoucherID(next.Slot, next.Ordinal))
	if err != nil {
		return nil, err
	}
	out.PIN = pin
	return out, nil
}

// authorizeReplacement checks the preconditions before any change.
func (s *Service) authorizeReplacement(ctx context.Context, c *core.Call) error {
	if err := s.domain.MayEdit(ctx, c); err != nil {
		return err
	}
	if !c.Caller.May(staff.Balances, staff.Change) || !c.Caller.May(staff.Codes, staff.Change) {
		return core.Fail(c, wire.KeyForbidden, "Replacing a card requires permission to change both codes and balances")
	}
	return nil
}

// lostCard loads a gift card and its successors. The card is read last, so a concurrent transfer
// shows it as empty.
func (p *project) lostCard(ctx context.Context, ref string) (*tables.CodeView, []successor, error) {
	_, l, err := p.domain.FindCode(ctx, &p.call, ref)
	if err != nil {
		return nil, nil, err
	}
	if !l.View.IsGift || l.View.InPoints() {
		return nil, nil, core.Fail(&p.call, wire.KeyInvalidVoucher, "Only a gift card can be replaced")
	}
	if err := p.forwardBalance(ctx, &l.View); err != nil { // a recent refund must not cause another replacement
		return nil, nil, domain.WireError(&p.call, err)
	}
	all, err := p.successorsOf(&l.View)
	if err != nil {
		return nil, nil, domain.WireError(&p.call, err)
	}
	if _, l, err = p.domain.FindCode(ctx, &p.call, ref); err != nil {
		return nil, nil, err
	}
	return &l.View, all, nil
}

// block disables a card and releases its reservations.
func (p *project) block(ctx context.Context, card *tables.CodeView) error {
	if !card.Disabled {
		if _, err := p.vouchers.SetVoucherEnabled(ctx, p.call, p.domain.VoucherID(card.Slot, card.Ordinal), false); err != nil {
			return err
		}
	}
	return p.redemption.ReleaseCard(ctx, &p.call, card)
}

// makeSuccessor creates the replacement with the given number. pin is nil if it has none.
func (p *project) makeSuccessor(ctx context.Context, lost *tables.CodeView, number int, empty *wire.VoucherCreate) (next *successor, pin *string, err error) {
	var replacement *wire.Voucher
	err = p.applyAction(p.successorName(lost, number), nil, journal.KindCreate, func(c core.Call) (err error) {
		replacement, err = p.vouchers.CreateVoucher(ctx, c, "", empty)
		return err
	})
	if err != nil {
		return nil, nil, err
	}
	_, l, err := p.domain.FindCode(ctx, &p.call, replacement.ID)
	if err != nil {
		return nil, nil, err
	}
	return &successor{CodeView: &l.View}, replacement.PIN, nil
}

func (p *project) successorName(lost *tables.CodeView, number int) string {
	return fmt.Sprintf("successor %d of %s", number, p.domain.VoucherID(lost.Slot, lost.Ordinal))
}

// successorsOf returns a card's replacements, oldest first.
func (p *project) successorsOf(lost *tables.CodeView) (all []successor, err error) {
	for {
		d, err := p.findAction(p.successorName(lost, len(all)))
		if d == nil {
			return all, err
		}
		code, err := p.reports.CodeOfAction(&d.rec, &d.Deed)
		if err != nil {
			return nil, err
		}
		all = append(all, successor{code, d.rec.Stamp})
	}
}

// heldCard is the code that currently holds a sold card's balance.
type heldCard struct {
	*tables.CodeView
	// forfeited is the last balance of its deleted predecessors, which was not spent either.
	forfeited int64
}

// currentCode returns the code that currently holds a sold card's balance, with all earlier spending
// attributed to it, so that cancellation reaches replacements. The page and email keep the original
// code, since their finder must not learn the new one.
func (p *project) currentCode(k *card) (held heldCard, err error) {
	held.CodeView, err = p.codeOf(k)
	for err == nil && held.Found {
		var all []successor
		if all, err = p.successorsOf(held.CodeView); err != nil {
			break
		}
		i := slices.IndexFunc(all, func(s successor) bool { return s.createdAt >= k.first.rec.Stamp && s.Found && !s.isEmpty() })
		if i < 0 {
			break
		}
		if p.domain.IsDeleted(held.CodeView) {
			held.forfeited += held.Balance
		}
		all[i].Issued += held.Issued - held.Balance
		held.CodeView = all[i].CodeView
	}
	return held, err
}
