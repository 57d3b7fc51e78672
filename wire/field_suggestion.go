package wire

import (
	"fmt"
	"strings"
)

// Suggestions for JSON fields that use a CSV column name or another system's name.

// termsInVoucher reports whether a request type nests its code terms under "voucher".
func termsInVoucher(typeName string) bool {
	return typeName == "CampaignCreate" || typeName == "CampaignUpdate"
}

// suggestField completes "did you mean" with the field for column, and an example.
func suggestField(typeName, column string, value []byte) string {
	example := string(value)
	switch column {
	case "currency":
		if termsInVoucher(typeName) {
			return "voucher.discount.currency or voucher.gift.currency?"
		}
		return "discount.currency or gift.currency?"
	case "schedule":
		return "validity_timeframe, validity_day_of_week or validity_hours?"
	case "campaign_terms":
		return "to create a campaign? Use POST /v1/campaigns."
	case "single_use", "once_per_customer":
		example = "1"
	case "blocked":
		example = "false"
	}
	if termsInVoucher(typeName) && column == "code" {
		return "to add a code to the campaign? Use POST /v1/campaigns/{id}/vouchers/{code}."
	}
	path := strings.Split(fieldOf(column), ".")
	if typeName == "VoucherUpdate" && path[0] == "gift" {
		return "to adjust a card's balance? Use POST /v1/vouchers/{code}/balance."
	}
	if termsInVoucher(typeName) && path[0] == "holder" {
		return "holder of a code? A campaign has none."
	}
	if termsInVoucher(typeName) && len(path) > 1 {
		if path = append([]string{"voucher"}, path...); path[1] == "gift" {
			path[2] = "amount" // initial value of each card
		}
	}
	field := strings.Join(path, ".") + "?"
	if len(example) >= shortValue || len(path) == 1 && example == string(value) {
		return field
	}
	for i := len(path) - 1; i >= 0; i-- {
		example = fmt.Sprintf("{%q: %s}", path[i], example)
	}
	return field + " Write " + example + "."
}

// fieldOf returns the voucher field path for a column.
func fieldOf(column string) string {
	switch column {
	case "voucher_type":
		return "type"
	case "customer_id":
		return "holder_id"
	case "value":
		return "discount or gift"
	case "blocked":
		return "active"
	case "money_origin":
		return "gift.origin"
	case "single_use", "uses_left":
		return "redemption.quantity"
	case "once_per_customer":
		return "redemption.per_customer"
	}
	for _, object := range []string{"redemption", "discount", "gift", "loyalty", "holder"} {
		if field, ok := strings.CutPrefix(column, object+"_"); ok {
			return strings.Replace(object, "loyalty", "loyalty_card", 1) + "." + field
		}
	}
	return column
}
