package bulk

import (
	"bytes"
	"cmp"
	"encoding/json"
	"reflect"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// campaignCopy is the exported Campaign Terms cell, from which another server can recreate a
// campaign.
type campaignCopy struct {
	Campaign wire.CampaignCreate `json:"campaign"`
	// Rules are embedded in full, because IDs are local to a server.
	Rules   []wire.ValidationRuleCreate `json:"rules,omitempty"`
	Earning []domain.EarningCopy        `json:"earning,omitempty"`
	// Currency applies to amounts without a currency. It is empty if there are none.
	Currency string `json:"currency,omitempty"`
}

// hasMoney reports whether limits, rules or earning rules contain amounts in the project currency.
func (a *campaignCopy) hasMoney() bool {
	text, err := json.Marshal([]any{a.Campaign.Limits, a.Rules, a.Earning})
	return err != nil || bytes.Contains(text, []byte("amount")) || bytes.Contains(text, []byte("price"))
}

func (a *campaignCopy) setDefaultCurrency(currency string) {
	if voucher := a.Campaign.Voucher; voucher != nil && voucher.Discount != nil && voucher.Discount.HasAmounts() && voucher.Discount.Currency == "" {
		voucher.Discount.Currency = currency
	}
}

func (b *Bulk) copyCampaign(v catalog.View, campaign *catalog.Campaign) (*campaignCopy, error) {
	rendered := b.render.Campaign(v, campaign)
	rendered.ValidationAssignment, rendered.AsyncActionID, rendered.CategoryID, rendered.Categories, rendered.CodesWarning = nil, "", "", nil, ""
	if rendered.Voucher != nil { // include the effect even if it is the default
		rendered.Voucher.Discount = b.render.CampaignVoucher(campaign).Discount
	}
	text, err := json.Marshal(rendered)
	if err != nil {
		return nil, err
	}
	out := new(campaignCopy)
	if err := wire.Decode(text, &out.Campaign); err != nil {
		return nil, err
	}
	input := &out.Campaign
	input.VouchersCount, input.CategoryID, input.UseVoucherMetadataSchema = wire.Opt[int64]{}, "", wire.Opt[bool]{}
	if input.Active.Or(true) {
		input.Active = wire.Opt[bool]{}
	}
	if campaign.Draft {
		input.Draft = wire.Some(true)
	}
	if string(input.Metadata) == "{}" {
		input.Metadata = nil
	}
	if voucher := input.Voucher; voucher != nil && voucher.Gift != nil {
		voucher.Gift = &wire.Gift{Amount: voucher.Gift.Amount, Currency: voucher.Gift.Currency}
	}
	for i := range campaign.Rules {
		out.Rules = append(out.Rules, *domain.CopyRule(v.ValidationRule(campaign.Rules[i].Rule)))
	}
	out.Earning, err = b.copyEarningRules(v, campaign.Ordinal)
	if d := input.Voucher; out.hasMoney() || d != nil && d.Discount != nil && d.Discount.HasAmounts() && d.Discount.Currency == "" {
		out.Currency = v.Project(campaign.Project).Currency
	}
	return out, err
}

// differs returns the first campaign-level field in which a and b differ, or "".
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
		{"join_by", x.JoinBy == y.JoinBy},
		{"automatic", x.Automatic.Or(false) == y.Automatic.Or(false)},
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
