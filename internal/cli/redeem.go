package cli

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// cart holds the purchase flags of redeem and explain.
type cart struct {
	Customer string      `help:"Customer source ID." placeholder:"ID"`
	Amount   *minorUnits `help:"The order's amount in minor units: 1999 is 19.99 USD." placeholder:"N"`
	Currency string      `help:"Order currency (ISO 4217). Defaults to the project's currency." placeholder:"CODE"`
	OrderID  string      `help:"Your order ID." placeholder:"ID"`
	Credits  *int64      `help:"Amount to spend from a gift card, in minor units." placeholder:"N"`
	Points   *int64      `help:"Points to spend from a loyalty card." placeholder:"N"`
	PIN      string      `name:"pin" help:"Card PIN, if it has one." placeholder:"PIN"`
	Scanned  bool        `help:"The card was scanned rather than typed, so no PIN is required."`

	Item             []string          `help:"Line item as product, quantity and unit price, such as shoe:2:4999. Repeatable." placeholder:"PRODUCT:N:PRICE" sep:"none"`
	Metadata         map[string]string `help:"Redemption metadata, such as register=7." placeholder:"KEY=VALUE"`
	OrderMetadata    map[string]string `help:"Order metadata." placeholder:"KEY=VALUE"`
	CustomerMetadata map[string]string `help:"Customer metadata." placeholder:"KEY=VALUE"`
	Email            string            `help:"Customer email address." placeholder:"ADDRESS"`
}

// order returns nil if no order flag is set.
func (c *cart) order() (*wire.Order, error) {
	if c.Amount == nil && c.Currency == "" && c.OrderID == "" && len(c.Item)+len(c.OrderMetadata) == 0 {
		return nil, nil
	}
	order := &wire.Order{SourceID: c.OrderID, Currency: c.Currency, Metadata: metadataOf(c.OrderMetadata)}
	if c.Amount != nil {
		order.Amount = wire.Some(int64(*c.Amount))
	}
	for _, text := range c.Item {
		item, ok := parseItem(text)
		if !ok {
			return nil, usage(fmt.Errorf("--item %s: expected product, quantity and unit price in minor units, such as shoe:2:4999 or cheese:0.35:2400", text))
		}
		order.Items = append(order.Items, item)
	}
	return order, nil
}

// parseItem parses the value of --item. A quantity with a decimal point is a measure.
func parseItem(text string) (item wire.OrderItem, ok bool) {
	product, numbers, hasQuantity := strings.Cut(text, ":")
	quantity, price, hasPrice := strings.Cut(numbers, ":")

	var quantityErr, priceErr error

	item.SourceID, item.Quantity.Set, item.Price.Set = product, hasQuantity, hasPrice

	switch {
	case strings.Contains(quantity, "."):
		item.Measure, quantityErr = wire.ParseMeasure(quantity)
		item.Quantity.Value = min(int64(item.Measure), 1)
	case hasQuantity:
		item.Quantity.Value, quantityErr = strconv.ParseInt(quantity, 10, 64)
	}

	if hasPrice {
		item.Price.Value, priceErr = strconv.ParseInt(price, 10, 64)
	}

	return item, quantityErr == nil && priceErr == nil && item.Quantity.Value >= 0
}

// metadataOf encodes values as JSON, inferring numbers and booleans.
func metadataOf(values map[string]string) wire.Raw {
	if len(values) == 0 {
		return nil
	}
	object := map[string]any{}
	for key, text := range values {
		object[key] = text
		if text == "true" || text == "false" || text != "" && strings.ContainsAny(text[:1], "-0123456789") && json.Valid([]byte(text)) {
			object[key] = json.RawMessage(text)
		}
	}
	raw, err := json.Marshal(object)
	if err != nil {
		panic("cannot encode strings as JSON: " + err.Error())
	}
	return raw
}

func (c *cart) request(code string) (*wire.RedeemRequest, error) {
	order, err := c.order()
	if err != nil {
		return nil, err
	}
	req := client.ForCode(code, c.Customer, order)
	switch {
	case coupon.HasIDForm(coupon.PrefixTier, code):
		req.Redeemables[0].Object = wire.ObjectPromotionTier
	case coupon.HasIDForm(coupon.PrefixStack, code):
		req.Redeemables[0].Object = wire.ObjectPromotionStack
	}
	req.Metadata = metadataOf(c.Metadata)
	req.Redeemables[0].PIN, req.Redeemables[0].Scanned = c.PIN, c.Scanned
	if c.Email != "" || len(c.CustomerMetadata) > 0 {
		if req.Customer == nil {
			req.Customer = new(wire.Customer)
		}
		req.Customer.Email, req.Customer.Metadata = c.Email, metadataOf(c.CustomerMetadata)
	}
	if c.Credits != nil {
		req.Redeemables[0].Gift.Credits = wire.Some(*c.Credits)
	}
	if c.Points != nil {
		req.Redeemables[0].Reward.Points = wire.Some(*c.Points)
	}
	return req, nil
}

type redeemCmd struct {
	connection
	cart
	Code string `arg:"" help:"Code, or ID of a promotion tier or stack."`
	Key  string `help:"Idempotency key, generated if omitted. After exit code 6, retry with the same key." placeholder:"KEY"`
}

func (c *redeemCmd) Run(a *app) error {
	req, err := c.request(c.Code)
	if err != nil {
		return err
	}
	cl, err := c.client(a)
	if err != nil {
		return err
	}
	defer cl.Close()
	resp, err := cl.Redeem(a.ctx, req, keyOption(c.Key)...)
	if err != nil {
		return err
	}
	return a.show(resp, func(t *table) {
		for i := range resp.Redemptions {
			showRedemption(t, &resp.Redemptions[i])
		}
	})
}

func keyOption(key string) []client.Option {
	if key == "" {
		return nil
	}
	return []client.Option{client.Key(key)}
}

func showRedemption(t *table, r *wire.Redemption) {
	code, currency := r.RelatedObjectID, ""
	if r.Voucher != nil {
		code = r.Voucher.Code
	}
	if r.Order != nil {
		currency = r.Order.Currency
	}
	word := "redeemed"
	if r.Replayed {
		word = "already redeemed with this key; not redeemed again"
	}
	t.field("Code", code)
	t.field("Result", word)
	t.field("Redemption", r.ID)
	t.field("Date", r.Date)
	if r.Gift != nil {
		t.field("Taken", formatMoney(r.Gift.Amount, currency))
	}
	showPoints(t, r.LoyaltyCard)
	showOrder(t, r.Order)
	if r.Voucher != nil {
		showUses(t, r.Voucher)
	}
	t.field("Key", r.IdempotencyKey)
}

func showPoints(t *table, c *wire.LoyaltyCard) {
	if c != nil {
		t.field("Points", c.Points.Or(0))
	}
}

func showOrder(t *table, o *wire.OrderCalculated) {
	if o == nil {
		return
	}
	t.field("Order", formatMoney(o.Amount, o.Currency))
	t.field("Discount", formatMoney(o.TotalAppliedDiscountAmount, o.Currency))
	t.field("To pay", formatMoney(o.TotalAmount, o.Currency))
}
