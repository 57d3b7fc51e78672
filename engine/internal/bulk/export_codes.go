package bulk

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// exportHeader uses the column names that imports recognize.
var exportHeader = []string{"Code", "Voucher Type", "Active", "Redemption Quantity", "Redeemed Quantity",
	"Gift Amount", "Gift Balance", "Currency", "Loyalty Points", "Loyalty Balance", "Start Date", "Expiration Date", "Holder Id", "Created At",
	"Discount Type", "Value", "Discount Amount Limit", "Discount Unit Type", "Discount Unit Effect", "Discount", "Redemption Per Customer", "Holder Only",
	"Category", "Additional Info", "Metadata",
	"Redeemed By", "Money Origin", "Holder Source Id", "Holder Email", "Holder Phone", "Validation Rules", "Schedule",
	"Minimum Order Amount", "Maximum Order Amount", "With Products", "Without Products", "Only Emails", "First Order", "Campaign", "Campaign Terms", "Has PIN"}

// ExportCSV streams a campaign's codes (the project's if campaign is empty) in creation order, with
// no size limit. It includes all previously acknowledged writes; concurrently created codes may be
// missing.
func (b *Bulk) ExportCSV(ctx context.Context, c core.Call, campaign string, w io.Writer) error {
	v, p, err := b.lists.BeginList(ctx, &c)
	if err != nil {
		return err
	}
	q, scopeID := views.CodeQuery{Project: p.Ordinal}, p.ID
	if campaign != "" {
		found, ok := v.CampaignByRef(p.Ordinal, campaign)
		if !ok {
			return core.Missing(&c, "campaign", campaign)
		}
		q.Campaign, scopeID = found.Ordinal, found.ID
	}
	b.domain.Audit(ctx, &c, "code_list.exported", scopeID)
	if err := b.customers.AwaitViews(ctx); err != nil {
		return domain.ViewError(&c, err)
	}
	out := csvout.NewWriter(b.reports.WhileOpen(&c, w), "Code", "Redeemed By")
	if err := out.Write(exportHeader); err != nil {
		return core.AsWire(&c, err)
	}
	terms := slices.Index(exportHeader, "Campaign Terms")
	written := make(map[uint32]bool) // campaigns whose terms are already written
	return b.writeCodes(ctx, &c, p, q, out, func(code *tables.CodeView) ([]string, error) {
		row, err := b.exportRow(v, code)
		if err != nil {
			return nil, err
		}
		if ordinal := code.Campaign; ordinal != 0 && !written[ordinal] {
			written[ordinal], row[terms] = true, b.campaignCell(v, v.Campaign(ordinal))
		}
		return row, nil
	})
}

// writeCodes writes a row per matching code, skipping those for which cells returns nil.
func (b *Bulk) writeCodes(ctx context.Context, c *core.Call, p *catalog.Project, q views.CodeQuery, out *csvout.Writer, cells func(*tables.CodeView) ([]string, error)) error {
	var l shard.Look
	for q.Limit = lists.ExportPage; ; {
		if err := ctx.Err(); err != nil {
			return core.Fail(c, wire.KeyUnavailable, err.Error())
		}
		page, err := b.domain.Views.Codes(q)
		if err != nil {
			return domain.ViewError(c, err)
		}
		for _, ref := range page.Codes {
			if err := b.domain.LookupRef(p, ref, &l); err != nil {
				return core.AsWire(c, err)
			}
			row, err := cells(&l.View)
			if row != nil {
				err = out.Write(row)
			}
			if err != nil {
				return core.AsWire(c, err)
			}
		}
		out.Flush()
		if err := out.Error(); err != nil {
			return core.AsWire(c, err)
		}
		if !page.More {
			return nil
		}
		q.After = page.Next
	}
}

func (b *Bulk) exportRow(now catalog.View, code *tables.CodeView) ([]string, error) {
	v := b.render.Voucher(now, code)
	if err := b.render.PortableUsage(v, code, coupon.CarriedCustomersMax); err != nil {
		return nil, err
	}
	cells, past := codeCells(v), extendedCells(v)
	conditions := conditionCells(now, code.Project, past[ruleCell])
	if conditions == nil {
		conditions = make([]string, 6)
	} else {
		past[ruleCell] = ""
	}
	if d := v.Discount; cells[currencyCell] == "" && (d != nil && d.HasAmounts() && d.Currency == "" || conditions[0] != "" || conditions[1] != "") {
		cells[currencyCell] = now.Project(code.Project).Currency
	}
	hasPIN := ""
	if v.HasPIN {
		hasPIN = "true"
	}
	return append(append(append(cells, past...), conditions...), v.Campaign, "", hasPIN), nil
}

// campaignCell encodes the campaign, which is written in the row of its first code.
func (b *Bulk) campaignCell(v catalog.View, campaign *catalog.Campaign) string {
	input, err := b.copyCampaign(v, campaign)
	if err != nil {
		return ""
	}
	text, err := wire.Compact(input)
	if err != nil {
		return ""
	}
	return text
}

// Indexes into the results of extendedCells and codeCells, respectively.
const ruleCell, currencyCell = 5, 7

// conditionCells expresses a validation rule as portable columns, or returns nil if that would be
// lossy.
func conditionCells(now catalog.View, project uint32, id string) []string {
	rule, ok := now.ValidationRuleByID(project, id)
	if !ok {
		return nil
	}
	d := domain.ReadDefinition(rule)
	c := wire.ConditionsOf(d.Rules)
	if c.Empty() || d.Error != nil || d.ContextType != "" {
		return nil
	}
	cells := []string{optionalCell(c.MinimumAmount), optionalCell(c.MaximumAmount), strings.Join(c.WithProducts, "|"), strings.Join(c.WithoutProducts, "|"),
		strings.Join(c.Emails, "|"), ""}
	if c.FirstOrder {
		cells[5] = "true"
	}
	if slices.ContainsFunc(cells, codefile.Computed) {
		return nil
	}
	return cells
}

// extendedCells returns the columns that follow codeCells, whose positions clients may depend on.
func extendedCells(v *wire.Voucher) []string {
	cells := make([]string, 7)
	if v.Redemption.RedeemedBy != nil {
		if list := wire.AppendUsers(nil, *v.Redemption.RedeemedBy); len(list) <= wire.UsersBytesMax {
			cells[0] = string(list)
		}
	}
	if v.Gift != nil {
		cells[1] = v.Gift.Origin
	}
	if v.Holder != nil {
		cells[2], cells[3], cells[4] = v.Holder.SourceID, v.Holder.Email, v.Holder.Phone
	}
	for _, assignment := range v.ValidationAssignment.Data {
		var a wire.RuleAssignment
		if json.Unmarshal(assignment, &a) == nil {
			cells[ruleCell] = a.RuleID
		}
	}
	if !v.Schedule.Empty() {
		if text, err := json.Marshal(v.Schedule); err == nil {
			cells[6] = string(text)
		}
	}
	return cells
}

func codeCells(v *wire.Voucher) []string {
	row := []string{v.Code, v.Type, strconv.FormatBool(v.Active), "", strconv.FormatInt(v.Redemption.RedeemedQuantity, 10),
		"", "", "", "", "", instantCell(v.StartDate), instantCell(v.ExpirationDate), v.HolderID, instantCell(v.CreatedAt)}
	if n, ok := v.Redemption.Quantity.Get(); ok {
		row[3] = strconv.FormatInt(n, 10)
	}
	if v.Gift != nil {
		row[5], row[6] = strconv.FormatInt(v.Gift.Amount.Value, 10), strconv.FormatInt(v.Gift.Balance.Value, 10)
		row[currencyCell] = v.Gift.Currency
	}
	if v.LoyaltyCard != nil {
		row[8], row[9] = strconv.FormatInt(v.LoyaltyCard.Points.Value, 10), strconv.FormatInt(v.LoyaltyCard.Balance.Value, 10)
	}
	row = append(append(row, discountCells(v.Discount)...), optionalCell(v.Redemption.PerCustomer), "", v.Category, v.AdditionalInfo, "")
	if v.HolderOnly {
		row[len(row)-4] = "true"
	}
	if len(v.Metadata) > len("{}") {
		row[len(row)-1] = string(v.Metadata)
	}
	return row
}

// discountCells falls back to JSON in the last cell if the plain columns cannot express d.
func discountCells(d *wire.Discount) []string {
	if d == nil {
		return make([]string, 6)
	}
	value := optionalCell(cmp.Or(d.AmountOff, d.FixedAmount, d.UnitOff))
	if d.PercentOff.Set {
		value = string(wire.AppendPercent(nil, d.PercentOff.Value))
	}
	plain := wire.Discount{Type: d.Type, Effect: d.Effect, AmountOff: d.AmountOff, PercentOff: d.PercentOff, AmountLimit: d.AmountLimit,
		FixedAmount: d.FixedAmount, UnitOff: d.UnitOff, UnitType: d.UnitType}
	encoded := d.AppendJSON(nil)
	if value == "" || !bytes.Equal(plain.AppendJSON(nil), encoded) {
		return []string{"", "", "", "", "", string(encoded)}
	}
	return []string{d.Type, value, optionalCell(d.AmountLimit), d.UnitType, d.Effect, ""}
}

func optionalCell(n wire.Opt[int64]) string {
	if !n.Set {
		return ""
	}
	return strconv.FormatInt(n.Value, 10)
}

func instantCell(t wire.Time) string {
	if t == 0 {
		return ""
	}
	return coupon.FormatInstant(int64(t))
}
