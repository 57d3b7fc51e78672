package main

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// The shop service's responses have the shape and about the size of Scrip's. The benchmark's
// strings need no escaping.

const (
	emptyListJSON     = `{"object":"list","data_ref":"data","data":[],"total":0}`
	stackingRulesJSON = `{"redeemables_limit":30,"applicable_redeemables_limit":30,"applicable_redeemables_per_category_limit":30,` +
		`"applicable_exclusive_redeemables_limit":1,"applicable_exclusive_redeemables_per_category_limit":1,"exclusive_categories":[],` +
		`"joint_categories":[],"redeemables_application_mode":"ALL","redeemables_sorting_rule":"REQUESTED_ORDER",` +
		`"applicable_redeemables_category_limits":{},"redeemables_no_effect_rule":"SKIP","no_effect_skip_categories":[],` +
		`"no_effect_redeem_anyway_categories":[],"redeemables_products_application_mode":"STACK",` +
		`"redeemables_rollback_order_mode":"WITH_ORDER","gift_cards":"LAST","conflict_rule":"BEST_DEAL"}`
)

func appendTexts(b []byte, texts ...string) []byte {
	for _, text := range texts {
		b = append(b, text...)
	}

	return b
}

func appendNumber(b []byte, before string, n int64) []byte {
	return strconv.AppendInt(append(b, before...), n, 10)
}

func (p *servicePromotion) renderDiscount() string {
	targets := make([]string, len(p.Products))
	for i, product := range p.Products {
		targets[i] = `{"object":"product","source_id":"` + product + `"}`
	}

	return fmt.Sprintf(`{"discount":{"type":"PERCENT","effect":"APPLY_TO_ITEMS","percent_off":%d,"applicable_to":[%s],"evaluation":3}}`,
		p.Percent, strings.Join(targets, ","))
}

// appendTotals opens an order object.
func (c *serviceCart) appendTotals(b []byte, status string) []byte {
	discount := c.ItemsDiscount + c.codeDiscount

	b = appendTexts(b, `{"source_id":"`, c.SourceID, `","status":"`, status)
	b = appendNumber(b, `","currency":"USD","amount":`, c.Amount)
	b = appendNumber(b, `,"initial_amount":`, c.Amount)
	b = appendNumber(b, `,"discount_amount":`, c.codeDiscount)
	b = appendNumber(b, `,"items_discount_amount":`, c.ItemsDiscount)
	b = appendNumber(b, `,"total_discount_amount":`, discount)
	b = appendNumber(b, `,"total_amount":`, c.Amount-discount)
	b = appendNumber(b, `,"applied_discount_amount":`, c.codeDiscount)
	b = appendNumber(b, `,"items_applied_discount_amount":`, c.ItemsDiscount)
	b = appendNumber(b, `,"total_applied_discount_amount":`, discount)

	return append(b, `,"metadata":{},"customer_id":null,"referrer_id":null,"object":"order"`...)
}

// appendItems splits the code's discount among the lines, so that the shares add up.
func (c *serviceCart) appendItems(b []byte) []byte {
	var subtotals, shared int64

	b = append(b, `,"items":[`...)
	for i, line := range c.Lines {
		amount := line.Quantity * line.Price
		subtotals += amount - line.Discount
		share := c.codeDiscount*subtotals/max(1, c.Amount-c.ItemsDiscount) - shared
		shared += share

		if i > 0 {
			b = append(b, ',')
		}
		b = appendTexts(b, `{"source_id":"`, line.Product, `","related_object":"product","product":{"source_id":"`, line.Product)
		b = appendNumber(b, `"},"quantity":`, line.Quantity)
		b = appendNumber(b, `,"price":`, line.Price)
		b = appendNumber(b, `,"amount":`, amount)
		b = appendNumber(b, `,"applied_discount_amount":`, line.Discount)
		b = appendNumber(b, `,"total_applied_discount_amount":`, line.Discount+share)
		b = appendNumber(b, `,"subtotal_amount":`, amount-line.Discount)
		if line.Offer != "" {
			b = appendNumber(b, `,"discount_amount":`, line.Discount)
			b = appendTexts(b, `,"adjustments":[{"offer":"`, line.Offer)
			b = appendNumber(b, `","quantity":`, line.Quantity)
			b = append(appendNumber(b, `,"amount":`, line.Discount), `}]`...)
		}
		b = append(b, `,"object":"order_item"}`...)
	}

	return append(b, ']')
}

func (c *serviceCart) appendOrder(b []byte, code, status string) []byte {
	b = c.appendItems(c.appendTotals(append(b, `,"order":`...), status))

	b = append(b, `,"offers":[`...)
	for _, offer := range c.offers {
		b = appendTexts(b, `{"id":"`, offer.ID, `","object":"promotion_tier","name":"`, offer.Name)
		b = append(appendNumber(b, `","automatic":true,"level":"ITEM","amount":`, offer.discount), `},`...)
	}
	b = appendTexts(b, `{"id":"`, code)

	return append(appendNumber(b, `","object":"voucher","level":"ORDER","amount":`, c.codeDiscount), `}]}`...)
}

func (c *serviceCart) appendValidation(b []byte, r *shopRequest) []byte {
	code, now := r.Redeemables[0].ID, time.Now().UTC()

	b = appendTexts(b, `{"valid":true,"redeemables":[{"status":"APPLICABLE","id":"`, code, `","object":"voucher","order":`)
	b = c.appendTotals(b, wire.OrderCreated)
	b = appendNumber(b, `},"result":{"discount":{"type":"PERCENT","effect":"APPLY_TO_ORDER","percent_off":`, c.codePercent)
	b = append(b, `}},"applicable_to":`+emptyListJSON+`,"inapplicable_to":`+emptyListJSON+`}`...)

	for _, offer := range c.offers {
		b = appendTexts(b, `,{"status":"APPLICABLE","id":"`, offer.ID, `","object":"promotion_tier","order":`)
		b = appendTexts(c.appendTotals(b, wire.OrderCreated), `},"result":`, offer.discountJSON, `}`)
	}

	b = c.appendOrder(append(b, ']'), code, wire.OrderCreated)
	if r.Session.Key != "" {
		b = appendTexts(b, `,"session":{"key":"`, r.Session.Key, `","type":"LOCK","ttl":900,"ttl_unit":"SECONDS","expires_at":"`,
			now.Add(15*time.Minute).Format(time.RFC3339), `"}`)
	}

	return appendTexts(b, `,"as_of":"`, now.Format(time.RFC3339), `","stacking_rules":`+stackingRulesJSON+`}`)
}
