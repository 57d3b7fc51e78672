package jobs

import (
	"regexp"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// columnsOf maps API fields to columns. The first one present in the file is used, or else the
// first.
var columnsOf = map[string][]string{
	"type":                         {"voucher_type", "type"},
	"redemption.quantity":          {"redemption_quantity", "uses_left", "single_use"},
	"redemption.per_customer":      {"redemption_per_customer", "once_per_customer"},
	"redemption.redeemed_quantity": {"redeemed_quantity", "spent"},
	"redemption.redeemed_by":       {"redeemed_by"},
	"gift":                         {"gift_balance", "gift_amount"},
	"gift.amount":                  {"gift_amount"},
	"gift.balance":                 {"gift_balance"},
	"gift.currency":                {"currency"},
	"loyalty_card":                 {"loyalty_balance", "loyalty_points"},
	"loyalty_card.points":          {"loyalty_points"},
	"loyalty_card.balance":         {"loyalty_balance"},
	"discount":                     {"discount", "value"},
	"discount.type":                {"discount_type"},
	"discount.percent_off":         {"value"},
	"discount.amount_off":          {"value"},
	"discount.fixed_amount":        {"value"},
	"discount.unit_off":            {"value"},
	"discount.amount_limit":        {"discount_amount_limit"},
	"discount.unit_type":           {"discount_unit_type"},
	"discount.effect":              {"discount_unit_effect"},
	"discount.currency":            {"currency"},
	"discount.applicable_to":       {"applicable_to"},
	"holder":                       {"holder_email", "holder_source_id", "holder_phone"},
	"holder.source_id":             {"holder_source_id"},
	"holder.email":                 {"holder_email"},
	"holder.phone":                 {"holder_phone"},
}

// fieldPath matches paths such as redemption.redeemed_by[0].
var fieldPath = regexp.MustCompile(`\b(?:[a-z]+_[a-z_]+|(?:redemption|gift|loyalty_card|discount|holder))(?:\.[a-z_]+)?(?:\[[0-9]+\])?(?:\.[a-z_]+)?`)

// errorWithColumns rewrites an error with the file's column names. header returns "" for absent columns.
func errorWithColumns(e *wire.Error, header func(column string) string) string {
	if header == nil { // JSON
		return Sentence(e)
	}
	clone := *e
	clone.Field = columnOf(e.Field, header)
	text := fieldPath.ReplaceAllStringFunc(strings.TrimPrefix(strings.TrimPrefix(Sentence(&wire.Error{Message: e.Message, Details: e.Details}), e.Field), " "), func(path string) string {
		if !strings.ContainsAny(path, "._") {
			return path // an ordinary word
		}
		return columnOf(path, header)
	})
	clone.Details = strings.ReplaceAll(text, "write null", "write unlimited")
	return Sentence(&clone)
}

func columnOf(field string, header func(column string) string) string {
	if field, _, _ = strings.Cut(field, "["); field == "" {
		return ""
	}
	columns := columnsOf[field]
	if columns == nil {
		columns = []string{field}
	}
	for _, column := range columns {
		if name := header(column); name != "" {
			return name
		}
	}
	return columns[0]
}
