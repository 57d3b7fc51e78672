package automation

import (
	"cmp"
	"encoding/json"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// adminsMax keeps the mails of one budget within a command.
const adminsMax = 100

// customerMail returns the customer's email, or none if they have since been erased or
// unsubscribed.
func (p *project) customerMail(d *recordedAction) ([]*core.Email, error) {
	a, kind := p.loadAutomations(p.ordinal), strings.TrimPrefix(d.Event, wire.EventOfAutomation)
	cust, err := p.customerOf(d.Customer)
	if cust == nil || err != nil || !cust.accepts(a, kind, wire.ChannelMail) {
		return nil, err
	}
	code, err := p.reports.CodeOfAction(&d.rec, &d.Deed)
	if err != nil || !code.Found || p.domain.IsDeleted(code) {
		return nil, err
	}
	w, err := p.codeTemplate(kind, cust.languages(a), code)
	if err != nil {
		return nil, err
	}
	w.values["name"], w.values["stop"] = cust.Name, p.mail.PublicAddress(reports.UnsubscribePagePrefix+p.reports.UnsubscribePageName(cust.id))
	if d.At != 0 {
		w.values["ends"] = p.lastDay(w.language, code, d.At)
	}
	switch kind {
	case wire.AutomationBalanceEnds:
		w.values["amount"] = p.core.Languages.Forms(w.language).Money(money.Currency(code.Currency), d.Amount)
	case wire.AutomationPointsEnd:
		w.values["points"] = strconv.FormatInt(d.Amount, 10)
	default:
		w.values["worth"] = p.formatValue(w.language, code)
	}
	return []*core.Email{{To: cust.Email, Template: kind, Language: w.language, Values: w.values, Customer: cust.id}}, nil
}

// languages returns the customer's language, then the project's, in Accept-Language format.
func (c *customer) languages(a *automations) string {
	var own string
	if input, ok := c.Metadata.Field("language"); !ok || json.Unmarshal(input, &own) != nil || own == "" {
		return a.Language
	}
	return own + "," + a.Language
}

// formatValue formats a code's value, or returns "" if it is not a simple amount or percentage.
func (p *project) formatValue(language string, code *tables.CodeView) string {
	if code.IsGift {
		if code.InPoints() {
			return ""
		}
		return p.core.Languages.Forms(language).Money(money.Currency(code.Currency), code.Balance)
	}
	d := p.render.Voucher(p.core.Catalog.View(), code).Discount
	switch {
	case d == nil:
	case d.Type == wire.DiscountPercent:
		return p.core.Languages.Forms(language).Percent(money.Percent(d.PercentOff.Value))
	case d.Type == wire.DiscountAmount:
		if in, err := money.ParseCurrency(cmp.Or(d.Currency, p.settings().Currency)); err == nil {
			return p.core.Languages.Forms(language).Money(in, d.AmountOff.Value)
		}
	}
	return ""
}

// budgetMails returns the emails to owners and admins, in their console language or else the
// project's.
func (p *project) budgetMails(d *recordedAction) (letters []*core.Email, err error) {
	in, err := money.ParseCurrency(p.settings().Currency)
	if err != nil {
		return nil, err
	}
	number := func(language string, n int64) string {
		if !domain.IsAmount(d.Text) {
			return strconv.FormatInt(n, 10)
		}
		return p.core.Languages.Forms(language).Money(in, n)
	}
	m, admins := p.core.Catalog.View().Campaign(d.Campaign), p.mail.Admins(p.ordinal)
	for _, admin := range admins[:min(len(admins), adminsMax)] {
		_, language, _, err := p.mail.LocalizedTemplate(p.ordinal, wire.AutomationBudget, admin.Language+","+p.loadAutomations(p.ordinal).Language)
		if err != nil {
			return nil, err
		}
		values := map[string]string{"campaign": m.Name, "percent": strconv.FormatInt(reports.BudgetStep(d.Amount, d.Most), 10),
			"used": number(language, d.Amount), "limit": number(language, d.Most), "link": p.mail.PublicAddress("/console/campaigns/" + m.ID)}
		letters = append(letters, &core.Email{To: admin.Email, Template: wire.AutomationBudget, Language: language, Values: values})
	}
	return letters, nil
}
