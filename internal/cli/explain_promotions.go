package cli

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

var lossTexts = map[string]string{
	wire.LostIneligible: "not eligible",
	wire.LostExhausted:  "too little budget is left",
	wire.LostBetterTier: "another tier of its campaign saves more",
	wire.LostOutbid:     "others save at least as much on its items",
	wire.LostExcluded:   "cannot be combined with the applied offers",
	wire.LostLimit:      "the order has reached its limit of offers",
	wire.LostNoEffect:   "would take nothing off",
}

// showPromotions prints each line's offers, then the promotions that lost. Lines are numbered from 1.
func showPromotions(t *table, e *wire.ExplainResponse) {
	t.blank()

	if e.Order == nil {
		t.row("The cart has no price while its code is declined. Omit the code to see its promotions.")
		return
	}

	names := map[string]string{}
	for _, offer := range e.Order.Offers {
		names[offer.ID] = cmp.Or(offer.Name, offer.ID)
	}

	showAppliedOffers(t, e.Order, names)

	if len(e.Promotions) == 0 {
		t.blank()
		t.row("No automatic promotion matches this cart.")
	}

	lost := slices.DeleteFunc(slices.Clone(e.Promotions), func(p wire.ExplainedPromotion) bool { return p.Applied })
	if len(lost) == 0 {
		return
	}

	t.blank()
	t.row("NOT APPLIED", "LINES", "REASON")

	for _, p := range lost {
		var lines []string
		for _, line := range p.Lines {
			lines = append(lines, strconv.Itoa(line+1))
		}

		t.row(p.Name, strings.Join(lines, ","), lossText(p, names))
	}
}

func showAppliedOffers(t *table, order *wire.OrderCalculated, names map[string]string) {
	t.row("LINE", "ITEM", "OFFER", "UNITS", "AMOUNT")

	for i := range order.Items {
		item := &order.Items[i]
		product := cmp.Or(item.SourceID, item.SKUID, item.ProductID)

		if len(item.Adjustments) == 0 {
			t.row(i+1, product, "none", "", "")
		}

		for _, a := range item.Adjustments {
			t.row(i+1, product, names[a.Offer], a.Quantity, formatMoney(a.Amount, order.Currency))
		}
	}

	for _, offer := range order.Offers {
		if offer.Level != wire.LevelItem {
			t.row(strings.ToLower(offer.Level), "", names[offer.ID], "", formatMoney(offer.Amount, order.Currency))
		}
	}
}

func lossText(p wire.ExplainedPromotion, names map[string]string) string {
	text := cmp.Or(lossTexts[p.Reason], p.Reason)
	if p.Key != "" {
		return text + " (" + p.Key + "): " + p.Details
	}

	var winners []string
	for _, id := range p.LostTo {
		winners = append(winners, names[id])
	}

	if len(winners) == 0 {
		return text
	}

	return text + ": " + strings.Join(winners, ", ")
}
