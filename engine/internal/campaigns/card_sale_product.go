package campaigns

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// A product that refers to a gift card campaign sells its cards.

// cardOfProduct validates a product's gift_card field; nil means none.
func (svc *Service) cardOfProduct(ctx context.Context, c *core.Call, requested *wire.Opt[wire.ProductGiftCard]) (*wire.ProductGiftCard, error) {
	card, ok := requested.Get()
	if !ok {
		return nil, nil
	}
	if err := svc.domain.MayEdit(ctx, c); err != nil {
		return nil, err
	}
	bad := func(field, reason string) (*wire.ProductGiftCard, error) {
		return nil, core.Field(c, wire.KeyInvalidPayload, "gift_card."+field, reason)
	}
	m, ok := svc.core.Catalog.View().CampaignByRef(c.Caller.Project, card.Campaign)
	switch {
	case orderstate.IsJobCall(c):
		return bad("campaign", "cannot be set in an import: set it on the individual product")
	case card.Campaign == "":
		return bad("campaign", "is required: the campaign whose cards the product sells")
	case !ok:
		return nil, core.MissingRef(c, "campaign", card.Campaign, "gift_card.campaign")
	case m.Voucher.Type != wire.VoucherGift:
		return bad("campaign", "has no gift cards")
	case m.Voucher.HolderOnly:
		return bad("campaign", "has cards restricted to their owners, which cannot be sold")
	case card.MinAmount < 1:
		return bad("min_amount", "must be at least 1")
	case card.MaxAmount < card.MinAmount || card.MaxAmount > money.AmountMax:
		return bad("max_amount", "must be an amount of at least min_amount")
	}
	card.Campaign = m.ID
	if core.CallerState(&c.Caller).DryRun {
		return &card, nil
	}
	return &card, domain.WireError(c, svc.orderState.Cards.SellsCards(ctx, c.Caller.Project))
}

// ProductOfCard returns a product that sells the campaign's cards, preferring one that allows
// amount.
func (svc *Service) ProductOfCard(ctx context.Context, m *catalog.Campaign, amount int64) (id string, card *wire.ProductGiftCard, err error) {
	products, err := svc.lists.CardProducts(ctx, svc.core.Catalog.View(), m)
	if err != nil {
		return "", nil, err
	}

	for _, d := range products {
		sold := render.Product(d).GiftCard
		if sold == nil || sold.Campaign != m.ID {
			continue
		}

		id, card = d.ID, sold
		if card.MinAmount <= amount && amount <= card.MaxAmount {
			break
		}
	}

	return id, card, nil
}
