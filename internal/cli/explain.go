package cli

import (
	"errors"

	"github.com/scrip-engine/scrip/wire"
)

type explainCmd struct {
	connection
	cart
	Code string   `arg:"" optional:"" help:"Code, or ID of a promotion tier or stack. Omit it to explain a cart's automatic promotions."`
	Now  timeFlag `help:"Evaluate at this time, or at the start of this date, instead of now." placeholder:"TIME"`

	AutomaticPromotions bool `help:"Apply automatic promotions with the code, and show which won and why the others lost."`
}

func (c *explainCmd) explainRequest() (*wire.ExplainRequest, error) {
	req, err := c.request(c.Code)
	if err != nil {
		return nil, err
	}

	req.Now = wire.Time(c.Now)
	req.Options.AutomaticPromotions = c.AutomaticPromotions || c.Code == ""

	if req.Options.AutomaticPromotions && req.Order == nil {
		return nil, usage(errors.New("specify a <code>, or a cart with --item or --amount; automatic promotions need a cart"))
	}

	if c.Code == "" {
		req.Redeemables = nil
	}

	return req, nil
}

// Run prints the checks. It succeeds even if the code would be declined.
func (c *explainCmd) Run(a *app) error {
	req, err := c.explainRequest()
	if err != nil {
		return err
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	resp, err := cl.Explain(a.ctx, req)
	if err != nil {
		return err
	}
	return a.show(resp, func(t *table) {
		showExplanation(t, resp)

		if req.Options.AutomaticPromotions {
			showPromotions(t, resp)
		}
	})
}

func showExplanation(t *table, e *wire.ExplainResponse) {
	verdict := "would be redeemed"
	if !e.Valid {
		verdict = "would be declined: " + e.Key
	}
	t.field("Code", e.Code)
	t.field("Result", verdict)
	t.field("At", e.Now)
	showOrder(t, e.Order)
	if e.Gift != nil {
		currency := ""
		if e.Order != nil {
			currency = e.Order.Currency
		}
		t.field("Taken", formatMoney(e.Gift.Credits, currency))
	}
	showPoints(t, e.LoyaltyCard)
	if len(e.Checks)+len(e.Redeemables) == 0 {
		return
	}
	t.blank()
	t.row("CHECK", "", "DECLINED WITH", "FOUND", "WANTED")
	showChecks(t, e.Checks)
	for i := range e.Redeemables {
		redeemable := &e.Redeemables[i]
		t.row(redeemable.Code, "", redeemable.Key, "", "")
		showChecks(t, redeemable.Checks)
	}
}

func showChecks(t *table, checks []wire.ExplainCheck) {
	for _, check := range checks {
		// The API also returns the key with which a passed or skipped check would have declined.
		if check.Passed.Or(true) {
			check.Key = ""
		}

		t.row(check.Name, passedText(check.Passed), check.Key, check.Actual, check.Wanted)
	}
}

func passedText(passed wire.Opt[bool]) string {
	switch ok, known := passed.Get(); {
	case !known:
		return "not checked"
	case ok:
		return "passed"
	}
	return "failed"
}
