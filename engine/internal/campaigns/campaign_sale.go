package campaigns

import (
	"cmp"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// A sale gives a unit the same price in every cart. Each write that could break this checks its result.

// checkSale rejects a campaign that is marked as a sale, but could not be one with the tier. Neither need be
// stored, and tier may be nil. rule is the ID of the tier's own validation rule, or "". It writes nothing.
func (svc *Service) checkSale(c *core.Call, campaign *catalog.Campaign, tier *offerterms.TierBody, rule string) error {
	if campaign == nil || !campaign.Sale {
		return nil
	}

	if !campaign.Automatic {
		return core.Field(c, wire.KeyInvalidCampaignParams, "sale", "is only allowed in an automatic promotion")
	}

	v := svc.core.Catalog.View()

	for _, assigned := range campaign.Rules {
		if err := svc.checkSaleRule(c, campaign, v.ValidationRule(assigned.Rule)); err != nil {
			return err
		}
	}

	if err := svc.checkSaleRule(c, campaign, ruleByID(v, campaign.Project, rule)); err != nil || tier == nil {
		return err
	}

	return checkSaleDiscount(c, campaign, tier.Discount)
}

func checkSaleDiscount(c *core.Call, campaign *catalog.Campaign, encoded []byte) error {
	if !campaign.Sale {
		return nil
	}

	d, _, err := discount.DecodeDiscount(encoded)
	if err != nil {
		return core.AsWire(c, err)
	}

	if !d.IsPerUnit() {
		return core.Field(c, wire.KeyInvalidPayload, "action.discount",
			"A sale must price each unit separately: use a percentage, an amount per unit or a fixed unit price, without buy, bundle or caps")
	}

	return nil
}

// checkSaleRule rejects a rule that the campaign or its tiers cannot have. Both may be nil.
func (svc *Service) checkSaleRule(c *core.Call, campaign *catalog.Campaign, rule *catalog.ValidationRule) error {
	if campaign == nil || !campaign.Sale {
		return nil
	}

	if compiled, ok := svc.redemption.Rules.Of(rule); ok && !compiled.AllowsSale() {
		return errSaleRule(c, "validation_rules", campaign)
	}

	return nil
}

func errSaleRule(c *core.Call, field string, campaign *catalog.Campaign) error {
	return core.Field(c, wire.KeyInvalidValidationRules, field,
		fmt.Sprintf("The campaign %s is a sale, so its rules cannot depend on the contents or totals of the cart", campaign.Name))
}

// checkNewSale checks a new campaign with its initial tiers.
func (svc *Service) checkNewSale(c *core.Call, command *catalog.CreateCampaign, req *wire.CampaignCreate) error {
	if !command.Sale {
		return nil
	}

	planned, err := svc.plannedOffer(c, svc.core.Catalog.View(), command, req)
	if err != nil {
		return err
	}

	return svc.checkSaleOffer(c, planned)
}

// checkUpdatedSale checks an update of a campaign's flags or rules. Other updates pass, so that a sale can
// always be ended.
func (svc *Service) checkUpdatedSale(c *core.Call, campaign *catalog.Campaign, command *catalog.UpdateCampaign) error {
	if command.Sale.IsZero() && command.Automatic.IsZero() && command.Rules.IsZero() {
		return nil
	}

	updated := AfterUpdate(campaign, command)
	if !updated.Sale {
		return nil
	}

	return svc.checkSaleOffer(c, svc.offerOf(svc.core.Catalog.View(), updated))
}

func (svc *Service) checkSaleOffer(c *core.Call, o *offer) error {
	if err := svc.checkSale(c, o.campaign, nil, ""); err != nil {
		return err
	}

	for i, tier := range o.tiers {
		if err := cmp.Or(checkSaleDiscount(c, o.campaign, tier.body.Discount), svc.checkSaleRule(c, o.campaign, tier.rule)); err != nil {
			return FieldWithin(err, fmt.Sprintf("promotion.tiers[%d].", i))
		}
	}

	return nil
}

// checkSalesOfRule rejects a new definition of a rule that a sale has. Ended sales count, because they can
// be extended.
func (svc *Service) checkSalesOfRule(c *core.Call, rule *catalog.ValidationRule, definition *offerterms.RuleDefinition) error {
	edited, err := definition.Compile()
	if err != nil {
		return core.AsWire(c, err)
	}

	current, isReadable := svc.redemption.Rules.Of(rule)
	if edited.AllowsSale() || isReadable && !current.AllowsSale() {
		return nil
	}

	v := svc.core.Catalog.View()

	var campaigns []uint32

	v.EachAssignment(rule.Ordinal, func(a *catalog.RuleAssignment) { campaigns = append(campaigns, a.Campaign) })

	for terms := range v.TermsOfRule(rule.Ordinal) {
		campaigns = append(campaigns, terms.Campaign)
	}

	for _, ordinal := range campaigns {
		if campaign := v.Campaign(ordinal); campaign != nil && campaign.Sale && campaign.Deleted == 0 {
			return errSaleRule(c, "rules", campaign)
		}
	}

	return nil
}
