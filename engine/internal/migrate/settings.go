package migrate

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

const (
	paymentEffect = "A redemption with the status PAID marks its order as paid, which issues its gift cards and earns its points. " +
		"A declined validation has the total without the declined codes."
	paymentAction = "Send PAID only after the payment, and roll the order back if its capture fails. A later PUT of that status is harmless."

	evaluationEffect = "All discounts follow the current pricing rules. An offer that can never apply, or a limit or return fee that would " +
		"be ignored, is rejected. A return re-evaluates earning rules, and shipping earns no item points."
	evaluationAction = "Review the offers that are listed with discount.evaluation. Remove that field from your requests."
)

// removedSettings are the project settings that this release ignores, with their former values. A text
// must fit an audit record, which holds 500 bytes per value.
var removedSettings = []struct {
	name, was      string
	applies        func(*oldProject) bool
	effect, action string
}{
	{
		name: "cancel_rolls_back", was: "false", applies: func(p *oldProject) bool { return !p.CancelRollsBack },
		effect: "Canceling an order refunds its gift cards, frees its codes and states the cash to refund. Earlier cancellations stay as they are.",
		action: "Stop topping up cards by hand after a cancellation, or customers are credited twice. Send keep_codes to leave codes used.",
	},
	{
		name: "defaults", was: "scrip", applies: func(p *oldProject) bool { return p.Defaults == "" },
		effect: paymentEffect, action: paymentAction,
	},
	{
		name: "defaults", was: "voucherify", applies: func(p *oldProject) bool { return p.Defaults == wire.DefaultsVoucherify },
		effect: paymentEffect + " Voucherify's limits and response shapes remain.", action: paymentAction,
	},
	{
		name: "repricing", was: "fresh", applies: func(p *oldProject) bool { return p.Repricing != wire.RepricingAsSold },
		effect: "Order changes and RECOMPUTE returns keep what was settled, and select among the offers of the sale. " +
			"That includes earlier orders, which keep to the offers that they got.",
		action: "Pay out the refund_amount of each response, instead of calculating it.",
	},
	{
		name: "price_lists", was: "lowest", applies: (*oldProject).prefersLowestPrice,
		effect: "The newest approved list that covers a product sets its price, even if an earlier one is lower. " +
			"An upload no longer edits the promotions of earlier lists.",
		action: "Review the offers that are listed with this setting. To keep a lower price, upload it again.",
	},
	{
		name: "evaluation", was: "1", applies: func(p *oldProject) bool { return p.Evaluation < 2 },
		effect: evaluationEffect + " A later request on an order follows the earlier ones, and forints are rounded to whole units.",
		action: evaluationAction,
	},
	{
		name: "evaluation", was: "2", applies: func(p *oldProject) bool { return p.Evaluation == 2 },
		effect: evaluationEffect, action: evaluationAction,
	},
	{
		name: "compatibility", was: "v1.1.0", applies: (*oldProject).followsV110,
		effect: "A gift card cannot pay twice for the same part of an order. Dates without a time in queries and rules use the " +
			"project's time zone. The audit log formats its values. Imports omit names and addresses, and the field pin sets a PIN.",
		action: "To charge a card per parcel, send the whole order each time, with the parcel's amount in gift.credits. " +
			"Add a time to dates that mean UTC. Remove the field pin unless you want a PIN.",
	},
	{
		name: "pricing_compatibility", was: "v1.5.0", applies: (*oldProject).pricesAsV150,
		effect: "With same: PRODUCT, the imported variants of a product count together. Source IDs break ties between equally " +
			"priced products. Past sales keep their prices.",
		action: "Review running discounts with same: PRODUCT. Use same: SKU to count each variant separately.",
	},
	{
		name: "import_compatibility", was: "v1.5.0", applies: (*oldProject).importsAsV150,
		effect: "Product imports trim their cells. Headers such as Nom and List price supply the name and price if no other column does.",
		action: "Check your product feed with --dry-run. Map a column to metadata if a collection filters on it.",
	},
	{
		name: "sessions_take_over", was: "false", applies: func(p *oldProject) bool { return !p.SessionsTakeOver },
		effect: "A customer's new cart takes over the reservations of their other carts, unless those are being paid.",
		action: "Send session.paying in the last validation before a payment.",
	},
	{
		name: "questions_stop_imports", was: "false", applies: func(p *oldProject) bool { return !p.QuestionsStop },
		effect: "A file with an open question that could change its codes, customers or products is rejected.",
		action: "Check each scheduled import with --dry-run, and answer its questions once with --map.",
	},
	{
		name: "stacking_rules.gift_cards", was: "REQUESTED_ORDER", applies: func(p *oldProject) bool { return p.Stacking.GiftCards != wire.CardsLast },
		effect: "Gift cards pay after all discounts, so a card that is listed first no longer lowers a percentage discount.",
		action: "Charge the total_amount of the validation, instead of computing it from the order of the codes.",
	},
}

// oldProject is a project as an earlier release stored it.
type oldProject struct {
	*catalog.Project

	view catalog.View
	now  int64
	v110 recordOfV110
	v150 recordOfV150

	olderCodes olderCodes
}

func readOldProject(v catalog.View, p *catalog.Project, now int64) (*oldProject, error) {
	old := &oldProject{Project: p, view: v, now: now}

	return old, errors.Join(readRecord(v, keyOfV110, &old.v110), readRecord(v, keyOfV150, &old.v150))
}

func (p *oldProject) followsV110() bool {
	return p.follows("v1.1.0", p.Compatibility, p.v110.LastProject)
}

func (p *oldProject) pricesAsV150() bool {
	return p.follows("v1.5.0", p.PricingCompatibility, p.v150.LastPricingProject)
}

func (p *oldProject) importsAsV150() bool {
	return p.follows("v1.5.0", p.ImportCompatibility, p.v150.LastImportProject)
}

// follows prefers the release that an administrator chose to the one that was recorded.
func (p *oldProject) follows(release, chosen string, lastRecorded uint32) bool {
	if chosen != "" {
		return chosen == release
	}

	return p.Ordinal <= lastRecorded
}

// changes lists what behaves differently once the project is upgraded.
func (p *oldProject) changes() ([]Change, error) {
	var all []Change

	for _, s := range removedSettings {
		if s.applies(p) {
			all = append(all, Change{Project: p.Name, Object: "project", ID: p.ID, Name: p.Name,
				Setting: s.name, Was: s.was, Effect: s.effect, Action: s.action})
		}
	}

	for _, added := range p.addedScopes() {
		key := p.view.Key(added.Key)

		all = append(all, Change{Project: p.Name, Object: "key", ID: key.ID, Name: key.Name, Setting: "legacy_rights", Was: "true",
			Effect: "The key receives scopes for what it could already do: " + strings.Join(added.Scopes, ", ") + ". They also allow more.",
			Action: "Replace the key with one that has only the scopes it needs."})
	}

	sources, sourcesErr := p.sourceChanges()
	offers, offersErr := p.offerChanges()
	prices, pricesErr := p.priceChanges()

	return slices.Concat(all, sources, offers, prices), errors.Join(sourcesErr, offersErr, pricesErr)
}

func (p *oldProject) sourceChanges() (all []Change, err error) {
	p.view.EachDocument(p.Ordinal, catalog.DocumentSource, func(d *catalog.Document) {
		var source struct {
			Name       string `json:"name"`
			RequireIDs bool   `json:"require_ids"`
		}

		err = errors.Join(err, json.Unmarshal(d.Body, &source))

		if !source.RequireIDs {
			all = append(all, Change{Project: p.Name, Object: "source", ID: d.ID, Name: source.Name, Setting: "require_ids", Was: "false",
				Effect: "A command without an ID becomes a dead letter, unless it is customer.put.",
				Action: "Give each command an id before you upgrade. Retrying a dead letter applies it."})
		}
	})

	return all, err
}

// command returns what must outlast the removed settings.
func (p *oldProject) command() *catalog.UpgradeProject {
	// The idempotency source order is newer than v1.1.0, and excluded parcels.
	hadParcels := p.followsV110() && p.IdempotencySource != core.SourceOrder

	return &catalog.UpgradeProject{Project: p.Ordinal, HadParcels: hadParcels, Keys: p.addedScopes()}
}

// addedScopes covers the valid keys that kept the rights of v1.1.0. A checkout key had none.
func (p *oldProject) addedScopes() (all []catalog.AddedScopes) {
	if !p.followsV110() {
		return nil
	}

	for _, k := range p.view.Keys(p.Ordinal) {
		hasOldRights := k.Ordinal <= p.v110.LastKey && k.Role != core.RoleCheckout

		if scopes := scopesOfV110(k); hasOldRights && k.Open(p.now) && len(scopes) > 0 {
			all = append(all, catalog.AddedScopes{Key: k.Ordinal, Scopes: scopes})
		}
	}

	return all
}

// scopesOfV110 returns the scopes that k lacks for what its own allowed in v1.1.0: enabling, extending and
// publishing cards, creating earning rules, and reading the metadata of orders.
func scopesOfV110(k *catalog.Key) (missing []string) {
	limits := core.LimitsOf(k)
	mayChange := func(area staff.Area) bool { return k.Role != core.RoleViewer && limits.May(area, staff.Change) }

	if slices.ContainsFunc([]staff.Area{staff.Codes, staff.Offers}, mayChange) && !mayChange(staff.Balances) {
		missing = append(missing, "balances")
	}

	if limits.May(staff.Redemptions, staff.Read) && !limits.May(staff.Customers, staff.Read) {
		missing = append(missing, "customers:read")
	}

	return missing
}
