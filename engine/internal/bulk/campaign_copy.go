package bulk

import (
	"bytes"
	"cmp"
	"encoding/json"
	"reflect"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/catalog/campaignfield"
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
	x, y := reflect.ValueOf(a.normalized()), reflect.ValueOf(b.normalized())

	for field := range campaignfield.All() {
		copied, ok := x.Type().FieldByName(field.Copied)
		if ok && !reflect.DeepEqual(x.FieldByIndex(copied.Index).Interface(), y.FieldByIndex(copied.Index).Interface()) {
			name, _, _ := strings.Cut(copied.Tag.Get("json"), ",")
			return cmp.Or(name, field.Shown)
		}
	}

	return ""
}

// normalized returns the campaign with explicit defaults, and with its rules' conditions in place of
// their IDs.
func (a *campaignCopy) normalized() wire.CampaignCreate {
	c := a.Campaign
	c.Active = wire.Some(c.Active.Or(true))
	c.AskPIN = cmp.Or(c.AskPIN, wire.AskPINTyped)
	for _, flag := range []*wire.Opt[bool]{&c.Draft, &c.Exclusive, &c.Automatic, &c.Sale} {
		*flag = wire.Some(flag.Or(false))
	}

	if len(c.Limits) == 0 {
		c.Limits = nil
	}

	c.ValidationRules = nil
	for i := range a.Rules {
		c.ValidationRules = append(c.ValidationRules, string(a.Rules[i].Rules))
	}

	return c
}
