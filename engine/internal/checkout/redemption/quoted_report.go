package redemption

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/quotetoken"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// This file translates a quote into the report that a shop could have written by hand, so that both take
// the same path. The quote supplies only lines and amounts. The customer, the codes and their PINs come
// from the request.

// reportOfSentQuote returns the report of a request with an order and a quote.
func reportOfSentQuote(c *core.Call, p *catalog.Project, req *wire.RedeemRequest) (*wire.RedeemRequest, error) {
	if err := checkQuotedLines(c, req); err != nil {
		return nil, err
	}

	report, err := reportOfQuote(c, p, req, req.Quote)
	if err != nil {
		return nil, err
	}

	if !addShares(report.Redeemables, req.Quote.Items) {
		return nil, core.Field(c, wire.KeyInvalidPayload, "quote.items", "have discounts that do not add up to the offers; send the quote unchanged")
	}

	return report, nil
}

// reportOfToken returns the report of a token's checkout, and its quoted order.
func reportOfToken(c *core.Call, p *catalog.Project, checkout *wire.RedeemRequest, token *quotetoken.Token) (*wire.RedeemRequest, *wire.OrderCalculated, error) {
	sale, err := token.Sale(checkout.Order.Items)
	if err != nil {
		return nil, nil, core.AsWire(c, err)
	}

	report, err := reportOfQuote(c, p, checkout, sale.Order)
	if err != nil {
		return nil, nil, err
	}

	for _, entry := range report.Redeemables {
		if entry.Given == nil {
			continue
		}

		// The split of a discount that is partly on no line is left to its terms.
		if given := (wire.Given{Amount: entry.Given.Amount, Lines: sale.Shares[entry.ID]}); addsUp(&given) {
			*entry.Given = given
		}
	}

	return report, sale.Order, nil
}

// reportOfQuote returns a report without line shares.
func reportOfQuote(c *core.Call, p *catalog.Project, req *wire.RedeemRequest, quote *wire.OrderCalculated) (*wire.RedeemRequest, error) {
	order := *req.Order
	order.Items, order.Amount, order.InitialAmount = linesOf(quote), wire.Some(quote.Amount), wire.Opt[int64]{}
	order.Currency = cmp.Or(order.Currency, quote.Currency)

	for i := range order.Items {
		clearCalculated(&order.Items[i])
	}

	redeemables, err := quotedRedeemables(c, p, req, quote)
	if err != nil {
		return nil, err
	}

	report := *req
	report.Sold, report.Order, report.Redeemables = true, &order, redeemables
	report.Quote, report.ExpectedTotal = nil, wire.Opt[int64]{}

	return &report, nil
}

func linesOf(quote *wire.OrderCalculated) (lines []wire.OrderItem) {
	for i := range quote.Items {
		lines = append(lines, quote.Items[i].OrderItem)
	}

	return lines
}

// withFreeLinesMarked returns a request whose quote shows all gifts. If no line has a discount, a response
// omits the initial quantity of a line at no cost to which a gift was added.
func withFreeLinesMarked(req *wire.RedeemRequest) *wire.RedeemRequest {
	marked, quote := *req, *req.Quote
	marked.Quote, quote.Items = &quote, slices.Clone(quote.Items)

	for i := range min(len(quote.Items), len(req.Order.Items)) {
		line, ordered := &quote.Items[i], req.Order.Items[i].Quantity.Or(1)

		isFree := line.Amount.Value == 0 && len(line.Adjustments) > 0
		if isFree && !line.InitialQuantity.Set && line.Quantity.Value > ordered {
			line.InitialQuantity = wire.Some(ordered)
		}
	}

	return &marked
}

// clearCalculated turns a line of a response into one at full price, in which gifts are ordered units.
func clearCalculated(line *wire.OrderItem) {
	var none wire.Opt[int64]

	line.InitialQuantity, line.InitialAmount = none, none
	line.DiscountQuantity, line.DiscountAmount = none, none
}

// checkQuotedHeader rejects the quote of another order.
func checkQuotedHeader(c *core.Call, req *wire.RedeemRequest) error {
	differ := func(a, b string) bool { return a != "" && b != "" && a != b }

	switch {
	case differ(req.Quote.SourceID, req.Order.SourceID):
		return errOtherQuote(c, "source_id")
	case differ(req.Quote.Currency, req.Order.Currency):
		return errOtherQuote(c, "currency")
	}

	return nil
}

// checkQuotedLines rejects the quote of another cart.
func checkQuotedLines(c *core.Call, req *wire.RedeemRequest) error {
	order, lines := req.Order, linesOf(req.Quote)

	switch {
	case len(lines) == 0 && len(order.Items) > 0, compareGoods(order.Items, ledger.WithoutAdded(lines)) != sameGoods:
		return errOtherQuote(c, "items")
	case hasOtherPrices(order, lines):
		return errOtherQuote(c, "items")
	case hasOtherAmount(order, req.Quote, lines):
		return errOtherQuote(c, "amount")
	}

	return nil
}

func errOtherQuote(c *core.Call, field string) error {
	return core.Field(c, wire.KeyInvalidPayload, "quote."+field, "does not match the order; send the quote of this cart")
}

// hasOtherPrices reports whether an order prices all of its lines, and their sum is not that of a quote's lines.
func hasOtherPrices(order *wire.Order, quoted []wire.OrderItem) bool {
	mayBeFree := func(line wire.OrderItem) bool { return pricing.OnlyPriced(&line) && pricing.HasQuantities(order.Items) }

	if len(order.Items) == 0 || orderstate.LacksPrice(order.Items) || slices.ContainsFunc(order.Items, mayBeFree) {
		return false
	}

	return costWithoutGifts(order.Items) != costWithoutGifts(quoted)
}

// hasOtherAmount reports whether an order states more than its quote covers. It may state less, such as the
// balance due.
func hasOtherAmount(order *wire.Order, quote *wire.OrderCalculated, quoted []wire.OrderItem) bool {
	gifts := ledger.OrderAmount(&wire.Order{Items: quoted}) - costWithoutGifts(quoted)

	return order.Amount.Set && ledger.AmountWithoutAdded(order) > quote.Amount-gifts
}

func costWithoutGifts(lines []wire.OrderItem) int64 {
	return ledger.OrderAmount(&wire.Order{Items: ledger.WithoutAdded(lines)})
}

// checkQuotedTotals rejects a quote whose offers do not lead to the total that the customer paid.
func checkQuotedTotals(c *core.Call, req *wire.RedeemRequest) error {
	quote := req.Quote
	if req.ExpectedTotal.Or(quote.TotalAmount) != quote.TotalAmount {
		return core.Field(c, wire.KeyInvalidPayload, "expected_total", "does not match quote.total_amount")
	}

	rest := quote.Amount
	for i := 0; i < len(quote.Offers) && rest >= 0; i++ {
		rest -= quote.Offers[i].Amount
	}

	if money.CheckAmount(quote.Amount) != nil || rest < 0 || rest-earlierDeduction(quote) != quote.TotalAmount {
		return core.Field(c, wire.KeyInvalidPayload, "quote.total_amount", "is not the amount less the offers; send the quote unchanged")
	}

	return nil
}

// earlierDeduction returns what earlier requests had taken off the order of a quote.
func earlierDeduction(quote *wire.OrderCalculated) int64 {
	return max(quote.TotalDiscountAmount-quote.TotalAppliedDiscountAmount, 0)
}

// quotedRedeemables returns an entry for each offer of the quote, without line shares.
func quotedRedeemables(c *core.Call, p *catalog.Project, req *wire.RedeemRequest, quote *wire.OrderCalculated) ([]wire.Redeemable, error) {
	var (
		entries []wire.Redeemable
		listed  = map[string]bool{}
	)

	for i, offer := range quote.Offers {
		code := pricing.FoldedCode(p, offer.ID)
		named := slices.IndexFunc(req.Redeemables, func(r wire.Redeemable) bool { return pricing.FoldedCode(p, r.ID) == code })

		var requested wire.Redeemable
		if named >= 0 {
			requested = req.Redeemables[named]
		}

		var problem string

		switch {
		case listed[code]:
			problem = "is listed twice"
		case named < 0 && offer.Object == wire.ObjectVoucher:
			problem = "is a code that redeemables does not list"
		case offer.Amount > requested.Gift.Credits.Or(offer.Amount), offer.Points > cmp.Or(requested.Reward.Points.Value, offer.Points):
			problem = "takes more from the card than redeemables allows"
		}

		if problem != "" {
			return nil, core.Field(c, wire.KeyInvalidPayload, fmt.Sprintf("quote.offers[%d]", i), problem)
		}

		listed[code] = true

		if isIdleCard := offer.Level == wire.LevelPayment && offer.Amount == 0 && requested.Reward == (wire.RewardUse{}); !isIdleCard {
			entries = append(entries, quotedRedeemable(&offer, &requested))
		}
	}

	return entries, nil
}

// quotedRedeemable returns the entry for an offer. requested is zero for an automatic promotion.
func quotedRedeemable(offer *wire.AppliedOffer, requested *wire.Redeemable) wire.Redeemable {
	entry := wire.Redeemable{Object: offer.Object, ID: offer.ID, PIN: requested.PIN, Scanned: requested.Scanned}

	if offer.Level != wire.LevelPayment {
		entry.Given = &wire.Given{Amount: offer.Amount}
		return entry
	}

	entry.Reward = requested.Reward

	if offer.Amount > 0 {
		// The requested points were only a maximum.
		entry.Gift, entry.Reward.Points = wire.GiftUse{Credits: wire.Some(offer.Amount), Currency: requested.Gift.Currency}, wire.Opt[int64]{}
	}

	if offer.Points > 0 {
		entry.Reward.Points = wire.Some(offer.Points)
	}

	return entry
}
