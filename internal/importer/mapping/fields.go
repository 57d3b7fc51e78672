package mapping

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/wire"
)

// Meanings that only mappings have. The others are field names and wire's Means constants.
const (
	auto     = "auto" // removes an earlier or saved entry
	metadata = "metadata"
	ignore   = "ignore"
	fraction = "percent_fraction" // 0.2 is 20%
	integer  = "integer"          // the ID 17.0 is 17
	active   = "active"
	disabled = "disabled"
	keep     = "keep" // the opposite of skip
)

// File types with rules of their own, as in wire.ImportAnswer.List.
const (
	codeFile  = "codes"
	orderFile = "orders"
	planFile  = "promotions"
)

// columnFields lists the fields that a column can be mapped to, by file type.
var columnFields = map[string]string{
	codeFile: `code value percent_off percent_fraction amount_off discount_type voucher_type currency
		gift_balance gift_amount redeemed_amount loyalty_balance pin status values filled empty skip
		start_date expiration_date validity_day_of_week validity_hours redemption_quantity
		redemption_per_customer redeemed_quantity uses_left spent single_use once_per_customer first_order
		minimum_order_amount maximum_order_amount discount_amount_limit applicable_to collections
		combinable exclusive holder_source_id holder_email holder_phone addressed campaign category
		additional_info metadata ignore`,
	"customers": `source_id name name.first name.last email phone birthdate description address.line_1
		address.line_2 address.postal_code address.city address.state address.country metadata ignore`,
	"products": "source_id name price currency attributes image_url barcode variant_of metadata ignore",
	"skus":     "source_id product_id sku price currency attributes image_url barcode metadata ignore",
	orderFile: `source_id created_at created_time status cancelled_at currency total_amount amount discount_amount
		refunded_amount voucher_code customer.source_id customer.email customer.phone items.source_id
		items.name items.quantity items.price items.amount ignore`,
}

// setting is a choice that applies to a whole file. Most are named after a question kind.
type setting struct{ name, files, options string }

var settings = [...]setting{
	{"format", "codes orders", "none"},
	{wire.QuestionAmounts, "codes orders promotions", "major minor"},
	{wire.QuestionDates, "codes customers promotions", "dmy mdy ymd"},
	{wire.QuestionDates, orderFile, "dmy mdy"},
	{wire.QuestionGives, codeFile, "card discount percent_off"},
	{wire.QuestionLimited, codeFile, "card discount"},
	{wire.QuestionBalance, codeFile, "full spent skip amount_off"},
	{wire.QuestionMinus, codeFile, "owed spent"},
	{wire.QuestionLimit, codeFile, "once unlimited once_each"},
	{wire.QuestionZero, codeFile, "used_up unlimited"},
	{wire.QuestionTwice, codeFile, "first last skip"},
	{zeroPrice, planFile, zeroIsFree + " " + zeroIsRegular},
	{"total", orderFile, "lines zero"},
	{"ids", "customers products skus orders", "text integer"},
}

// settingOptions returns nil if the file type has no such setting.
func (t *Talk) settingOptions(name string) []string {
	for _, s := range t.settings {
		if s.name == name && strings.Contains(s.files, t.list) {
			return strings.Fields(s.options)
		}
	}
	return nil
}

// applySetting stores a setting, from a mapping or an answer, where the reader expects it.
func applySetting(how *wire.ImportReading, name, means string) {
	targets := map[string]*string{
		"format": &how.From, wire.QuestionAmounts: &how.Amounts, wire.QuestionDates: &how.Dates,
		wire.QuestionGives: &how.NoKind, wire.QuestionLimited: &how.Limited, wire.QuestionBalance: &how.NoBalance,
		wire.QuestionMinus: &how.Minus, wire.QuestionLimit: &how.NoLimit, wire.QuestionZero: &how.ZeroLimit,
	}
	if to := targets[name]; to != nil && *to == "" { // the request's own parameters take precedence
		*to = means
	}
}

// valueOptions lists the meanings of one value in a column that is mapped to field.
func valueOptions(file, field, value string) []string {
	const types = "percent_off amount_off discount card free_shipping metadata"
	options := keep
	switch {
	case file == planFile:
		if field == planfile.Type {
			options = strings.Join(planfile.Types(), " ")
		}
	case field == "status" && file == orderFile:
		options = "paid fulfilled pending cancelled refunded"
	case field == "status":
		options = "active disabled used"
	case field == wire.MeansValues:
		options = "active disabled"
	case value == "":
	case field == "value", field == wire.MeansPercent, field == wire.MeansAmount:
		options += " free_shipping"
	case value == "fixed" && (field == "type" || field == "discount_type"):
		options = types + " fixed_price"
	case isTypeField(field):
		options = types
	}
	return append(strings.Fields(options), wire.MeansSkip)
}

func isTypeField(field string) bool {
	return slices.Contains([]string{"type", "discount_type", "voucher_type", "unit"}, field)
}

func isIDField(field string) bool {
	return field == "product_id" || strings.HasSuffix(field, "source_id")
}

// isShared reports whether several columns can have the meaning.
func isShared(field string) bool {
	return slices.Contains([]string{metadata, ignore, wire.MeansValues, wire.MeansFilled, wire.MeansEmpty, wire.MeansSkip}, field)
}
