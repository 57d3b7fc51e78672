package automation

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Activating a blank card at a register creates a paid one-line order, named after the card and the
// receipt. The usual amount limits, daily limit and cancellation therefore apply.

// activationWait bounds the wait for the leader, after which the client must retry.
const activationWait = 8 * time.Second

// ActivateCard sells a blank gift card and returns once it is funded. It is idempotent by source
// ID.
func (s *Service) ActivateCard(ctx context.Context, c core.Call, ref string, req *wire.CardActivation) (*wire.SoldCard, error) {
	if err := s.domain.MayEdit(ctx, &c); err != nil {
		return nil, err
	}
	if wire.Unnamed(req.SourceID) {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "source_id", "is required: it identifies the sale and makes retries safe")
	}
	_, l, err := s.domain.FindCode(ctx, &c, ref)
	if err != nil {
		return nil, err
	}
	p, order := s.project(c.Caller.Project), s.domain.VoucherID(l.View.Slot, l.View.Ordinal)+"/"+req.SourceID
	o, _, err := p.cardsOf(ctx, &c, order)
	if err == nil && o.ID == (coupon.ID{}) {
		err = p.sellBlank(ctx, c, order, &l.View, req.Amount)
	}
	if err != nil {
		return nil, err
	}
	k, err := p.awaitCard(ctx, &c, order)
	switch {
	case err != nil:
		return nil, err
	case k.Amount != req.Amount:
		return nil, core.Field(&c, wire.KeyIdempotencyKeyConflict, "amount", fmt.Sprintf("was %d when the card was sold under this source_id", k.Amount))
	case k.hasFailed(): // sold concurrently at another register
		if _, err := s.orders.UpdateOrder(ctx, p.call, order, &wire.OrderPut{Order: wire.Order{Status: wire.OrderCanceled}}); err != nil {
			return nil, err
		}
		return nil, core.Fail(&c, wire.KeyInvalidVoucher, k.last.Text)
	case k.Ended:
		return nil, core.Fail(&c, wire.KeyInvalidVoucher, "The sale with this source_id was cancelled")
	}
	return p.renderCard(&c, k)
}

// sellBlank creates the order with the caller's permissions.
func (p *project) sellBlank(ctx context.Context, c core.Call, order string, code *tables.CodeView, amount int64) error {
	m := p.core.Catalog.View().Campaign(code.Campaign)
	product, terms, err := p.productOfCard(ctx, &c, m, amount)
	if err != nil {
		return err
	}
	if reason := p.orderState.NotBlankReason(code, code.Campaign); reason != "" {
		return core.Fail(&c, wire.KeyInvalidVoucher, "The code "+reason)
	}
	if err := checkCardAmount(&c, code, terms, amount); err != nil {
		return err
	}
	metadata, err := json.Marshal(map[string]wire.CardWish{wire.CardWishField: {Code: string(code.Code)}})
	if err != nil {
		return core.AsWire(&c, err)
	}
	c.Key = "" // the source ID deduplicates
	_, err = p.orders.PutOrder(ctx, c, &wire.OrderPut{Order: wire.Order{SourceID: order, Status: wire.OrderPaid, Currency: orderstate.CurrencyOfCards(p.settings(), m),
		Items: []wire.OrderItem{{ProductID: product, Quantity: wire.Some[int64](1), Price: wire.Some(amount), Metadata: metadata}}}})
	return err
}

// productOfCard returns the product that sells a campaign's cards for an amount. m may be nil.
func (p *project) productOfCard(ctx context.Context, c *core.Call, m *catalog.Campaign, amount int64) (product string, terms *wire.ProductGiftCard, err error) {
	if m != nil {
		if product, terms, err = p.campaigns.ProductOfCard(ctx, m, amount); err != nil {
			return "", nil, domain.ViewError(c, err)
		}
	}

	if terms == nil {
		return "", nil, core.Fail(c, wire.KeyInvalidVoucher, "The code is not a gift card for sale: no product references its campaign")
	}

	return product, terms, nil
}

func checkCardAmount(c *core.Call, card *tables.CodeView, terms *wire.ProductGiftCard, amount int64) error {
	if amount >= terms.MinAmount && amount <= terms.MaxAmount {
		return nil
	}

	in := money.Currency(card.Currency)

	return core.Field(c, wire.KeyInvalidAmount, "amount", fmt.Sprintf("must be from %s to %s %s", in.Decimal(terms.MinAmount), in.Decimal(terms.MaxAmount), in))
}

// awaitCard waits for the leader to process an order's newest card.
func (p *project) awaitCard(ctx context.Context, c *core.Call, order string) (*card, error) {
	t := time.NewTicker(roundInterval / 4)
	defer t.Stop()
	for deadline := time.Now().Add(activationWait); time.Now().Before(deadline) && ctx.Err() == nil; <-t.C {
		_, cards, err := p.cardsOf(ctx, c, order)
		if err != nil {
			break // the order is written
		}
		if len(cards) == 0 {
			return nil, core.Field(c, wire.KeyInvalidPayload, "source_id", "refers to an order that sold no card")
		}
		if k := cards[len(cards)-1]; k.Ended || k.hasFailed() || k.sent != nil {
			return k, nil
		}
	}
	return nil, core.Fail(c, wire.KeyOutcomeUnknown, "The sale is recorded, but the card may not be loaded yet; retry the request")
}
