package access

import (
	"cmp"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// The read-only properties that have the same value in every project.
const (
	compatibility        = "v1.2.0"
	productCompatibility = "v1.6.0"
)

func setConstants(out *wire.Project) {
	out.Compatibility, out.Evaluation = compatibility, wire.Evaluation3
	out.PricingCompatibility, out.ImportCompatibility = productCompatibility, productCompatibility
	out.SessionsTakeOver, out.QuestionsStopImports, out.CancelRollsBack = true, true, true
	out.Repricing, out.PriceLists = wire.RepricingAsSold, wire.PriceListsNewest
}

// checkConstants lets a request omit or repeat each of them.
func checkConstants(c *core.Call, req *wire.ProjectUpdate) error {
	for _, property := range []struct {
		field            string
		value, requested any
	}{
		{"compatibility", compatibility, cmp.Or(req.Compatibility, compatibility)},
		{"pricing_compatibility", productCompatibility, cmp.Or(req.PricingCompatibility, productCompatibility)},
		{"import_compatibility", productCompatibility, cmp.Or(req.ImportCompatibility, productCompatibility)},
		{"sessions_take_over", true, req.SessionsTakeOver.Or(true)},
		{"questions_stop_imports", true, req.QuestionsStopImports.Or(true)},
		{"stacking_rules.gift_cards", wire.CardsLast, req.StackingRules.Value.GiftCards.Or(wire.CardsLast)},
		{"cancel_rolls_back", true, req.CancelRollsBack.Or(true)},
		{"repricing", wire.RepricingAsSold, req.Repricing.Or(wire.RepricingAsSold)},
		{"price_lists", wire.PriceListsNewest, req.PriceLists.Or(wire.PriceListsNewest)},
		{"evaluation", int64(wire.Evaluation3), req.Evaluation.Or(wire.Evaluation3)},
	} {
		if property.requested != property.value {
			return removedValue(c, property.field, property.value)
		}
	}

	return nil
}

func removedValue(c *core.Call, field string, remaining any) error {
	return core.Field(c, wire.KeyNotSupported, field,
		fmt.Sprintf("is always %v. Remove it, and follow its step under Upgrading from v1.7.0 in the changelog", remaining))
}
