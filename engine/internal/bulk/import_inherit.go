package bulk

import (
	"bytes"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Exports flatten inherited terms into each code. Imports that name the campaign restore
// inheritance, so codes follow campaign changes and use less memory.

// dropInherited clears the overrides in sp that equal the campaign's values.
func dropInherited(campaign *catalog.Campaign, sp *tables.Spec) {
	all := &campaign.Voucher
	drop := func(bit tables.SpecMask, same bool) {
		if same {
			sp.Mask &^= bit
		}
	}
	drop(tables.SpecFrom, sp.From == campaign.Start)
	drop(tables.SpecUntil, sp.Until == campaign.End)
	drop(tables.SpecLimit, sp.Limit == all.Quantity)
	drop(tables.SpecPerCustomer, sp.PerCustomer == all.PerCustomer)
	drop(tables.SpecHolderOnly, all.HolderOnly)
	drop(tables.SpecCategory, string(sp.Category) == campaign.Category)
	drop(tables.SpecDiscount, bytes.Equal(sp.Discount, all.Discount))
	currency, err := money.ParseCurrency(all.Currency)
	drop(tables.SpecGift, err == nil && sp.Mask&tables.SpecOpening == 0 && sp.Gift == all.GiftAmount && sp.Currency == currency.Numeric())
}

// withoutRule drops a rule that the campaign already has.
func withoutRule(v catalog.View, campaign *catalog.Campaign, row *wire.VoucherImport) *wire.VoucherImport {
	if campaign == nil || len(row.ValidationRules) != 1 {
		return row
	}
	rule, ok := v.ValidationRuleByID(campaign.Project, row.ValidationRules[0])
	if !ok || !slices.ContainsFunc(campaign.Rules, func(r catalog.RuleAssignment) bool { return r.Rule == rule.Ordinal }) {
		return row
	}
	own := *row
	own.ValidationRules = nil
	return &own
}

// withoutSchedule drops a schedule equal to the campaign's, saving a catalog document.
func withoutSchedule(c *core.Call, campaign *catalog.Campaign, row *wire.VoucherImport) *wire.VoucherImport {
	if campaign == nil || len(campaign.Schedule) == 0 || row.Schedule.Empty() {
		return row
	}
	if input, err := domain.CompileSchedule(c, &row.Schedule); err != nil || !bytes.Equal(input, campaign.Schedule) {
		return row
	}
	own := *row
	own.Schedule = wire.Schedule{}
	return &own
}
