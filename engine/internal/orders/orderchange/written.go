package orderchange

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// An order write that edits a sale is recorded as a change. The shop has already charged or refunded the difference
// without asking for a price, so each discount follows its goods and added goods get none.

// ErrOutdated reports that an order has changed since a write was compared with it.
var ErrOutdated = errors.New("the order was modified concurrently")

// RecordWrite records the edit that the write with the identity id has made.
func (svc *Service) RecordWrite(ctx context.Context, c *core.Call, order coupon.ID, id core.Identity, written *orderstate.WrittenChange) (orderstate.AmountsDue, error) {
	call, ref := callOfWrite(c), svc.core.Secret.FormatID(coupon.PrefixOrder, order)
	request := &wire.OrderChange{Order: &written.Order, Reason: orderstate.WriteReason, OrderVersion: written.Revision}

	for range domain.AttemptsMax {
		ch, err := svc.Begin(ctx, call, ref, request)
		if err != nil {
			return orderstate.AmountsDue{}, err
		}

		ch.Written = &pricing.WrittenChange{OverLimit: written.OverLimit}
		if err := ch.identifyBy(id.Fingerprint); err != nil {
			return orderstate.AmountsDue{}, err
		}

		var out wire.RedeemResponse

		done, err := ch.run(ctx, &out)
		if core.IsKey(err, wire.KeyOutdatedCopy) {
			break
		}

		if done || err != nil {
			return orderstate.AmountsDue{Difference: out.DifferenceDue.Value, Refund: out.RefundAmount, Spent: out.SpentCardAmount.Value}, err
		}
	}

	return orderstate.AmountsDue{}, ErrOutdated
}

// DueOfWrite returns the amounts of the change that an earlier attempt at a write has recorded, or nil.
func (svc *Service) DueOfWrite(c *core.Call, p *catalog.Project, order *orderstate.ShopOrder, id core.Identity) (*orderstate.AmountsDue, error) {
	if c.Key == "" || len(order.Redemptions) == 0 || !order.WasChanged() {
		return nil, nil
	}

	group := order.Redemptions[0].Group

	key, err := svc.redemption.NewChangeKey(p, group, order.Name, svc.core.Identify(callOfWrite(c), opChangeOrder, id.Fingerprint))
	if err != nil {
		return nil, domain.WireError(c, err)
	}

	var receipt journal.Record
	if found, err := group.Receipt(key.Receipt(), &receipt); !found {
		return nil, domain.WireError(c, err)
	}

	due, _ := orderstate.DuesOf(&receipt)

	return &due, domain.SameRequest(c, &receipt, id.Fingerprint)
}

// callOfWrite returns the call that records a write's change. The write itself completes a queue message.
func callOfWrite(c *core.Call) *core.Call {
	call := *core.WithoutMessage(c)
	if call.Key != "" {
		call.Key = "\x00write " + call.Key // cannot collide with a key from a header
	}

	return &call
}
