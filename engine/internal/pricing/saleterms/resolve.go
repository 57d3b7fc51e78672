package saleterms

import (
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

func (c Catalog) projectAt(index uint64) (*catalog.Project, error) {
	if c.View.Index() < index {
		return nil, fmt.Errorf("the catalog is at entry %d, before entry %d", c.View.Index(), index)
	}

	return c.View.ProjectAt(c.Project, index)
}

// resolve completes an offer from the versions that it refers to.
func (c Catalog) resolve(o *Offer, currency string) error {
	project, err := c.projectAt(o.Index)
	if err != nil {
		return err
	}

	o.Zone = c.Decoded.ZoneOf(project, &catalog.Campaign{TimeZone: o.ZoneName})

	for _, ref := range o.RuleRefs {
		rules, err := compile(c.View.RuleAt(ref.Ordinal, o.Index))
		if err != nil {
			return fmt.Errorf("rule %d: %w", ref.Ordinal, err)
		}

		o.Rules = append(o.Rules, rules.Given(ref.Circumstances))
	}

	if !o.IsAlternative {
		return nil
	}

	if err := c.resolveTier(o, project, currency); err != nil {
		return fmt.Errorf("tier %d: %w", o.Tier, err)
	}

	return nil
}

func compile(definition []byte) (*discount.Rules, error) {
	var rule offerterms.RuleDefinition
	if err := json.Unmarshal(definition, &rule); err != nil {
		return nil, err
	}

	return rule.Compile()
}

// resolveTier sets the fields of an alternative. It gets no discount if it has none in the currency.
func (c Catalog) resolveTier(o *Offer, project *catalog.Project, currency string) error {
	id, body := c.View.TierAt(o.Tier, o.Index)

	var tier offerterms.TierBody
	if err := json.Unmarshal(body, &tier); err != nil {
		return err
	}

	o.TierID, o.Name = id, tier.Name

	if len(o.Gifts) > 0 {
		tier.Discount = o.Gifts
	}

	declared, _, err := discount.DecodeDiscount(tier.Discount)
	if err != nil {
		return err
	}

	for _, rules := range o.Rules {
		if scope := rules.Scope(); scope != nil && declared.Kind != discount.Unit {
			declared.Scopes = append(declared.Scopes, *scope)
		}
	}

	benefit, ok := inCurrency(&declared, project, currency)
	if !ok {
		return nil
	}

	if o.Class.Sale {
		benefit = benefit.AsSale()
	}

	once := project.Stacking.Products == wire.ProductsOnce
	o.Discount = benefit.WithUse(discount.Use{Benefit: declared.BenefitIn(o.Campaign), Once: once})

	if o.Units != 0 {
		o.Discount = o.Discount.AtMostUnits(o.Units)
	}

	return nil
}

func inCurrency(d *discount.Discount, project *catalog.Project, currency string) (*discount.Discount, bool) {
	var cart orderlines.Cart
	cart.Fill(project, &wire.Order{Currency: currency})

	if !cart.IsForeign() && d.Currency == money.NoCurrency {
		return d, true
	}

	return d.In(cart.Currency, cart.Home)
}
