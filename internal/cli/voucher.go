package cli

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

type voucherCmd struct {
	connection
	Code   string `arg:"" help:"Code or voucher ID."`
	Events int    `help:"Maximum number of timeline events." default:"100" placeholder:"N"`
}

type voucherState struct {
	Voucher  *wire.Voucher `json:"voucher"`
	Timeline []wire.Event  `json:"timeline"` // nil if unavailable
	// More reports that the timeline is truncated.
	More bool `json:"more"`
}

func (c *voucherCmd) Run(a *app) error {
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	out := voucherState{Timeline: []wire.Event{}}
	if out.Voucher, err = cl.Voucher(a.ctx, c.Code); err != nil {
		return err
	}
	currency, err := currencyOf(a.ctx, cl, out.Voucher)
	if err != nil {
		return err
	}
	timelineErr := c.loadTimeline(a.ctx, cl, &out)
	if timelineErr != nil && !client.IsUnavailable(timelineErr) {
		return timelineErr
	}
	closed, err := closedCampaign(a.ctx, cl, out.Voucher)
	if err != nil {
		return err
	}
	err = a.show(out, func(t *table) {
		showVoucher(t, out.Voucher, currency)
		t.field("Campaign is", closed)
		t.blank()
		for i := range out.Timeline {
			showEvent(t, &out.Timeline[i], currency)
		}
		if out.More {
			t.row("…", "and more; see --events")
		}
	})
	if timelineErr != nil {
		err = errors.Join(err, fmt.Errorf("cannot show the code's timeline: %w", timelineErr))
	}
	return err
}

// loadTimeline loads the timeline, leaving it nil on error.
func (c *voucherCmd) loadTimeline(ctx context.Context, cl *client.Client, out *voucherState) error {
	read := func(p client.Page) (*wire.List[wire.Event], error) { return cl.Timeline(ctx, c.Code, p) }
	for e, err := range client.Each(client.Page{Limit: min(max(c.Events, 1), 100)}, read) {
		if err != nil {
			out.Timeline = nil
			return err
		}
		if out.More = len(out.Timeline) == c.Events; out.More {
			break
		}
		out.Timeline = append(out.Timeline, e)
	}
	return nil
}

// closedCampaign returns why v's campaign blocks redemption, or "".
func closedCampaign(ctx context.Context, cl *client.Client, v *wire.Voucher) (string, error) {
	if v.CampaignID == "" {
		return "", nil
	}
	m, err := cl.Campaign(ctx, v.CampaignID)
	switch {
	case client.IsNotFound(err):
		return "deleted", nil
	case err != nil:
		return "", err
	}
	return inactiveReason(m), nil
}

// inactiveReason returns why m is currently inactive, or "".
func inactiveReason(m *wire.Campaign) string {
	now := wire.Time(time.Now().UnixMilli())
	switch {
	case m.ExpirationDate != 0 && m.ExpirationDate <= now:
		return "expired since " + m.ExpirationDate.String()
	case m.StartDate > now:
		return "inactive until " + m.StartDate.String()
	case !m.Active:
		return "disabled"
	}
	return ""
}

// showVoucher prints a voucher. currency is that of its amounts.
func showVoucher(t *table, v *wire.Voucher, currency string) {
	t.field("Code", v.Code)
	t.field("State", stateOf(v))
	t.field("Campaign", v.Campaign)
	t.field("Type", v.Type)
	if v.Discount != nil {
		t.field("Discount", discountText(v.Discount, currency))
	}
	if g := v.Gift; g != nil {
		t.field("Balance", formatMoney(g.Balance.Or(0), g.Currency)+" of "+formatMoney(g.Amount.Or(0), g.Currency))
	}
	if l := v.LoyaltyCard; l != nil {
		t.field("Balance", fmt.Sprintf("%d of %d points", l.Balance.Or(0), l.Points.Or(0)))
		if n, ok := l.NextExpirationPoints.Get(); ok {
			t.field("Expiring", fmt.Sprintf("%d points on %s", n, l.NextExpirationDate))
		}
	}
	showUses(t, v)
	t.field("Holder", holderText(v))
	t.field("Starts", v.StartDate)
	t.field("Expires", v.ExpirationDate)
	if len(v.Metadata) > 0 {
		t.field("Metadata", string(v.Metadata))
	}
	t.field("Id", v.ID)
	t.field("Created", v.CreatedAt)
}

func holderText(v *wire.Voucher) string {
	if v.HolderOnly && v.HolderID == "" {
		return "unassigned; only an owner can redeem"
	}
	return v.HolderID
}

// stateOf returns v's own state, ignoring its campaign.
func stateOf(v *wire.Voucher) string {
	now := wire.Time(time.Now().UnixMilli())
	switch {
	case v.Deleted:
		return "deleted"
	case !v.Active:
		return "disabled"
	case v.ExpirationDate != 0 && v.ExpirationDate <= now:
		return "expired"
	case v.StartDate > now:
		return "enabled, not yet started"
	}
	return "enabled"
}

func showUses(t *table, v *wire.Voucher) {
	if v.Redemption == nil {
		return
	}
	t.field("Used", fmt.Sprintf("%d of %s", v.Redemption.RedeemedQuantity, usesText(v.Redemption.Quantity, v.Redemption.PerCustomer)))
}

func usesText(quantity, perCustomer wire.Opt[int64]) string {
	text := "unlimited uses"
	if q, ok := quantity.Get(); ok {
		text = strconv.FormatInt(q, 10) + " uses"
	}
	if n, ok := perCustomer.Get(); ok {
		text += fmt.Sprintf(", at most %d per customer", n)
	}
	return text
}

func discountText(d *wire.Discount, currency string) string {
	text := strings.TrimSpace(fmt.Sprintf("%s %s %s", d.Type, d.Effect, d.UnitType))
	switch d.Type {
	case wire.DiscountAmount:
		text = formatMoney(d.AmountOff.Or(0), currency) + " off"
	case wire.DiscountPercent:
		text = string(wire.AppendPercent(nil, d.PercentOff.Or(0))) + " % off"
		if limit, ok := d.AmountLimit.Get(); ok {
			text += ", at most " + formatMoney(limit, currency)
		}
	case wire.DiscountFixed:
		text = "fixed price " + formatMoney(d.FixedAmount.Or(0), currency)
	}
	if d.Type != wire.DiscountUnit && d.Effect != "" && d.Effect != wire.EffectApplyToOrder {
		text += ", " + d.Effect
	}
	for i := range d.Units {
		text += " " + d.Units[i].UnitType
	}
	for i := range d.Amounts {
		a := &d.Amounts[i]
		text += ", or " + formatMoney(a.AmountOff.Or(0)+a.FixedAmount.Or(0)+a.AmountLimit.Or(0), a.Currency)
	}
	for i, item := range d.Bundle {
		if i == 0 {
			text += fmt.Sprintf(", per bundle of %d", item.Quantity)
		} else {
			text += fmt.Sprintf(" + %d", item.Quantity)
		}
	}
	if buy := d.Buy; buy != nil {
		text += buyText(buy, currency)
	}
	if same := d.Same.Or(""); same != "" {
		text += ", counted per " + same
	}
	return text
}

func buyText(buy *wire.DiscountBuy, currency string) string {
	set := fmt.Sprintf("%d paid units", buy.Quantity.Value)
	if buy.Amount.Set {
		set = formatMoney(buy.Amount.Value, currency) + " spent"
	}

	if buy.Repeat.Value > 1 {
		set = "every " + set
	}

	if buy.Get.Set {
		return fmt.Sprintf(", on up to %d more units for %s", buy.Get.Value, set)
	}

	return ", for " + set
}

// currencyOf returns v's currency. Discounts default to the project's.
func currencyOf(ctx context.Context, cl *client.Client, v *wire.Voucher) (string, error) {
	if v.Gift != nil {
		return v.Gift.Currency, nil
	}
	return discountCurrency(ctx, cl, v.Discount)
}

func discountCurrency(ctx context.Context, cl *client.Client, d *wire.Discount) (string, error) {
	switch {
	case d == nil:
		return "", nil
	case d.Currency != "":
		return d.Currency, nil
	}
	project, err := cl.Project(ctx)
	if err != nil {
		return "", err
	}
	return project.Currency, nil
}
