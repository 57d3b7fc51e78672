package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// excludeReplacedUsage marks the retained codes and subtracts the order's usage from the loaded state.
func (ld *loader) excludeReplacedUsage() {
	counted := followsSibling(ld.replaces.Offers)

	for i := range ld.Codes {
		p := &ld.Codes[i]
		p.Held = nil
		for k := range ld.replaces.Offers {
			w := &ld.replaces.Offers[k]
			back := w.Record.Applied + w.Record.Money() - w.Remaining
			ld.excludeFromLimits(p, &w.Record, back, w.Units, counted[k])
			if w.Record.Campaign == p.Look.View.Campaign && w.Record.SharesUse() {
				p.joinHeldUse()
			}
			if v := &p.Look.View; v.Found && w.IsOf(v.Slot, v.Ordinal) {
				if ld.excludeFromCode(v, &w.Record, back); w.Imported && w.IsCard() {
					v.Balance += w.Remaining // only an order change refunds an imported payment
				}
				p.Retain(w)
			}
		}
		ld.attachAlternative(p)
	}
}

// followsSibling reports for each offer whether an earlier one has its parent and campaign.
func followsSibling(offers []pricing.HeldOffer) []bool {
	follows := make([]bool, len(offers))

	for i := range offers {
		own := &offers[i].Record
		follows[i] = own.Ref != (coupon.ID{}) && slices.ContainsFunc(offers[:i], func(before pricing.HeldOffer) bool {
			return before.Record.Ref == own.Ref && before.Record.Campaign == own.Campaign
		})
	}

	return follows
}

// attachAlternative gives a loaded tier the terms that it had at the sale, if it is an alternative.
func (ld *loader) attachAlternative(p *loadedCode) {
	rep, code := ld.replaces, &p.Look.View

	if p.Held != nil || !p.IsAutomatic() || !code.Found {
		return
	}

	for i := range rep.Alternatives {
		if rep.Alternatives[i].IsOf(code.Slot, code.Ordinal) {
			p.Retain(&rep.Alternatives[i])
		}
	}
}
