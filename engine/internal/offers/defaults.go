package offers

import (
	"cmp"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Defaults are what holds in a project where nobody says anything else. All that differs between those of Scrip and
// those of Voucherify is here; docs/compatibility.md has a row for each field.
type Defaults struct {
	// applicable is how many codes of one request count, perCategory how many of one category.
	applicable, perCategory int64
	// NoEffect is the rule for a code that takes nothing off. A project keeps it among its stacking rules.
	NoEffect string
	// unlimited: a campaign or a discount code that is made without a number of uses has no limit; else one use.
	unlimited bool
	// open: anybody may redeem a code that has a holder, unless the code or its campaign says holder_only.
	open bool
	// offersStandalone: qualifications list the discount codes that have neither a campaign nor a holder.
	offersStandalone bool
	// TheirShapes: answers have the form of Voucherify's description where releases of Scrip have promised another one.
	TheirShapes bool
}

// DefaultsOf are those of a project.
func DefaultsOf(p *catalog.Project) Defaults {
	if p.Defaults == wire.DefaultsVoucherify { // the numbers are those of StackingRules in its published description
		return Defaults{applicable: 5, perCategory: 1, NoEffect: wire.NoEffectRedeem, unlimited: true, open: true, offersStandalone: true, TheirShapes: true}
	}
	return Defaults{applicable: wire.RedeemablesMax, perCategory: wire.RedeemablesMax, NoEffect: wire.NoEffectSkip}
}

// DefaultsShown is the API's word for whose they are.
func DefaultsShown(p *catalog.Project) string { return cmp.Or(p.Defaults, wire.DefaultsScrip) }

// DefaultsKept is the catalog's word. It has none for those of Scrip, so that older nodes can read such a project.
func DefaultsKept(said string) string {
	if said == wire.DefaultsScrip {
		return ""
	}
	return said
}

// liftsLimit reports that what a request makes has no limit of uses, since the request names none. The rows of a list
// do not ask here: the report of an import promises what each of them is worth.
func (d Defaults) liftsLimit(said *wire.RedemptionLimit) bool {
	_, set := limitOf(said)
	return d.unlimited && !set
}
