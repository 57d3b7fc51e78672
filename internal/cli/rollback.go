package cli

import (
	"github.com/scrip-engine/scrip/wire"
)

type rollbackCmd struct {
	connection
	Redemption string      `arg:"" help:"Redemption ID, from scrip order or scrip voucher. A parent redemption includes all its codes."`
	Amount     *minorUnits `help:"Return only this much to a card, in minor units or points." placeholder:"N"`
	Reason     string      `help:"Reason to record." placeholder:"TEXT"`
	Key        string      `help:"Idempotency key, generated if omitted. After exit code 6, retry with the same key." placeholder:"KEY"`
}

func (c *rollbackCmd) Run(a *app) error {
	req := &wire.RollbackRequest{Reason: c.Reason}
	if c.Amount != nil {
		req.Amount = wire.Some(int64(*c.Amount))
	}

	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()

	resp, err := cl.RollbackAll(a.ctx, c.Redemption, req, keyOption(c.Key)...)
	if err != nil {
		return err
	}

	return a.show(resp, func(t *table) {
		for i := range resp.Rollbacks {
			if i > 0 {
				t.blank()
			}
			showRollback(t, &resp.Rollbacks[i])
		}
	})
}

func showRollback(t *table, r *wire.Rollback) {
	code, currency := r.RelatedObjectID, ""
	if r.Voucher != nil {
		code = r.Voucher.Code
	}
	if r.Order != nil {
		currency = r.Order.Currency
	}

	result := "rolled back"
	if r.Replayed {
		result = "already rolled back with this key"
	}

	t.field("Code", code)
	t.field("Result", result)
	t.field("Rollback", r.ID)
	if r.Gift != nil {
		t.field("Returned", formatMoney(r.Gift.Amount, currency))
	}
	showPoints(t, r.LoyaltyCard)
	if r.Voucher != nil {
		showUses(t, r.Voucher)
	}
	t.field("Notice", r.Notice)
	t.field("Key", r.IdempotencyKey)
}
