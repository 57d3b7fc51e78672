package views

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Returned goods and refunds do not count toward a customer's spend. Each order with any has a row with the amount
// that was taken off, so that it can be restored when the order is restated or stops counting as a whole.

// Refunded is what a return or an order change has refunded.
type Refunded struct {
	// Value is the part of the order's amount that no longer counts, including earlier returns. It is 0 for a foreign
	// currency.
	Value int64

	Goodwill, Fee, StoreCredit int64 // of this return alone
}

// spendBack is what an order's returns have taken off a customer's sums.
type spendBack struct {
	customer coupon.ID
	amount   int64
}

func (s *spendBack) appendTo(dst []byte) []byte {
	if s.amount == 0 {
		return dst
	}

	return binary.AppendVarint(binary.AppendUvarint(binary.AppendUvarint(dst, uint64(s.customer.Slot)), s.customer.Seq), s.amount)
}

func (s *spendBack) decode(b []byte) error {
	in := binread.New(b)
	*s = spendBack{customer: coupon.ID{Slot: uint16(in.Uvarint()), Seq: in.Uvarint()}, amount: in.Varint()}

	return finishDecode(&in)
}

// refunded projects the amounts of a return, or of an order change.
func (p *projector) refunded(rec *journal.Record) error {
	isChange := rec.Kind == journal.KindOrder && journal.HasField(rec.Details, journal.TagDue)
	if p.items == nil || rec.Kind != journal.KindReturn && !isChange {
		return nil
	}

	refunded, err := p.items.Refunded(rec)
	if err != nil {
		return fmt.Errorf("%w: the refunded sale: %w", errJournalRead, err)
	}

	request := rec
	if !isChange {
		request = new(journal.Record)
		if !p.src.Event(rec.Ref, request) {
			return unreadable("the returned sale")
		}
	}

	customer, err := p.countedCustomer(request)
	if err != nil {
		return err
	}

	return errors.Join(p.addPayoutTakings(rec, request, refunded), p.setSpendBack(request, spendBack{customer, refunded.Value}))
}

// countedCustomer returns the customer in whose sums a request's order counts, or zero.
func (p *projector) countedCustomer(request *journal.Record) (coupon.ID, error) {
	order := p.orders.scope(request.Project, request.OrderName())

	writes, err := p.lengthOf(order, classSales)
	if writes == 0 || err != nil {
		return request.Customer, err
	}

	var sale journal.Record
	if err := p.newestSale(order, &sale); err != nil {
		return coupon.ID{}, err
	}

	switch counted := sale.Counted(); {
	case !counted.Settled:
		return request.Customer, nil
	case counted.Orders > 0:
		return counted.Customer, nil
	}

	return coupon.ID{}, nil
}

// setSpendBack replaces the row of a record's order.
func (p *projector) setSpendBack(rec *journal.Record, now spendBack) error {
	return p.editSpendBack(rec, func(spendBack) spendBack { return now })
}

// moveSpendBack follows a write that makes an order count for another customer.
func (p *projector) moveSpendBack(sale *journal.Record) error {
	return p.editSpendBack(sale, func(before spendBack) spendBack { return spendBack{sale.Customer, before.amount} })
}

func (p *projector) editSpendBack(rec *journal.Record, edit func(spendBack) spendBack) error {
	p.key = appendSpendBack(p.key[:0], p.shard, p.orders.scope(rec.Project, rec.OrderName()))

	row, err := p.spendsBack.edit(p.db, p.key)
	if err != nil {
		return err
	}

	before := *row
	*row = edit(before)

	for _, change := range [...]spendBack{{before.customer, -before.amount}, *row} {
		if change.amount == 0 || change.customer == (coupon.ID{}) {
			continue
		}

		if err := p.count(customerScope(rec.Project, change.customer), func(c *Counts) { c.OrderBack += change.amount }); err != nil {
			return err
		}
	}

	return nil
}

// restoreSpendBack undoes the effect of an order's returns on the sums of a customer with some IDs.
func (sn *snapshot) restoreSpendBack(c *Counts, order scope, ids []coupon.ID) error {
	for i := 0; i < len(sn.v.followers) && c.OrderBack > 0; i++ {
		var row spendBack
		if err := sn.value(appendSpendBack(nil, i, order), &row); err != nil {
			return err
		}

		if slices.Contains(ids, row.customer) {
			c.OrderBack -= row.amount
		}
	}

	return nil
}
