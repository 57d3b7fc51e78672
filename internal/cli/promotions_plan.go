package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// planRowsMax bounds each list of a plan's text output.
const planRowsMax = 25

func showStoredPlan(a *app, cl *client.Client, id string) error {
	plan, err := cl.PromotionPlan(a.ctx, id)
	if err != nil {
		return err
	}

	return showPlan(a, plan)
}

// showUndonePlan prints the result of an undo job. Skipped promotions make it a partial failure.
func showUndonePlan(a *app, cl *client.Client, job *wire.AsyncAction) error {
	if job.Result.Requested.Value == 0 {
		return a.show(job, func(t *table) { t.row("Nothing was left to undo.") })
	}

	if err := showStoredPlan(a, cl, job.ID); err != nil || job.Result.FailedCount == 0 {
		return err
	}

	return errPartialFailure
}

func showPlan(a *app, plan *wire.PromotionPlan) error {
	return a.show(plan, func(t *table) {
		showFirst(t, plan.Prices, func(p wire.PlanPrice) {
			t.row("price", p.ID, formatPlanProduct(p.Product, plan.Currency), formatPlanScope(&p))
		})
		showFirst(t, plan.PriceChanges, func(c wire.PlanPriceChange) {
			t.row("price change", c.ID, formatPriceChange(&c, plan.Currency))
		})
		showFirst(t, plan.Changes, func(c wire.PlanChange) { t.row(c.Action, c.ID, c.Name, formatPlanFields(c.Fields)) })
		showStartingOffers(t, plan)
		showFirst(t, plan.Overlaps, func(o wire.PlanOverlap) { t.row("overlap", formatOverlapScope(&o), formatContenders(o.Promotions)) })
		showFirst(t, plan.NeverWins, func(p wire.PlanPromotion) { t.row("never wins", p.ID, p.Name) })
		showFirst(t, plan.Skipped, func(p wire.PlanProblem) { t.row("skipped", p.ID, p.Details) })

		showPlanNotes(t, plan)

		t.field("Plan", plan.Name)

		n := plan.Counts
		t.field("Promotions", fmt.Sprintf("%d new, %d changed, %d ended, %d unchanged", n.New, n.Changed, n.Ended, n.Unchanged))

		if plan.Origin == wire.PlanOfFile {
			t.field("Overlaps", n.Overlaps)
		}

		if plan.File != nil && len(plan.Changes) > 0 {
			t.field("Selection", plan.Selection)
		}

		if plan.NeedsApproval && plan.AsyncActionID == "" {
			t.field("Approval", "required")
		}

		t.field("Job", plan.AsyncActionID)
	})
}

// showPlanNotes prints all notes, and the flags that change the defaults of a file.
func showPlanNotes(t *table, plan *wire.PromotionPlan) {
	notes := slices.Concat(plan.Notes, plan.FileNotes)

	if plan.File != nil { // v1.6.0 has the file's notes only there
		notes = slices.Concat(plan.Notes, plan.File.Notes, mappingAdvice(plan.File.Mapping))
	}

	for _, note := range notes {
		t.row(note)
	}

	if len(notes) > 0 {
		t.blank()
	}
}

// mappingAdvice names the flag for each setting of a plan that has its default.
func mappingAdvice(mapping []wire.ImportMapping) (advice []string) {
	bySetting := map[string]string{
		"@sheet":    "To read another sheet, pass --map '@sheet=NAME'",
		"@in_store": "To charge these prices at the point of sale too, pass --map @in_store=yes",
		"@sale":     "To show these prices on product pages, pass --map @sale=yes",
	}

	for _, row := range mapping {
		if text, isKnown := bySetting[row.Key]; isKnown && row.Kind == "setting" && row.State == "detected" {
			advice = append(advice, text)
		}
	}

	return advice
}

// showStartingOffers prints all terms of the existing promotions that a plan starts. The columns of a new one
// lack only the content of its collections.
func showStartingOffers(t *table, plan *wire.PromotionPlan) {
	var starting []wire.PlanChange

	for _, c := range plan.Changes {
		if c.Action == wire.PlanNew {
			c.Offer = slices.DeleteFunc(slices.Clone(c.Offer), func(term wire.RequestChange) bool { return term.Field != "sets" })
		}

		if len(c.Offer) > 0 {
			starting = append(starting, c)
		}
	}

	showFirst(t, starting, func(c wire.PlanChange) {
		t.field("Starts", c.ID)

		for _, term := range c.Offer {
			printRequestChange(t, term, plan.Currency)
		}
	})
}

// showFirst prints the start of a list as a paragraph.
func showFirst[T any](t *table, list []T, show func(T)) {
	if len(list) == 0 {
		return
	}

	for _, entry := range list[:min(len(list), planRowsMax)] {
		show(entry)
	}

	if len(list) > planRowsMax {
		t.row(fmt.Sprintf("… and %d more; use --output json", len(list)-planRowsMax))
	}

	t.blank()
}

func formatPlanProduct(p *wire.PlanProduct, currency string) string {
	if p == nil {
		return "reduces no catalog price"
	}

	text := fmt.Sprintf("%s %s → %s", p.Name, formatMoney(p.RegularAmount, currency), formatMoney(p.FinalAmount, currency))
	if p.Quantity > 1 {
		text = fmt.Sprintf("%d × %s", p.Quantity, text)
	}

	for _, other := range p.StackedWith {
		text += ", with " + other.Name
	}

	return text
}

func formatPriceChange(c *wire.PlanPriceChange, currency string) string {
	text := formatPlanProduct(&wire.PlanProduct{Name: c.Name, Quantity: c.Quantity, RegularAmount: c.BeforeAmount, FinalAmount: c.AfterAmount}, currency)

	switch c.Channel {
	case wire.PlanOnline:
		return text + ", online"
	case wire.PlanInStores:
		return text + ", in stores"
	}

	return text
}

// formatPlanScope describes how long and where a promotion applies.
func formatPlanScope(p *wire.PlanPrice) string {
	place := "online only"

	switch {
	case len(p.Stores) > 0:
		place = "only in " + strings.Join(p.Stores, "|")
	case p.InStore:
		place = "online and in stores"
	}

	shown := "in the cart only"
	if p.Sale {
		shown = "as a sale price"
	}

	return strings.Join([]string{formatPlanDuration(p), place, shown}, ", ")
}

func formatPlanDuration(p *wire.PlanPrice) string {
	const hour, day = 3_600_000, 86_400_000

	switch length := int64(p.ExpirationDate - p.StartDate); {
	case p.ExpirationDate == 0:
		return "no end"
	case p.StartDate == 0:
		return "until " + p.ExpirationDate.String()
	case length < 2*day:
		return fmt.Sprintf("%.3g h", float64(length)/hour)
	default:
		return fmt.Sprintf("%.0f days", float64(length)/day)
	}
}

func formatPlanFields(fields []wire.PlanField) string {
	var parts []string

	for _, f := range fields {
		switch {
		case f.Before != "" && f.Before != f.After:
			parts = append(parts, f.Field+" "+f.Before+" → "+cmp.Or(f.After, "none"))
		case f.Field != "name": // it has a column of its own
			parts = append(parts, f.Field+" "+f.After)
		}
	}

	return strings.Join(parts, ", ")
}

func formatOverlapScope(o *wire.PlanOverlap) string {
	text := strings.Join(o.Products, ", ")
	if more := o.ProductsCount - int64(len(o.Products)); more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}

	if o.StartDate != 0 {
		text += " from " + o.StartDate.String()
	}

	if o.ExpirationDate != 0 {
		text += " until " + o.ExpirationDate.String()
	}

	return text
}

func formatContenders(contenders []wire.PlanContender) string {
	parts := make([]string, len(contenders))

	for i, c := range contenders {
		if c.ID == c.CampaignID { // it has no ID that the shop knows
			c.ID = c.Name
		}

		switch c.WinsAt {
		case 0:
			parts[i] = c.ID + " loses"
		case 1:
			parts[i] = c.ID + " wins"
		default:
			parts[i] = fmt.Sprintf("%s wins at %d units", c.ID, c.WinsAt)
		}

		switch {
		case c.Exhausted:
			parts[i] = c.ID + " is used up"
		case c.Channel == wire.PlanOnline:
			parts[i] += " online"
		case c.Channel == wire.PlanInStores:
			parts[i] += " in stores"
		}

		if c.Conditional && c.WinsAt > 0 {
			parts[i] += " if eligible"
		}
	}

	return strings.Join(parts, ", ")
}
