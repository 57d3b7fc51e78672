package plans

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// isWithdrawal reports whether the undo only withdraws or restores m. A new row that a newer list has replaced is
// withdrawn too, or else undoing that list would bring it back.
func (r reversal) isWithdrawal(m *catalog.Campaign) bool {
	return m.Listing != nil && (r.IsShared || r.Campaign == 0 && m.Listing.Own != nil)
}

// setWithdrawn adds the withdrawal or restoration of a row. The catalog derives its dates, and those of other lists.
func (d *draft) setWithdrawn(m *catalog.Campaign, withdrawn bool) {
	if m.Listing.Withdrawn == withdrawn {
		d.preview.Counts.Unchanged++
		return
	}

	zone := d.domain.ZoneOf(d.project, m)
	end := wire.PlanField{Field: planfile.End, Before: planfile.FormatTime(planfile.End, m.End, zone), After: "now"}
	action := wire.PlanEnded

	if withdrawn {
		d.preview.Counts.Ended++
	} else {
		end.After, action = planfile.FormatTime(planfile.End, m.OwnDates().End, zone), wire.PlanChanged
		d.preview.Counts.Changed++
	}

	update := &catalog.UpdateCampaign{Project: m.Project, Campaign: m.Ordinal, Basis: m.Version, Dated: true}

	d.changes = append(d.changes, catalog.PromotionChange{Update: update, Withdrawn: catalog.Set(withdrawn)})
	d.reversals = append(d.reversals, reversal{ID: idOf(m), Campaign: m.Ordinal, IsShared: true, Restores: withdrawn})
	d.preview.Changes = append(d.preview.Changes, wire.PlanChange{PlanPromotion: d.identify(m), Action: action, Fields: []wire.PlanField{end}})
}

// withdrawKept withdraws the rows that a list has kept, if no other has them.
func (d *draft) withdrawKept(plan *catalog.Document, others *listsInEffect) error {
	kept, err := d.view.KeptRows(plan)
	if err != nil {
		return core.AsWire(d.call, err)
	}

	for _, ordinal := range kept {
		if m := d.view.Campaign(ordinal); m.Deleted == 0 && m.Listing != nil && !others.has(m) {
			d.setWithdrawn(m, true)
		}
	}

	return nil
}

// onlyRaisesListedPrices reports whether the draft undoes a price list without lowering any price. Such an undo needs no
// approval, although it brings back earlier prices. It reports false if the caller needs none anyway.
func (d *draft) onlyRaisesListedPrices(applied catalog.View, trial catalog.PlanTrial) bool {
	rules, _ := d.vouchers.ApprovalSettings(d.call) // empty for an exempt caller
	if d.preview.Origin != wire.PlanOfUndo || !rules.Campaigns || len(d.changes) == 0 {
		return false
	}

	isOtherPromotion := func(ordinal uint32) bool { return !offerterms.IsPriceRow(trial.View.Campaign(ordinal)) }
	changesBudget := func(change catalog.PromotionChange) bool { return !change.Update.Limits.IsZero() }

	if slices.ContainsFunc(trial.Campaigns, isOtherPromotion) || slices.ContainsFunc(d.changes, changesBudget) {
		return false
	}

	changed := slices.Concat(trial.Campaigns, trial.Redated)
	comparison := d.compareLists(d.call, applied, trial.View)

	// A row for all products also covers those that the catalog lacks.
	unknown := &catalog.Document{Kind: catalog.DocumentProduct, Key: "\x00"}

	for change := range comparison.changes(append(comparison.itemsThatMayFall(changed), unknown)) {
		if change.savingAfter > change.savingBefore {
			return false
		}
	}

	isUnchecked := func(ordinal uint32) bool {
		m := trial.View.Campaign(ordinal)
		return m.Active && trial.View.IsLive(m) && !comparison.compared[ordinal]
	}

	return !comparison.isSpent() && !comparison.isUncertain && !slices.ContainsFunc(changed, isUnchecked)
}

// itemsThatMayFall returns items that include all those which both a changed row and a remaining one cover.
func (c *listComparison) itemsThatMayFall(changed []uint32) []*catalog.Document {
	isChanged := map[uint32]bool{}
	for _, ordinal := range changed {
		isChanged[ordinal] = true
	}

	isUnchanged := func(row *qualification.Contender) bool { return !isChanged[row.Campaign.Ordinal] }

	if items, isComplete := c.itemsOf(without(slices.Concat(c.before.All(), c.after.All()), isUnchanged)); isComplete {
		return items
	}

	if items, isComplete := c.itemsOf(listedRowsOf(c.after.All())); isComplete {
		return items
	}

	return c.allItems()
}
