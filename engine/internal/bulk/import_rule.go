package bulk

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// checkRow validates a row without side effects. It returns comparable terms even on error.
func (b *Bulk) checkRow(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, row *wire.VoucherImport) (codeTerms, error) {
	spec, err := b.vouchers.CompileSpec(c, p, campaign, row)
	terms := termsOfRow(c, row, &spec)
	if row.Campaign != "" && campaign != nil {
		terms.campaign = campaign.Name // the row may use the ID
	}
	if err == nil {
		_, err = vouchers.EarlierUses(c, campaign, row, &spec)
	}
	if row.HasHolder() {
		customer, unknown := b.vouchers.FindOwner(c, p, row.HolderID, row.Holder)
		if err, terms.holder.id = cmp.Or(err, unknown), customer.ID; customer.ID == (coupon.ID{}) {
			terms.holder.name = customer.Source
		}
	}
	if err != nil {
		return terms, err
	}
	return terms, b.checkRowRule(c, row)
}

// checkRowRule validates the row's rule reference. Rule IDs are local to a server.
func (b *Bulk) checkRowRule(c *core.Call, row *wire.VoucherImport) error {
	if len(row.ValidationRules) > 0 && !row.Conditions.Empty() {
		return core.Field(c, wire.KeyInvalidVoucher, "validation_rules", "cannot be combined with conditions in other columns: move them into the rule")
	}
	err := b.vouchers.CheckOwnTerms(c, row)
	if core.IsKey(err, wire.KeyNotFound) || core.IsKey(err, wire.KeyResourceNotFound) {
		return core.Field(c, wire.KeyInvalidVoucher, "validation_rules", "is "+row.ValidationRules[0]+
			", but no rule has this ID: create the rule on this server and use its ID")
	}
	return err
}

// conditionsRule returns row with a validation rule for its conditions. Equal conditions share a
// rule, even across imports.
func (j *jobRunner) conditionsRule(ctx context.Context, c *core.Call, p *catalog.Project, row *wire.VoucherImport) (*wire.VoucherImport, error) {
	if row.Conditions.Empty() {
		return row, nil
	}
	rule, err := ruleOf(row.Conditions, p)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	own := *row
	id, err := j.e.ensureRule(ctx, c, rule)
	if err != nil {
		return nil, err
	}
	own.ValidationRules = []string{id}
	return &own, nil
}

func ruleOf(c *wire.Conditions, p *catalog.Project) (*wire.ValidationRuleCreate, error) {
	rules, err := c.Rules()
	return &wire.ValidationRuleCreate{Name: ruleName(c, p), Rules: rules, ApplicableTo: c.ApplicableTo()}, err
}

// noteConditions notes the conditions of previewed codes, which are stored in a rule rather than in
// the code.
func (b *Bulk) noteConditions(c *core.Call, r *wire.ImportReport) {
	p := domain.ProjectOf(c, b.core.Catalog.View())
	for i := range r.First {
		if first := &r.First[i]; !first.Conditions.Empty() {
			r.Notes = append(r.Notes, first.Code+" follows a validation rule: "+ruleName(first.Conditions, p))
		}
	}
}

func ruleName(c *wire.Conditions, p *catalog.Project) string {
	currency, _ := money.ParseCurrency(p.Currency) // the zero currency has no decimals
	var words []string
	add := func(form string, value any) { words = append(words, fmt.Sprintf(form, value)) }
	if v := c.MinimumAmount.Or(0); v > 0 {
		add("from %s on", currency.Decimal(v))
	}
	if v := c.MaximumAmount.Or(0); v > 0 {
		add("up to %s", currency.Decimal(v))
	}
	if len(c.WithProducts) > 0 {
		add("with %s", strings.Join(c.WithProducts, " or "))
	}
	if without := slices.Concat(c.WithoutProducts, c.WithoutCollections); len(without) > 0 {
		add("without %s", strings.Join(without, " and "))
	}
	if only := slices.Concat(c.OnlyProducts, c.OnlyCollections); len(only) > 0 {
		add("of nothing but %s", strings.Join(only, " and "))
	}
	if except := slices.Concat(c.ExceptProducts, c.ExceptCollections); len(except) > 0 {
		add("except %s", strings.Join(except, " and "))
	}
	if len(c.Emails) > 0 {
		add("for %s", strings.Join(c.Emails, " and "))
	}
	if len(c.Segments) > 0 {
		add("for %s", strings.Join(c.Segments, " or "))
	}
	if c.FirstOrder {
		words = append(words, "the customer's first")
	}
	const limit = 200 // names are limited to 255 bytes
	name := "Order " + strings.Join(words, ", ")
	if len(name) > limit {
		name = strings.ToValidUTF8(name[:limit], "") + "…"
	}
	return name
}
