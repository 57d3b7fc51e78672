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
		return bad("campaign", "is said of one product, and not in an import")
	case card.Campaign == "":
		return bad("campaign", "is required: the campaign whose cards the product sells")
	case !ok:
		return nil, core.MissingRef(c, "campaign", card.Campaign, "gift_card.campaign")
	case m.Voucher.Type != wire.VoucherGift:
		return bad("campaign", "has no gift cards")
	case m.Voucher.HolderOnly:
		return bad("campaign", "has cards for their holders only, and a card that is sold is for whoever has it")
	case card.MinAmount < 1:
		return bad("min_amount", "must be at least 1")
	case card.MaxAmount < card.MinAmount || card.MaxAmount > coupon.AmountMax:
		return bad("max_amount", "must be an amount, and at least min_amount")
	}
	card.Campaign = m.ID
	if core.Proof(&c.Caller).Tries {
		return &card, nil
	}
	// Older nodes would discount such lines, and drop the field with the next change of the product.
	if err := e.core.VersionFor(ctx, catalog.OrdersVersion); err != nil {
		return nil, core.Replication(c, err)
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
func (r *Redemption) sellsCards() bool {
	return slices.ContainsFunc(r.lines, func(k knownLine) bool { return k.isCard() })
}

// withLinesOfCards is the order of a request that says no lines, with those that the shop has written down, if they sell gift
// cards: else a discount would be taken off the cards. nil where the request stands as it is, as one for the goods alone does.
func (r *Redemption) withLinesOfCards(o *ShopOrder) (*wire.Order, error) {
	if len(r.req.Order.Items) > 0 || o.Sale == nil || r.listed() != nil || !r.E.hasProducts(r.View, r.project.Ordinal) {
		return nil, nil
	}
	lines, err := storedItems(o.Sale)
	cards := slices.DeleteFunc(slices.Clone(lines), func(line wire.OrderItem) bool {
		g := r.E.goodsOfLine(r.View, r.project.Ordinal, &line)
		return !g.isCard()
	})
	own := *r.req.Order
	own.Items, own.Amount = lines, wire.Some(own.Amount.Or(o.Sale.Order))
	if err != nil || len(cards) == 0 || own.Amount.Value <= o.Sale.Order-saidAmount(&wire.Order{Items: cards}) {
		return nil, err
	}
	return &own, nil
}

// atPricesOfCards gives lines of gift cards that say no price the one that they had in the order: at a newer price of the
// product they would be other cards.
func (e *Offers) atPricesOfCards(p *catalog.Project, items, before []wire.OrderItem) []wire.OrderItem {
	v := e.core.Catalog.View()
	if len(before) == 0 || !e.hasProducts(v, p.Ordinal) {
		return items
	}
	items = slices.Clone(items) // the request stays as it is
	for i := range items {
		g, it := e.goodsOfLine(v, p.Ordinal, &items[i]), toItem(&items[i])
		if !g.isCard() || it.HasPrice || it.HasAmount {
			continue
		}
		for k := range before { // the line at the same place first
			had := &before[(i+k)%len(before)]
			if was := toItem(had); was.HasPrice && e.goodsOfLine(v, p.Ordinal, had).isSame(&g) {
				items[i].Price = wire.Some(was.Price)
				break
			}
		}
	}
	return items
}

func (g goods) isSame(as *goods) bool { return g.Product == as.Product && g.Sku == as.Sku }

// sparingCards is a discount as it is for the order. One that is computed from all that an order costs would sell money
// for less than it is worth: where cards are sold, each discount is one of goods.
func (r *Redemption) sparingCards(d *promo.Discount) *promo.Discount {
	if d.OfGoods || !r.sellsCards() {
		return d
	}
	ofGoods := *d
	ofGoods.OfGoods = true
	return &ofGoods
}
