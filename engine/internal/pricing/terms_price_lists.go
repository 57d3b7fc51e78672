package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// A return or change does not see the price list that overruled a row at the sale: it may have been blank, or have
// been rolled back. The terms therefore record the lines that remain open to such a row.

// mayBeAlternative is false for a row of a price list that can never apply to the goods of this sale.
func (t termsRecorder) mayBeAlternative(p *Verdict) bool {
	if offerterms.IsRegularPrice(p.Campaign, p.Discount) {
		return false
	}

	if p.Selection == nil || len(p.Selection.overruled) == 0 {
		return true
	}

	hasOpenUnits := !p.Selection.isOverruled || len(p.Selection.inSets) > 0

	return hasOpenUnits && t.withConfinedRows
}

// mayReturn reports whether a promotion that leaves a changed order becomes an alternative. That has no units of its
// own, so the terms must state where it may apply.
func (t termsRecorder) mayReturn(p *Verdict) bool {
	use := p.Held.Discount.Use()

	return !use.Late && (!use.Confined || t.in.Change.Terms.IsConfined(p.sold().Tier))
}

// recordConfinedRows adds the open lines of each recorded offer that is or was overruled.
func (t termsRecorder) recordConfinedRows(r *saleterms.Record) {
	change := t.in.Change

	if change == nil && !t.result.hasContestedRows {
		return
	}

	for i := range r.Offers {
		tier := r.Offers[i].Tier

		var overruled units.Set

		wasConfined := change != nil && change.Terms.IsConfined(tier)

		if p := t.selectedTier(tier); p != nil {
			overruled = p.Selection.overruled
			wasConfined = wasConfined || p.Held != nil && change.isConfined(p)
		}

		if wasConfined || len(overruled) > 0 {
			r.ConfinedRows = append(r.ConfinedRows, t.confinedRow(tier, wasConfined, overruled))
		}
	}
}

// selectedTier returns nil unless a tier took part in selection.
func (t termsRecorder) selectedTier(tier uint32) *Verdict {
	for i := range t.result.Verdicts {
		if p := &t.result.Verdicts[i]; p.Selection != nil && p.tierOrdinal() == tier {
			return p
		}
	}

	return nil
}

func (t termsRecorder) confinedRow(tier uint32, wasConfined bool, overruled units.Set) saleterms.ConfinedRow {
	items := t.cart.Order.Items
	open := slices.Repeat([]discount.Answer{discount.Yes}, len(items))

	for line := range items {
		hasOldUnits := wasConfined && t.cart.cartChange().added[line] < items[line].Quantity
		if hasOldUnits && !t.cart.wasOpenTo(tier, line) {
			open[line] = discount.No
		}
	}

	for _, span := range overruled {
		open[span.Line] = discount.No
	}

	return saleterms.ConfinedRow{Tier: tier, Open: open}
}
