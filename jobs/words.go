package jobs

import (
	"regexp"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// Who brings a table knows its columns, and no fields of the API.

// columnsOf are the columns for what a request says in a field. The first one that the file has is meant, or else
// the first.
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

// fieldPath is a field of a request in a message, as redemption.redeemed_by[0].
var fieldPath = regexp.MustCompile(`\b(?:[a-z]+_[a-z_]+|(?:redemption|gift|loyalty_card|discount|holder))(?:\.[a-z_]+)?(?:\[[0-9]+\])?(?:\.[a-z_]+)?`)

// inColumns says what is wrong with a row in the words of its file. header is what the file calls a column of
// the docs; "" for one that it does not have.
func inColumns(e *wire.Error, header func(column string) string) string {
	if header == nil { // a list in JSON
		return Sentence(e)
	}
	own := *e
	own.Field = columnOf(e.Field, header)
	text := fieldPath.ReplaceAllStringFunc(strings.TrimPrefix(strings.TrimPrefix(Sentence(&wire.Error{Message: e.Message, Details: e.Details}), e.Field), " "), func(path string) string {
		if !strings.ContainsAny(path, "._") {
			return path // a word
		}
		return columnOf(path, header)
	})
	own.Details = strings.ReplaceAll(text, "write null", "write unlimited")
	return Sentence(&own)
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
