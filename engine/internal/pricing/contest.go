package pricing

import (
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
)

// Contest runs selection on an order, as if every offer were eligible and had no limits.
type Contest struct{ result *Result }

// NewContest returns false if the order has no amount. The caller must release the contest either way.
func NewContest(in *Input, ws *Workspace) (c Contest, isPriced bool) {
	r := Unpriced(in, ws)
	r.Cart.AttachProducts()

	return Contest{r}, r.Cart.Start() == coupon.OK
}

// Release invalidates c.
func (c Contest) Release() { c.result.Release() }

// Involves reports whether an offer could discount or require a line.
func (c Contest) Involves(offer *Offer, line int) bool {
	return c.result.Cart.Stack.Bid(offer.Discount).Involves(line)
}

// Select returns the best combination of promotions, which are listed oldest first.
func (c Contest) Select(promotions []*Offer) []selection.Pick {
	r := c.result
	offers := make([]selection.Offer, len(promotions))

	for i, p := range promotions {
		offers[i] = selection.Offer{
			Discount: withSharingRules(&r.Input, &Verdict{Offer: *p}, p.Discount),
			Class:    p.class(),
			Campaign: p.Campaign.Ordinal,
			Budget:   money.AmountMax,
		}
	}

	rows := contestedRows(&r.Cart, &r.memory.bids, len(promotions), func(i int) *Offer { return promotions[i] })
	for i := range rows {
		rows[i].discount, rows[i].budget = offers[rows[i].position].Discount, money.AmountMax
	}

	overrule(&r.Cart, rows)

	for _, row := range rows {
		offer := &offers[row.position]
		offer.Discount = row.restrict(offer.Discount)
	}

	for i, p := range promotions {
		if offerterms.IsRegularPrice(p.Campaign, p.Discount) {
			offers[i].Discount = ruling{overruled: r.Cart.Stack.Runs().Set()}.restrict(offers[i].Discount)
		}
	}

	return selection.Select(&r.Cart.Stack, offers, &selection.Rules{Policy: *r.Input.Stacking}, &r.memory.work).Picks
}
