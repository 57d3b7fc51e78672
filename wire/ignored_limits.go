package wire

import (
	"reflect"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/columnname"
)

// Some unknown fields would limit an offer or a refund, but v1.2.0 accepted and ignored them.
// Whether they are an error depends on the project, so Decode only records the path of the first
// one in the request's IgnoredLimit field.

const (
	offerLimitWords  = " duration months weeks cycles recurring repeating renewals cap budget threshold applicable inapplicable eligible eligibility "
	refundFeeWords   = " fee fees restocking deduct deduction "
	refundLimitWords = refundFeeWords + "amount percent percentage credits "
)

// isIgnoredLimit reports whether an unknown field of the given type would limit an offer or refund.
func isIgnoredLimit(typeName, name string, value []byte) bool {
	if isEmptyValue(value) {
		return false
	}
	mentions := func(list string) bool {
		return slices.ContainsFunc(vocabulary.Words(name), func(word string) bool { return hasWord(list, word) })
	}
	switch typeName {
	case "VoucherCreate", "VoucherUpdate", "CampaignCreate", "CampaignUpdate", "CampaignVoucher",
		"PromotionTierCreate", "PromotionTierUpdate", "PromotionAction", "GenerateRequest",
		"EarningRuleCreate", "EarningRuleUpdate":
		return mentions(offerLimitWords) && string(value) != `"forever"` || name == "bundle" || name == "customers" || name == "validation_rule_id"
	case "CampaignLimit": // clients may send a LimitUsage back
		return !slices.Contains([]string{"used", "locked", "used_up", "all_reserved", "until"}, name)
	case "DiscountBuy", "DiscountAmounts", "ValidityTimeframe", "ValidityHours", "DailyHours":
		return true
	case "DiscountTarget", "DiscountUnits":
		return columnname.MayBeSignificant(name)
	case "ReturnRequest":
		return mentions(refundLimitWords)
	case "ReturnItem": // clients may send an order line back, with its amount
		return mentions(refundFeeWords)
	}
	return false
}

// within decodes the value at one path element, and prefixes the path of an ignored limit inside it.
func (d *reflectDecoder) within(element func() string, v reflect.Value, opts tagOptions) *FieldError {
	before := d.r.ignoredLimit
	err := d.value(v, opts)
	if found := d.r.ignoredLimit; found != before {
		d.r.ignoredLimit = PrefixField(element(), &FieldError{Field: found}).Field
	}
	return err
}

// reportIgnoredLimit stores the recorded path in the request, if it has a field for it.
// In a list, the element that the path names receives it.
func (d *reflectDecoder) reportIgnoredLimit(request reflect.Value) {
	if d.r.ignoredLimit != "" && request.Kind() == reflect.Slice {
		for i := range request.Len() {
			if strings.HasPrefix(d.r.ignoredLimit, IndexPath(i)) {
				d.reportIgnoredLimit(request.Index(i))
			}
		}
	}
	if d.r.ignoredLimit == "" || request.Kind() != reflect.Struct {
		return
	}
	if field := request.FieldByName("IgnoredLimit"); field.IsValid() {
		field.SetString(d.r.ignoredLimit)
	}
}
