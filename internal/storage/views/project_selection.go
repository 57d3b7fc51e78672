package views

import (
	"errors"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// An empty selection (journal.Record.IsEmptySelection) is listed as an order and counts as one for its
// customer. It redeemed nothing, so the sums of projects, campaigns and stores omit it.

func (p *projector) scopesOfSelection(scopes []scope, rec *journal.Record) []scope {
	scopes = append(scopes, projectScope(rec.Project), p.orders.scope(rec.Project, rec.OrderName()))
	if rec.Customer != (coupon.ID{}) {
		scopes = append(scopes, customerScope(rec.Project, rec.Customer))
	}

	return scopes
}

// emptySelection projects a parent record. One with children is projected through them.
func (p *projector) emptySelection(rec *journal.Record) error {
	if !rec.IsEmptySelection() {
		return nil
	}

	if err := p.beginRequest(rec); err != nil {
		return err
	}

	p.scopes = p.scopesOfSelection(p.scopes[:0], rec)
	for _, s := range p.scopes {
		if _, err := p.append(s, classEmpty, entryOf(rec)); err != nil {
			return err
		}
	}

	settled, buyer, err := p.isSettled(rec)
	if err == nil && settled && buyer != rec.Customer {
		_, err = p.append(customerScope(rec.Project, rec.Customer), classElsewhere, entryOf(rec))
	}
	if err != nil {
		return err
	}

	return p.countSelection(rec, func(c *Counts) {
		c.Orders++
		c.Foreign += foreign(rec)
		c.Order += rec.SummedOrder()
	})
}

// endOfEmptySelection projects the rollback of a parent record.
func (p *projector) endOfEmptySelection(rec *journal.Record) error {
	if !rec.EndsEmptySelection() {
		return nil
	}

	var selection journal.Record
	if !p.src.Event(rec.Ref, &selection) {
		return unreadable("the rolled back selection")
	}

	p.scopes = p.scopesOfSelection(p.scopes[:0], &selection)
	for _, s := range p.scopes {
		if _, err := p.markSeq(s, classEmpty, selection.Seq, 0); err != nil {
			return err
		}
	}

	settled, _, err := p.isSettled(&selection)
	if err == nil && !settled {
		err = p.setSpendBack(&selection, spendBack{})
	}

	if err := errors.Join(err, p.endRequest(&selection)); err != nil {
		return err
	}

	return p.countSelection(&selection, func(c *Counts) {
		c.OrdersBack++
		c.ForeignBack += foreign(&selection)
		c.OrderBack += selection.SummedOrder()
		c.excludeReplaced(rec, &selection, true)
	})
}

// countSelection updates the customer's sums, unless the order counts by its sale record.
func (p *projector) countSelection(selection *journal.Record, update func(*Counts)) error {
	if selection.Customer == (coupon.ID{}) || !hasOrder(selection) {
		return nil
	}

	if settled, _, err := p.isSettled(selection); settled || err != nil {
		return err
	}

	return p.count(customerScope(selection.Project, selection.Customer), update)
}
