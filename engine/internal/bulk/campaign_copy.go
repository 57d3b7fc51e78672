package bulk

import (
	"bytes"
	"cmp"
	"encoding/json"
	"reflect"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// campaignCopy is a campaign as an export of its codes has it, in the column Campaign Terms: what
// another server needs to make the same one.
type campaignCopy struct {
	Campaign wire.CampaignCreate `json:"campaign"`
	// Rules are the validation rules that it follows, whole, since ids lead nowhere on other servers.
	Rules []wire.ValidationRuleCreate `json:"rules,omitempty"`
	// Earning are the earning rules of a loyalty program.
	Earning []offers.EarningCopy `json:"earning,omitempty"`
	// Currency is that of amounts that do not say theirs; "" where there are none.
	Currency string `json:"currency,omitempty"`
}

// hasMoney reports amounts that are in the project's currency: of limits, rules and points.
func (a *campaignCopy) hasMoney() bool {
	text, err := json.Marshal([]any{a.Campaign.Limits, a.Rules, a.Earning})
	return err != nil || bytes.Contains(text, []byte("amount")) || bytes.Contains(text, []byte("price"))
}

// discountIsIn gives the discount of the codes its currency, if it has amounts without one.
func (a *campaignCopy) discountIsIn(currency string) {
	if voucher := a.Campaign.Voucher; voucher != nil && voucher.Discount != nil && voucher.Discount.HasAmounts() && voucher.Discount.Currency == "" {
		voucher.Discount.Currency = currency
	}
}

// copyCampaign copies what a request for a new campaign can say.
func (e *Bulk) copyCampaign(v catalog.View, campaign *catalog.Campaign) (*campaignCopy, error) {
	shown := e.offers.RenderCampaign(v, campaign)
	shown.ValidationAssignment, shown.AsyncActionID, shown.CategoryID, shown.Categories, shown.CodesWarning = nil, "", "", nil, ""
	if shown.Voucher != nil { // with its effect, whether that was said or not
		shown.Voucher.Discount = e.offers.RenderCampaignVoucher(campaign).Discount
	}
	text, err := json.Marshal(shown)
	if err != nil {
		return nil, err
	}
	out := new(campaignCopy)
	if err := wire.Decode(text, &out.Campaign); err != nil {
		return nil, err
	}
	said := &out.Campaign
	said.VouchersCount, said.CategoryID, said.UseVoucherMetadataSchema = wire.Opt[int64]{}, "", wire.Opt[bool]{}
	if said.Active.Or(true) {
		said.Active = wire.Opt[bool]{}
	}
	if campaign.Draft {
		said.Draft = wire.Some(true)
	}
	if string(said.Metadata) == "{}" {
		said.Metadata = nil
	}
	if voucher := said.Voucher; voucher != nil && voucher.Gift != nil {
		voucher.Gift = &wire.Gift{Amount: voucher.Gift.Amount, Currency: voucher.Gift.Currency}
	}
	for i := range campaign.Rules {
		out.Rules = append(out.Rules, *offers.CopyRule(v.ValidationRule(campaign.Rules[i].Rule)))
	}
	out.Earning, err = e.copyEarningRules(v, campaign.Ordinal)
	if d := said.Voucher; out.hasMoney() || d != nil && d.Discount != nil && d.Discount.HasAmounts() && d.Discount.Currency == "" {
		out.Currency = v.Project(campaign.Project).Currency
	}
	return out, err
}

// differs names what two campaigns say of their codes that these do not say themselves; "" where
// they agree.
func (a *campaignCopy) differs(b *campaignCopy) string {
	rules := func(c *campaignCopy) (all []string) {
		for i := range c.Rules {
			all = append(all, string(c.Rules[i].Rules))
		}
		return all
	}
	x, y := &a.Campaign, &b.Campaign
	for _, f := range [...]struct {
		name string
		same bool
	}{
		{"start_date", x.StartDate == y.StartDate},
		{"expiration_date", x.ExpirationDate == y.ExpirationDate},
		{"active", x.Active.Or(true) == y.Active.Or(true) && x.Draft.Or(false) == y.Draft.Or(false)},
		{"limits", len(x.Limits)+len(y.Limits) == 0 || reflect.DeepEqual(x.Limits, y.Limits)},
		{"time_zone", x.TimeZone == y.TimeZone},
		{"branch_ids", reflect.DeepEqual(x.BranchIDs, y.BranchIDs)},
		{"ask_pin", cmp.Or(x.AskPIN, wire.AskPINTyped) == cmp.Or(y.AskPIN, wire.AskPINTyped)},
		{"exclusive", x.Exclusive.Or(false) == y.Exclusive.Or(false)},
		{"schedule", reflect.DeepEqual(x.Schedule, y.Schedule)},
		{"validation_rules", reflect.DeepEqual(rules(a), rules(b))},
	} {
		if !f.same {
			return f.name
		}
	}
	return ""
}
