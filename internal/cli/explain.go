package cli

import (
	"github.com/scrip-engine/scrip/wire"
)

type explainCmd struct {
	connection
	cart
	Code string   `arg:"" help:"Code, or ID of a promotion tier or stack."`
	Now  timeFlag `help:"Evaluate at this time, or at the start of this date, instead of now." placeholder:"TIME"`
}

// Run prints the checks. It succeeds even if the code would be declined.
func (c *explainCmd) Run(a *app) error {
	req, err := c.request(c.Code)
	if err != nil {
		return err
	}
	req.Now = wire.Time(c.Now)
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	resp, err := cl.Explain(a.ctx, req)
	if err != nil {
		return err
	}
	return a.show(resp, func(t *table) { showExplanation(t, resp) })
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
		t.field("Taken", money(e.Gift.Credits, currency))
	}
	showPoints(t, e.LoyaltyCard)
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
