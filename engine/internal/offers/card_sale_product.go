package offers

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// A product that refers to a gift card campaign sells its cards.

// cardOfProduct validates a product's gift_card field; nil means none.
func (svc *Offers) cardOfProduct(ctx context.Context, c *core.Call, requested *wire.Opt[wire.ProductGiftCard]) (*wire.ProductGiftCard, error) {
	card, ok := requested.Get()
	if !ok {
		return nil, nil
	}
	if err := svc.MayEdit(ctx, c); err != nil {
		return nil, err
	}
	bad := func(field, reason string) (*wire.ProductGiftCard, error) {
		return nil, core.Field(c, wire.KeyInvalidPayload, "gift_card."+field, reason)
	}
	m, ok := svc.core.Catalog.View().CampaignByRef(c.Caller.Project, card.Campaign)
	switch {
	case isJobCall(c):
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
	case card.MaxAmount < card.MinAmount || card.MaxAmount > coupon.AmountMax:
		return bad("max_amount", "must be an amount of at least min_amount")
	}
	card.Campaign = m.ID
	// Older nodes would discount such lines and drop the field on the next update.
	if err := svc.core.RequireVersion(ctx, c, catalog.OrdersVersion); err != nil {
		return nil, core.Replication(c, err)
	}
	if core.CallerState(&c.Caller).DryRun {
		return &card, nil
	}
	return &card, WireError(c, svc.Above.SellsCards(ctx, c.Caller.Project))
}

// card returns a copy of the gift card settings, or nil.
func (g *productContent) card() *wire.ProductGiftCard {
	if g.GiftCard == nil {
		return nil
	}
	card := *g.GiftCard
	return &card
}

func (g *catalogItem) isCard() bool { return g.Product != nil && g.product.GiftCard != nil }

// ProductOfCard returns a product that sells the campaign's cards, preferring one that allows
// amount.
func (svc *Offers) ProductOfCard(m *catalog.Campaign, amount int64) (id string, card *wire.ProductGiftCard) {
	fits := func(card *wire.ProductGiftCard) bool {
		return card != nil && card.MinAmount <= amount && amount <= card.MaxAmount
	}
	svc.core.Catalog.View().EachDocument(m.Project, catalog.DocumentProduct, func(d *catalog.Document) {
		if g, ok := svc.products.Of(d); ok && g.GiftCard != nil && g.GiftCard.Campaign == m.ID && !fits(card) {
			id, card = d.ID, g.card()
		}
	})
	return id, card
}

// CurrencyOfCards returns the currency of a campaign's gift cards.
func CurrencyOfCards(p *catalog.Project, m *catalog.Campaign) string {
	return cmp.Or(m.Voucher.Currency, p.Currency)
}

func (ev *Evaluation) sellsCards() bool {
	return slices.ContainsFunc(ev.lines, func(k resolvedLine) bool { return k.isCard() })
}

// A gift card cannot pay for gift cards, because its refund would be immediate even if the new
// cards were already spent.
const noCardForCards = "Gift cards cannot pay for an order that includes gift cards: sell them in a separate order"

func (ev *Evaluation) forbidsCardPayment() bool {
	return ev.reconciled() == nil && (ev.sellsCards() || ev.priorOrder.sellsCards)
}

// excludingGiftCards restricts a discount to merchandise if the order sells gift cards, so that they are
// never sold below face value.
func (ev *Evaluation) excludingGiftCards(d *promo.Discount) *promo.Discount {
	if d.OfGoods || !ev.sellsCards() {
		return d
	}
	ofGoods := *d
	ofGoods.OfGoods = true
	return &ofGoods
}
