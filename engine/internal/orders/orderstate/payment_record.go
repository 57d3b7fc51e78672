package orderstate

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
)

// journal.TagPayment is a list of varints: the order's amount, the cash and the uncaptured amount. An
// order write continues with the slot, sequence number and amount of each redemption. Order changes and
// returns list their redemptions anyway. A redemption that is committed together with the write has
// pendingSlot, and its index in the write's journal.TagChildren.
const (
	paymentTotals = 3
	numbersPerUse = 3
	pendingSlot   = -1
)

var errPaymentRecord = fmt.Errorf("the payment of an order: %w", node.ErrHistory)

// RecordPayment adds the payment to a write that marks an order as paid.
func (svc *Service) RecordPayment(c *core.Call, o *ShopOrder, sale *shard.Sale) error {
	if isPaid := sale.Count > 0; !isPaid {
		return nil
	}

	reserved := svc.Reserved(sale.Project, o.Name)
	if len(o.Redemptions) == 0 && reserved == 0 {
		return nil // the write's own amount is all cash
	}

	p, err := svc.paymentDue(sale.Project, o)
	if err != nil {
		return domain.HistoryError(c, err)
	}
	if p == nil {
		return nil
	}

	p.reserve(reserved)
	sale.Details = p.appendWithUses(sale.Details, p.Uses)

	return nil
}

// paymentDue returns the payment with which an order becomes paid, or nil if there is none to record.
func (svc *Service) paymentDue(project uint32, o *ShopOrder) (*Payment, error) {
	h, err := svc.readPaymentHistory(project, o.nameIfWritten(), nil)
	if err != nil || h.isPaid() {
		return nil, err
	}

	if h.requests, err = o.ReadRequests(); err != nil {
		return nil, err
	}

	p, err := h.payment(nil)
	if err != nil || p.Inferred || p.Returned != nil {
		return nil, err
	}

	if !p.Settled {
		err = h.dropRolledBack(p, ledger.Moment{}, money.AmountMax)
		h.sortUses(p)
	}

	return p, err
}

// ReadRequests returns the current status of each of o.Redemptions.
func (o *ShopOrder) ReadRequests() ([]*OrderRequest, error) {
	var requests []*OrderRequest

	for i := range o.Redemptions {
		on := &o.Redemptions[i]

		stored, err := on.sale()
		if err != nil || stored == nil {
			return nil, errors.Join(node.ErrHistory, err)
		}

		request, err := ReadOrderRequest(on.Group, stored)
		if err != nil {
			return nil, err
		}
		requests = append(requests, request)
	}

	return requests, nil
}

// PaymentAfterChange returns the payment of a changed order once its difference is settled.
func PaymentAfterChange(order *discount.Result, uncaptured int64) *Payment {
	return &Payment{amount: order.InitialAmount, cash: order.TotalAmount - uncaptured, Uncaptured: uncaptured}
}

// Append adds the payment to the details of an order change or return.
func (p *Payment) Append(details []byte) []byte { return p.appendWithUses(details, nil) }

func (p *Payment) appendWithUses(details []byte, uses []render.PaidUse) []byte {
	numbers := []int64{p.amount, p.cash, p.Uncaptured}
	for _, use := range uses {
		if part, isPending := shard.PendingPart(use.ID); isPending {
			numbers = append(numbers, pendingSlot, int64(part), use.Amount)
		} else {
			numbers = append(numbers, int64(use.ID.Slot), int64(use.ID.Seq), use.Amount)
		}
	}

	var field []byte
	for _, n := range numbers {
		field = binary.AppendVarint(field, n)
	}

	return journal.AppendDetail(details, journal.TagPayment, field)
}

// DecodePayment returns the payment that a record states, or nil if it has none.
func DecodePayment(rec *journal.Record) (*Payment, error) {
	var numbers []int64

	for field := journal.DetailOf(rec.Details, journal.TagPayment); len(field) > 0; {
		n, size := binary.Varint(field)
		if size <= 0 {
			return nil, errPaymentRecord
		}
		numbers, field = append(numbers, n), field[size:]
	}

	if len(numbers) == 0 {
		return nil, nil
	}
	if len(numbers) < paymentTotals || (len(numbers)-paymentTotals)%numbersPerUse != 0 {
		return nil, errPaymentRecord
	}

	p := &Payment{amount: numbers[0], cash: numbers[1], Uncaptured: numbers[2]}
	committedWith := journal.Children(nil, rec)

	for use := range slices.Chunk(numbers[paymentTotals:], numbersPerUse) {
		id := coupon.ID{Slot: uint16(use[0]), Seq: uint64(use[1])}

		if use[0] == pendingSlot {
			if id.Seq >= uint64(len(committedWith)) {
				return nil, errPaymentRecord
			}
			id = committedWith[id.Seq]
		}

		p.Uses = append(p.Uses, render.PaidUse{ID: id, Amount: use[2]})
	}

	return p, nil
}

// payment returns the payment as of the event. It is empty if the order has had none, and nil if
// the record predates format 5.
func (s paymentEvent) payment() (*Payment, error) {
	if s.record == nil {
		return new(Payment), nil
	}

	p, err := DecodePayment(s.record)
	if p == nil {
		return nil, err
	}

	switch s.record.Kind {
	case journal.KindReturn:
		p.Uses, p.Returned = slices.Clone(s.request.ReturnBasis), s.request
	case journal.KindOrder:
		p.Uses = s.request.Uses()
	}

	return p, nil
}
