package plans

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// rowParser applies a row to a promotion. It parses only the cells that differ from the promotion's
// export, so reimporting one changes nothing.
type rowParser struct {
	*rowReader

	promotion *promotion
	exported  planfile.Cells // empty for a new promotion
	given     planfile.Cells
	cells     planfile.Cells // exported, overlaid with given

	terms terms // the result
}

func (r *rowReader) parseRow(p *promotion, given planfile.Cells) (*terms, error) {
	parser := &rowParser{rowReader: r, promotion: p, exported: planfile.Cells{}, given: given, terms: p.terms}

	return parser.parse()
}

func (r *rowParser) parse() (*terms, error) {
	p, given := r.promotion, r.given

	if !p.isNew() {
		r.exported = r.exportedCells(p)
	} else if other := given[planfile.OtherTerms]; other != "" {
		return nil, planfile.Invalid(planfile.OtherTerms, "is "+planfile.Quote(other)+", which a file cannot create: skip the row, or clear the cell to create the promotion without them")
	}

	if given[planfile.OtherTerms] != "" && r.differs(planfile.OtherTerms) {
		r.notes.otherTerms = append(r.notes.otherTerms, idOf(p.campaign))
	}

	r.cells = maps.Clone(r.exported)
	maps.Copy(r.cells, given)

	r.parseName()

	return &r.terms, cmp.Or(r.parseTier(), r.parseDates(), r.parseBudget(), r.parseFlags(), r.parseAvailability())
}

func (r *rowParser) differs(columns ...string) bool {
	return slices.ContainsFunc(columns, func(column string) bool {
		cell, isGiven := r.given[column]

		return isGiven && cell != strings.TrimSpace(r.exported[column])
	})
}

// parseName sets the display name, and the internal names unless a user has chosen them.
func (r *rowParser) parseName() {
	t, id, name := &r.terms, idOf(r.promotion.campaign), r.given[planfile.Name]

	isRenamed := name != "" && r.differs(planfile.Name)
	if !isRenamed && !r.promotion.isNew() {
		return
	}

	name = strings.Join(strings.Fields(name), " ")

	if r.promotion.isNew() || t.Name == campaignName(t.DisplayName, id) {
		t.Name = campaignName(name, id)
	}

	if t.Tier.Name == r.exported[planfile.Name] {
		t.Tier.Name = cmp.Or(name, id)
	}

	t.DisplayName = name
}

// campaignName includes the ID, because display names may repeat.
func campaignName(displayName, id string) string {
	name := displayName + " (" + id + ")"
	if displayName == "" || len(name) > catalog.RefBytesMax {
		return id
	}

	return name
}

func (r *rowParser) parseTier() error {
	setsBenefit := r.promotion.isNew() || r.differs(planfile.Type, planfile.Value, planfile.Quantity, planfile.Products, planfile.Collections)
	setsOptions := r.differs(planfile.ExcludeSaleItems, planfile.Same)

	isCustom := r.exported[planfile.Type] == planfile.Custom
	hasSeveralTiers := isCustom && r.promotion.tier == nil
	editsTier := setsOptions || r.differs(planfile.Priority)

	if isCustom && setsBenefit || hasSeveralTiers && editsTier {
		return planfile.Invalid(planfile.Type, "is custom in this promotion, so a file cannot change its discount: use the console or the API")
	}

	priority, err := r.cells.Count(planfile.Priority)
	if r.differs(planfile.Priority) {
		if err != nil {
			return err
		}

		r.terms.Tier.Hierarchy = cmp.Or(priority, r.terms.Tier.Hierarchy)
	}

	if !setsBenefit && !setsOptions {
		return nil
	}

	return r.parseDiscount()
}

func (r *rowParser) parseDiscount() (err error) {
	discount := cmp.Or(discountOf(&r.terms), new(wire.Discount))

	if r.exported[planfile.Type] != planfile.Custom {
		if err := r.parseBenefit(discount); err != nil {
			return err
		}
	}

	excludes, err := r.cells.Flag(planfile.ExcludeSaleItems)
	if err != nil {
		return err
	}

	same := strings.ToUpper(r.cells[planfile.Same])
	if same != "" && same != wire.SameSKU && same != wire.SameProduct {
		return planfile.Invalid(planfile.Same, "must be sku, product or empty")
	}

	discount.ExcludeSaleItems = wire.Opt[bool]{Value: excludes, Set: excludes}
	discount.Same = wire.Opt[string]{Value: same, Set: same != ""}

	r.terms.Tier.Discount, err = r.domain.CompileDiscount(r.call, discount, "", wire.KeyInvalidPayload)

	return err
}

func (r *rowParser) parseBenefit(discount *wire.Discount) error {
	if _, hasValue := r.given[planfile.Value]; !hasValue && r.differs(planfile.Type) {
		return planfile.Invalid(planfile.Value, "is required")
	}

	benefit, err := r.cells.Benefit(r.currency)
	if err != nil {
		return err
	}

	currentBenefit, currentTargets := planfile.BenefitOf(discount, r.currency)

	targets := currentTargets
	if r.promotion.isNew() || r.differs(planfile.Products, planfile.Collections) {
		if targets, err = r.parseTargets(r.cells, currentTargets); err != nil {
			return err
		}
	}

	if benefit != currentBenefit || !slices.Equal(targets, currentTargets) {
		benefit.WriteTo(discount, targets)
	}

	return nil
}

func (r *rowParser) parseDates() error {
	t, zone := &r.terms, r.domain.ZoneOf(r.project, r.promotion.campaign)

	parse := func(column string, into *int64) (err error) {
		if r.differs(column) {
			*into, err = r.cells.Time(column, r.dateOrder, zone)
		}

		return err
	}

	if err := cmp.Or(parse(planfile.Start, &t.Start), parse(planfile.End, &t.End)); err != nil {
		return err
	}

	_, hasStartColumn := r.given[planfile.Start]
	hadEnded, hasEnded := r.promotion.terms.hasEndedBy(r.view.Time()), t.hasEndedBy(r.view.Time())
	keepsStart := t.Start == r.promotion.terms.Start

	switch {
	case hasEnded && t.End <= t.Start && (keepsStart || hadEnded):
		// A past date also ends a promotion that is scheduled, or started today.
		t.Start = 0
	case hadEnded && !hasEnded && t.Start == 0 && !hasStartColumn:
		// Ending it may have removed a start that is still to come.
		return planfile.Invalid(planfile.Start, "is required to reopen this promotion; an empty cell starts it now")
	}

	return nil
}

func (r *rowParser) parseBudget() error {
	if !r.differs(planfile.Budget) {
		return nil
	}

	r.terms.Limits = slices.DeleteFunc(slices.Clone(r.terms.Limits), isBudget)
	if r.cells[planfile.Budget] == "" {
		return nil
	}

	budget, err := r.cells.Money(planfile.Budget, r.currency)
	if err == nil && budget == 0 {
		return planfile.Invalid(planfile.Budget, "must be more than 0, or empty for none")
	}

	r.terms.Limits = append(r.terms.Limits, budgetLimit(budget))

	return err
}

func (r *rowParser) parseFlags() (err error) {
	if r.given[planfile.Active] != "" {
		if r.terms.Active, err = r.cells.Flag(planfile.Active); err != nil {
			return err
		}
	}

	r.terms.Sale, err = r.cells.Flag(planfile.Sale)

	return err
}

func (r *rowParser) parseAvailability() (err error) {
	t := &r.terms

	if r.differs(planfile.Stores) {
		if t.Stores, err = r.parseStores(r.cells); err != nil {
			return err
		}

		t.InStore = t.InStore || len(t.Stores) > 0
	}

	if r.given[planfile.InStore] != "" {
		if t.InStore, err = r.cells.Flag(planfile.InStore); err != nil {
			return err
		}
	}

	if len(t.Stores) > 0 && !t.InStore && r.differs(planfile.Stores, planfile.InStore) {
		return planfile.Invalid(planfile.InStore, "must be yes for a promotion with stores")
	}

	return nil
}
