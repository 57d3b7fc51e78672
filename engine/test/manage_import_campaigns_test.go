package test

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// importJob sends a file without a campaign and waits for its end.
func (w *world) importJob(c Call, req *ImportRequest, file string) *wire.Accepted {
	w.t.Helper()
	job, _, err := w.bulk.ImportFile(context.Background(), c, req, strings.NewReader(file))
	w.ok(err)
	w.awaitJobs()
	return job
}

func (w *world) campaignNamed(name string) *wire.Campaign {
	w.t.Helper()
	out, err := w.campaigns.Campaign(context.Background(), w.c, name)
	w.ok(err)
	return out
}

// Without this codes that move lose the limits, the end and the conditions of their campaign, or a retry
// makes them a second one.
func TestCampaignsAreImportedWithCodes(t *testing.T) {
	ctx := context.Background()
	w, other := newWorld(t, 1), newWorld(t, 1)
	rule := w.rule(from50)
	w.shop().Campaign(`{"name":"=Sale","description":"d","category":"c","metadata":{"a":1},"expiration_date":"2199-01-31T00:00:00Z","time_zone":"Europe/Berlin",
		"validity_day_of_week":[1,2],"limits":[{"scope":"per_campaign","redemptions":7}],"validation_rules":["` + rule.ID + `"],
		"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":5,"per_customer":2}}}`)
	w.shop().Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	w.shop().Add("=Sale", "SALE-1", `{}`)
	w.shop().Add("=Sale", "SALE-2", `{"discount":{"type":"PERCENT","percent_off":20},"type":"DISCOUNT_VOUCHER"}`)
	w.shop().Add("Cards", "CARD-1", `{"gift":{"amount":1000}}`)
	w.shop().Create("ALONE-1", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	var file bytes.Buffer
	w.ok(w.bulk.ExportCSV(ctx, w.c, "", &file))

	req := &ImportRequest{Format: FormatCSV, DryRun: true}
	_, tried, err := other.bulk.ImportFile(ctx, other.c, req, strings.NewReader(file.String()))
	other.ok(err)
	if len(tried.Refused) > 0 || tried.Rejected > 0 || len(tried.Campaigns) != 2 || tried.Campaigns[0].Create == nil || tried.Campaigns[0].Codes != 2 {
		t.Fatalf("%s", jsonOf(t, tried))
	}
	if notes := strings.Join(tried.Notes, "; "); !strings.Contains(notes, "the limits of the campaign =Sale start from zero") || strings.Contains(notes, "Cards count") {
		t.Error(notes)
	}
	if _, err := other.campaigns.Campaign(ctx, other.c, "Cards"); err == nil {
		t.Fatal("a dry run made a campaign")
	}
	req.DryRun = false
	key := other.shop().Keyed("move")
	job := other.importJob(key, req, file.String())
	if job.Campaigns == nil || len(*job.Campaigns) != 2 || (*job.Campaigns)[0].Name != "=Sale" {
		t.Fatalf("%s", jsonOf(t, job))
	}
	if again := other.importJob(key, req, file.String()); again.AsyncActionID != job.AsyncActionID {
		t.Error("a retry made another job")
	}
	was, is := w.campaignNamed("=Sale"), other.campaignNamed("=Sale")
	if is.VouchersCount != 2 || is.ExpirationDate != was.ExpirationDate || jsonOf(t, is.Limits) != jsonOf(t, was.Limits) || is.TimeZone != was.TimeZone ||
		jsonOf(t, is.Schedule) != jsonOf(t, was.Schedule) || jsonOf(t, is.Voucher) != jsonOf(t, was.Voucher) || is.ValidationAssignment.Total != 1 ||
		is.Category != was.Category || string(is.Metadata) != string(was.Metadata) || is.Description != was.Description {
		t.Errorf("%s\ncame back as\n%s", jsonOf(t, was), jsonOf(t, is))
	}
	if v := other.shop().Voucher("ALONE-1"); v.Campaign != "" {
		t.Errorf("it is in %s", v.Campaign)
	}
	// What the campaign says follows it, and what the code says itself stays.
	_, err = other.campaigns.UpdateCampaign(ctx, other.c, "=Sale", bootstraptest.Decode[wire.CampaignUpdate](t, `{"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"percent_off":15}}}`))
	other.ok(err)
	if a, b := other.shop().Voucher("SALE-1").Discount.PercentOff.Value, other.shop().Voucher("SALE-2").Discount.PercentOff.Value; a != 1500 || b != 2000 {
		t.Errorf("%d and %d", a, b)
	}

	// Undone, the campaigns go where nothing else is in them, and the file can come again.
	other.shop().Add("Cards", "LATER-1", `{}`)
	_, err = other.bulk.UndoJob(ctx, other.c, job.AsyncActionID)
	other.ok(err)
	other.awaitJobs()
	if _, err := other.campaigns.Campaign(ctx, other.c, "=Sale"); err == nil {
		t.Error("the campaign of an undone import is there")
	}
	if n := other.campaignNamed("Cards").VouchersCount; n != 1 {
		t.Errorf("%d codes are left", n)
	}
	if again := other.importJob(key, req, file.String()); again.AsyncActionID == job.AsyncActionID || other.shop().Voucher("SALE-1").Campaign != "=Sale" {
		t.Errorf("%s", jsonOf(t, again))
	}
}

// Without this codes go to a campaign that ends them, or one is made that gives what nobody said.
func TestCampaignsThatDoNotFit(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Ten", "", "")
	w.shop().TenPercent("Over", `,"expiration_date":"2001-01-31T00:00:00Z"`, "")
	says := func(format, file string, want ...string) {
		t.Helper()
		job, _, err := w.bulk.ImportFile(context.Background(), w.c, &ImportRequest{Format: format}, strings.NewReader(file))
		got := ""
		if err != nil {
			got = err.Error()
		} else {
			got = jsonOf(t, job)
			w.awaitJobs()
		}
		for _, text := range want {
			if !strings.Contains(got, text) {
				t.Errorf("%q:\n%s\nwant %q", file, got, text)
			}
		}
	}
	says(FormatCSV, "Code,Campaign,Gift Amount\nF-1,Ten,5000\n", "Ten", "DISCOUNT_VOUCHER, not GIFT_VOUCHER")
	says(FormatCSV, "Code,Campaign\nF-1,New\n", "New", "has no value for F-1")
	says(FormatCSV, "Code,Campaign,Voucher Type,Value,Discount Type\nF-1,New,GIFT_VOUCHER,500,\nF-2,New,DISCOUNT_VOUCHER,10,PERCENT\n", "New", "F-2 is a DISCOUNT_VOUCHER")
	says(FormatCSV, "Code,Campaign\nOVER-1,Over\n", "ended on 2001-01-31")
	w.shop().TenPercent("Off", `,"active":false`, "")
	says(FormatCSV, "Code,Campaign\nOFF-1,Off\n", "the campaign Off is disabled")
	says(FormatCSV, "Code,Campaign,Voucher Type,Loyalty Points,End\nCLUB-1,Club,LOYALTY_CARD,50,2001-01-31\nCLUB-2,Club,LOYALTY_CARD,50,2001-01-31\n", "without earning rules")
	says(FormatCSV, "Code,Campaign\nTEN-1,Ten\nTEN-2,-\n", "async_action_id")
	if v := w.shop().Voucher("TEN-1"); v.Campaign != "Ten" || v.Discount.PercentOff.Value != 1000 {
		t.Errorf("%s", jsonOf(t, v))
	}
	// What all codes have in common is the campaign's.
	says(FormatCSV, "Code,Campaign,Discount Type,Value,Limit,End\nMADE-1,Made,PERCENT,10,7,2199-01-31\nMADE-2,Made,PERCENT,20,7,2199-01-31\nMADE-3,Made,PERCENT,20,7,2199-01-31\n", `"name":"Made"`)
	made := w.campaignNamed("Made")
	if made.Voucher.Discount.PercentOff.Value != 2000 || made.Voucher.Redemption.Quantity.Value != 7 || made.ExpirationDate.String() != "2199-02-01T00:00:00.000Z" {
		t.Errorf("%s", jsonOf(t, made))
	}
	if v := w.shop().Voucher("MADE-1"); v.Discount.PercentOff.Value != 1000 {
		t.Errorf("%s", jsonOf(t, v))
	}
	says(FormatJSON, `[{"code":"LIST-1","campaign":"Listed","campaign_id":"camp_1","type":"GIFT_VOUCHER","gift":{"amount":500}}]`, `"name":"Listed"`)
	if v := w.shop().Voucher("LIST-1"); v.Campaign != "Listed" {
		t.Errorf("%s", jsonOf(t, v))
	}
}

// Without this members of a program that moved earn nothing any more, or a campaign loses its second condition.
func TestAProgramComesWithItsRules(t *testing.T) {
	ctx := context.Background()
	w, other := newWorld(t, 1), newWorld(t, 1)
	first, second := w.rule(from50), w.rule(`{"1":{"name":"order.amount","conditions":{"$less_than":[90000]}}}`)
	w.shop().Campaign(`{"name":"club","type":"AUTO_UPDATE","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":7}},"validation_rules":["` + first.ID + `"]}`)
	_, err := w.campaigns.AssignValidationRule(ctx, w.c, second.ID, &wire.ValidationRuleAssign{RelatedObjectType: wire.ObjectCampaign, RelatedObjectID: "club"})
	w.ok(err)
	w.earningRules("club", `[{"loyalty":{"type":"FIXED","points":3},"validation_rule_id":"`+first.ID+`","source":{"banner":"3 an order"}},
		{"loyalty":{"type":"PROPORTIONAL","calculation_type":"ORDER_AMOUNT","order":{"amount":{"every":100,"points":1}}},"active":false}]`)
	w.shop().Add("club", "MEMBER-1", `{}`)
	var file bytes.Buffer
	w.ok(w.bulk.ExportCSV(ctx, w.c, "", &file))

	key := other.shop().Keyed("move")
	for range 2 { // a retry makes no others
		other.importJob(key, &ImportRequest{Format: FormatCSV}, file.String())
	}
	if n := other.campaignNamed("club").ValidationAssignment.Total; n != 2 {
		t.Errorf("it follows %d rules", n)
	}
	assigned, err := other.campaigns.RuleAssignments(ctx, other.c, AssignmentQuery{Related: other.campaignNamed("club").ID, Page: Page{Limit: 10}})
	other.ok(err)
	other.ok(other.campaigns.UnassignValidationRule(ctx, other.c, assigned.Data[0].RuleID, assigned.Data[0].ID))
	if n := other.campaignNamed("club").ValidationAssignment.Total; n != 1 {
		t.Errorf("%d rules remain after unassigning one of two", n)
	}
	rules, err := other.loyalty.EarningRules(ctx, other.c, "club", Page{Limit: 10, Order: "created_at"})
	other.ok(err)
	if len(rules.Data) != 2 {
		t.Fatalf("%s", jsonOf(t, rules))
	}
	fixed, share := &rules.Data[0], &rules.Data[1]
	if fixed.Loyalty.Points.Value != 3 || fixed.ValidationRuleID == "" || fixed.Source.Banner != "3 an order" || share.Active || share.Loyalty.Order.Amount.Every.Value != 100 {
		t.Errorf("%s", jsonOf(t, rules))
	}
}

// Without this somebody draws another code of a campaign that came with its codes, and it takes 5 euros off anything, in
// every category and at any hour.
func TestCreatedCampaignHasCommonCodeFields(t *testing.T) {
	w := newWorld(t, 1)
	w.importJob(w.c, &ImportRequest{Format: FormatCSV}, "Code,Discount Type,Value,Redemption Quantity,Minimum Order Amount,Category,Campaign\n"+
		"A-1,AMOUNT,500,1,5000,c,Spring\nA-2,AMOUNT,500,1,5000,c,Spring\nB-1,AMOUNT,500,1,5000,c,Mixed\nB-2,AMOUNT,500,1,,d,Mixed\n")
	for _, code := range []string{"A-1", "B-1"} {
		w.shop().Declined(code, under50, wire.KeyOrderRulesViolated)
	}
	w.shop().Add("Spring", "A-3", `{}`)
	w.shop().Declined("A-3", under50, wire.KeyOrderRulesViolated)
	w.shop().Redeem("A-3", order50)
	w.shop().Redeem("B-2", under50)
	w.shop().Add("Mixed", "B-3", `{}`)
	w.shop().Redeem("B-3", under50)
	if is := w.campaignNamed("Spring"); is.Category != "c" || is.ValidationAssignment.Total != 1 {
		t.Errorf("%s", jsonOf(t, is))
	}
	if own := w.shop().Voucher("A-1").ValidationAssignment.Total; own != 0 { // else it stays with a rule that its campaign gives up
		t.Errorf("the code follows %d rules of its own", own)
	}
	if is := w.campaignNamed("Mixed"); is.Category != "" || is.ValidationAssignment.Total != 0 {
		t.Errorf("%s", jsonOf(t, is))
	}
}
