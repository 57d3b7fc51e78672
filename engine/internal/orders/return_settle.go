package orders

import (
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/orders/settlement"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
)

// settle returns the movements for the shares of the returned goods, and limits the cash of those shares
// to what leaves the order. earlier is the sum of the sale's earlier returns.
func (r *ItemReturn) settle(shares *discount.Refund, earlier discount.Refund) (settlement.Movements, error) {
	order := settlement.Order{Cash: shares.Total(), Uses: make([]settlement.Use, len(r.Sold.Children))}
	if r.hasRecordedPayment() {
		order.Cash = r.payment.Cash()
	}

	for i := range r.Sold.Children {
		red := &r.Sold.Children[i]

		status, err := orderstate.ReadRedemption(r.Group, red)
		if err != nil {
			return settlement.Movements{}, err
		}

		booked := r.Sold.Steps[i].Taken()
		if i < len(earlier.Steps) {
			booked -= earlier.Steps[i]
		}

		held := status.Remaining()
		order.Uses[i] = settlement.Use{Payer: orderstate.PayerOf(red), Held: held, Advance: max(booked-held, 0)}
	}

	steps, err := r.sharesOfSteps(shares, earlier)
	if err != nil {
		return settlement.Movements{}, err
	}

	kept := order.Without(shares.Total(), steps)
	kept.Spent = owed.Sum(r.spent)
	movements := settlement.Settle(order, kept)

	left := movements.Released()
	for line := range shares.Lines {
		shares.Lines[line] = min(shares.Lines[line], left)
		left -= shares.Lines[line]
	}

	return movements, nil
}

// sharesOfSteps returns each redemption's share of the returned goods, which is all of it once everything
// is returned. Two requests may have deducted more than the order total, and no line carries that excess.
func (r *ItemReturn) sharesOfSteps(shares *discount.Refund, returned discount.Refund) ([]int64, error) {
	if !r.Sold.IsJoined {
		return shares.Steps, nil
	}

	returned.Add(shares)

	sold, err := r.Sold.Replay()
	if err != nil || !returned.IsAll(sold) {
		return shares.Steps, err
	}

	whole := make([]int64, len(r.Sold.Children))
	for i := range whole {
		whole[i] = render.DeductionOf(&r.Sold.Children[i])
	}

	return whole, nil
}
