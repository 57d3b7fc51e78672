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

// A product that names a campaign of gift cards is such a card. sold_cards.go says which cards an order sells.

// cardOfProduct checks what a request says of that; nil is no card.
func (e *Offers) cardOfProduct(ctx context.Context, c *core.Call, said *wire.Opt[wire.ProductGiftCard]) (*wire.ProductGiftCard, error) {
	card, ok := said.Get()
	if !ok {
		return nil, nil
	}
	if err := e.MayEdit(ctx, c); err != nil {
		return nil, err
	}
	bad := func(field, why string) (*wire.ProductGiftCard, error) {
		return nil, core.Field(c, wire.KeyInvalidPayload, "gift_card."+field, why)
	}
	m, ok := e.core.Catalog.View().CampaignByRef(c.Caller.Project, card.Campaign)
	switch {
	case isOfJob(c):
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
	// Older nodes would discount such lines, and drop the field with the next change of the product.
	if err := e.core.RequireVersion(ctx, c, catalog.OrdersVersion); err != nil {
		return nil, core.Replication(c, err)
	}
	if core.Proof(&c.Caller).Tries {
		return &card, nil
	}
	return &card, OrNil(c, e.Above.SellsCards(ctx, c.Caller.Project))
}

// card is a copy of what a product says of its cards; nil for other goods.
func (g *goodsContent) card() *wire.ProductGiftCard {
	if g.GiftCard == nil {
		return nil
	}
	card := *g.GiftCard
	return &card
}

func (g *goods) isCard() bool { return g.Product != nil && g.of.GiftCard != nil }

// ProductOfCard finds a product by which a card of a campaign is sold for an amount, or else one by which it is sold at all.
func (e *Offers) ProductOfCard(m *catalog.Campaign, amount int64) (id string, card *wire.ProductGiftCard) {
	fits := func(card *wire.ProductGiftCard) bool {
		return card != nil && card.MinAmount <= amount && amount <= card.MaxAmount
	}
	e.core.Catalog.View().EachDocument(m.Project, catalog.DocumentProduct, func(d *catalog.Document) {
		if g, ok := e.goods.Of(d); ok && g.GiftCard != nil && g.GiftCard.Campaign == m.ID && !fits(card) {
			id, card = d.ID, g.card()
		}
	})
	return id, card
}

// CurrencyOfCards is that of the gift cards of a campaign.
func CurrencyOfCards(p *catalog.Project, m *catalog.Campaign) string {
	return cmp.Or(m.Voucher.Currency, p.Currency)
}

// sellsCards reports an order that has a line of gift cards.
func (ev *Evaluation) sellsCards() bool {
	return slices.ContainsFunc(ev.lines, func(k knownLine) bool { return k.isCard() })
}

// No gift card pays on an order that sells some. A refund gives it its money back at once, whatever was spent of the others.
const noCardForCards = "Gift cards cannot pay for an order that includes gift cards: sell them in a separate order"

func (ev *Evaluation) takesNoCard() bool {
	return ev.listed() == nil && (ev.sellsCards() || ev.known.sellsCards)
}

// sparingCards is a discount as it is for the order. One that is computed from all that an order costs would sell money
// for less than it is worth: where cards are sold, each discount is one of goods.
func (ev *Evaluation) sparingCards(d *promo.Discount) *promo.Discount {
	if d.OfGoods || !ev.sellsCards() {
		return d
	}
	ofGoods := *d
	ofGoods.OfGoods = true
	return &ofGoods
}
