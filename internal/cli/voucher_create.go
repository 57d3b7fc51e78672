package cli

import (
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/wire"
)

type voucherCreateCmd struct {
	connection
	Code string `arg:"" optional:"" help:"Code to create. Generated if omitted."`
	terms
	Balance *minorUnits `help:"Create a gift card with this balance, in minor units." placeholder:"N" xor:"discount"`
	Key     string      `help:"Idempotency key, generated if omitted. After exit code 6, retry with the same key." placeholder:"KEY"`
	Events  int         `hidden:"" default:"100"` // for showNamedCreate
}

// Help is the detailed help, which kong prints after the summary.
func (c *voucherCreateCmd) Help() string {
	return "Requires --percent, --amount or --balance. For example:\n\n" +
		"    scrip voucher create AUTUMN-10 --percent 10 --limit 1000"
}

func (c *voucherCreateCmd) Run(a *app) error {
	if c.Code == "" && c.Balance == nil && c.isEmpty() {
		return c.showNamedCreate(a)
	}
	req, err := c.request()
	if err != nil {
		return err
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	from, until, err := c.dates(func() (string, error) { return zoneOfProject(a.ctx, cl) })
	if err != nil {
		return err
	}
	req.StartDate, req.ExpirationDate = from.Or(0), until.Or(0)
	out, err := cl.CreateVoucher(a.ctx, c.Code, req, keyOption(c.Key)...)
	if err != nil {
		return err
	}
	return showSavedVoucher(a, cl, out)
}

// request builds the request without its dates, which depend on the project's time zone.
func (c *voucherCreateCmd) request() (*wire.VoucherCreate, error) {
	limits, limitsErr := c.limits()
	discount, discountErr := c.discount()
	active, activeErr := c.active()
	if err := errors.Join(limitsErr, discountErr, activeErr); err != nil {
		return nil, err
	}
	req := &wire.VoucherCreate{
		Redemption: wire.RedemptionLimit{Quantity: limits.Quantity, PerCustomer: limits.PerCustomer},
		Active:     active,
	}
	switch {
	case discount != nil:
		req.Type, req.Discount = wire.VoucherDiscount, discount
	case c.Balance != nil:
		req.Type, req.Gift = wire.VoucherGift, &wire.Gift{Amount: wire.Some(int64(*c.Balance))}
	default:
		return nil, usage(errors.New("set --percent or --amount for a discount code, or --balance for a gift card"))
	}
	if len(c.Metadata) > 0 {
		req.Metadata = metadataOf(c.Metadata)
	}
	return req, nil
}

// showNamedCreate keeps `scrip voucher CODE` working when the code is "create".
func (c *voucherCreateCmd) showNamedCreate(a *app) error {
	show := voucherCmd{connection: c.connection, Code: "create", Events: c.Events}
	if err := show.Run(a); err != nil {
		return fmt.Errorf("%w; to create a voucher, pass a code and --percent, --amount or --balance", err)
	}
	return nil
}
