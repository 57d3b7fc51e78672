package cli

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

type voucherCmds struct {
	Create voucherCreateCmd `cmd:"" help:"Create a standalone discount code or gift card."`
	Show   voucherCmd       `cmd:"" default:"withargs" help:"Show a voucher's state and timeline."`
	Set    voucherSetCmd    `cmd:"" help:"Update a code's limits, discount, dates or metadata, or enable or disable it."`
}

// terms holds the value, limit and validity flags of codes and campaigns.
type terms struct {
	Limit       string            `help:"Redemption limit per code, or none for unlimited." placeholder:"N"`
	PerCustomer string            `help:"Redemption limit per code and customer, or none for unlimited." placeholder:"N"`
	Percent     string            `help:"Percentage discount, such as 20 or 12.5." placeholder:"N" xor:"discount"`
	Amount      *minorUnits       `help:"Fixed discount in minor units: 500 is 5.00 USD." placeholder:"N" xor:"discount"`
	From        string            `help:"Start date (2027-01-31) or time (2027-01-31T09:00:00Z), or none." placeholder:"DATE"`
	Until       string            `help:"Last valid day or expiration time, or none." placeholder:"DATE"`
	Active      string            `help:"Enable or disable redemption: true or false." placeholder:"BOOL"`
	Metadata    map[string]string `help:"Metadata to set, such as source=flyer. Other keys are unchanged." placeholder:"KEY=VALUE"`
}

type voucherSetCmd struct {
	connection
	Code string `arg:"" help:"Code or voucher ID."`
	terms
}

// Run sends only the changed fields.
func (c *voucherSetCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	req := &wire.VoucherUpdate{}
	if req.Redemption, err = c.limits(); err == nil {
		req.Discount, err = c.discount()
	}
	if err == nil {
		req.Active, err = c.active()
	}
	if err == nil && (c.From != "" || c.Until != "") {
		zone := func() (string, error) { return zoneOfVoucher(a.ctx, cl, c.Code) }
		req.StartDate, req.ExpirationDate, err = c.dates(zone)
	}
	if err != nil {
		return err
	}
	if c.isEmpty() {
		return c.noChangeError()
	}
	if len(c.Metadata) > 0 {
		req.Metadata = wire.Some(metadataOf(c.Metadata))
	}
	out, err := cl.UpdateVoucher(a.ctx, c.Code, req)
	if err != nil {
		return c.withBalanceHint(a.ctx, cl, req, err)
	}
	return showSavedVoucher(a, cl, out)
}

// showSavedVoucher prints a created or updated voucher with the server's notices.
func showSavedVoucher(a *app, cl *client.Client, out *wire.Voucher) error {
	currency, err := currencyOf(a.ctx, cl, out)
	if err != nil {
		return err
	}
	return a.show(out, func(t *table) {
		showVoucher(t, out, currency)
		for _, notice := range out.Notices {
			t.field("Notice", notice)
		}
	})
}

// withBalanceHint explains balance adjustment if the user tried to set a discount on a card.
func (c *voucherSetCmd) withBalanceHint(ctx context.Context, cl *client.Client, req *wire.VoucherUpdate, refused error) error {
	if req.Discount == nil || !client.Is(refused, wire.KeyInvalidVoucher) {
		return refused
	}
	card, err := cl.Voucher(ctx, c.Code)
	if err != nil || card.Type == wire.VoucherDiscount {
		return refused // more useful than a lookup error
	}
	return fmt.Errorf(`%w. To adjust a card's balance, send {"amount": 1000} or {"amount": -1000} to POST /v1/vouchers/%s/balance`,
		refused, url.PathEscape(card.Code))
}

func (c *terms) isEmpty() bool {
	return c.Limit+c.PerCustomer+c.Percent+c.From+c.Until+c.Active == "" && c.Amount == nil && len(c.Metadata) == 0
}

func (c *terms) noChangeError() error {
	return usage(errors.New("specify at least one change, such as --limit 200 --percent 20 --until 2027-01-31"))
}

func (c *terms) limits() (out wire.RedemptionLimitEdit, err error) {
	if out.Quantity, err = parseLimit("--limit", c.Limit); err == nil {
		out.PerCustomer, err = parseLimit("--per-customer", c.PerCustomer)
	}
	return out, err
}

func parseLimit(flag, text string) (wire.Opt[int64], error) {
	switch text {
	case "":
		return wire.Opt[int64]{}, nil
	case "none":
		return wire.Cleared[int64](), nil
	}
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < 1 {
		return wire.Opt[int64]{}, usage(fmt.Errorf("%s %s: expected a positive integer, or none for unlimited", flag, text))
	}
	return wire.Some(n), nil
}

func (c *terms) discount() (*wire.Discount, error) {
	switch {
	case c.Amount != nil:
		return &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some(int64(*c.Amount))}, nil
	case c.Percent != "":
		var percent wire.Percent
		// accept 20% and 12,5, as imports do
		number := strings.TrimSpace(strings.TrimSuffix(strings.TrimSpace(c.Percent), "%"))
		if err := percent.UnmarshalJSON([]byte(strings.Replace(number, ",", ".", 1))); err != nil {
			return nil, usage(fmt.Errorf("--percent %s: expected a number such as 20 or 12.5", c.Percent))
		}
		return &wire.Discount{Type: wire.DiscountPercent, PercentOff: wire.Some(percent)}, nil
	}
	return nil, nil
}

func (c *terms) active() (wire.Opt[bool], error) {
	if c.Active == "" {
		return wire.Opt[bool]{}, nil
	}
	on, ok := spelling.YesNo(c.Active)
	if !ok {
		return wire.Opt[bool]{}, usage(fmt.Errorf("--active %s: expected true or false", c.Active))
	}
	return wire.Some(on), nil
}

// dates parses --from and --until. Bare dates cover whole days in zone, which is called only if
// needed.
func (c *terms) dates(zone func() (string, error)) (from, until wire.Opt[wire.Time], err error) {
	if from, err = parseDate("--from", c.From, 0, zone); err == nil {
		until, err = parseDate("--until", c.Until, 1, zone)
	}
	return from, until, err
}

// parseDate parses a timestamp, or a date as its midnight plus days.
func parseDate(flag, text string, days int, zone func() (string, error)) (wire.Opt[wire.Time], error) {
	switch text {
	case "":
		return wire.Opt[wire.Time]{}, nil
	case "none":
		return wire.Cleared[wire.Time](), nil
	}
	if day, err := time.Parse(time.DateOnly, text); err == nil {
		name, err := zone()
		if err != nil {
			return wire.Opt[wire.Time]{}, err
		}
		place, err := time.LoadLocation(name)
		if err != nil {
			return wire.Opt[wire.Time]{}, fmt.Errorf("%s %s: the time zone %s is not installed on this machine; use a timestamp such as %sT00:00:00Z", flag, text, name, text)
		}
		return wire.Some(wire.Time(time.Date(day.Year(), day.Month(), day.Day()+days, 0, 0, 0, 0, place).UnixMilli())), nil
	}
	at, err := wire.ParseTime(text)
	if err != nil {
		return wire.Opt[wire.Time]{}, usage(fmt.Errorf("%s %s: expected a date (2027-01-31), a timestamp (2027-01-31T09:00:00Z) or none", flag, text))
	}
	return wire.Some(at), nil
}

// zoneOfVoucher returns the campaign's time zone, or else the project's.
func zoneOfVoucher(ctx context.Context, cl *client.Client, code string) (string, error) {
	voucher, err := cl.Voucher(ctx, code)
	if err != nil {
		return "", err
	}
	if voucher.CampaignID != "" {
		return zoneOfCampaign(ctx, cl, voucher.CampaignID)
	}
	return zoneOfProject(ctx, cl)
}

func zoneOfCampaign(ctx context.Context, cl *client.Client, ref string) (string, error) {
	campaign, err := cl.Campaign(ctx, ref)
	switch {
	case err != nil:
		return "", err
	case campaign.TimeZone != "":
		return campaign.TimeZone, nil
	}
	return zoneOfProject(ctx, cl)
}

func zoneOfProject(ctx context.Context, cl *client.Client) (string, error) {
	project, err := cl.Project(ctx)
	if err != nil {
		return "", err
	}
	return project.TimeZone, nil
}
