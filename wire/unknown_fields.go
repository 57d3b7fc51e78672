package wire

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/api/dryrun"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/columnname"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Unknown fields are skipped (W4) unless their name suggests, or nearly matches, a limit,
// expiration, usage or discount. See names_table.go.

// misspelling is an unknown field that was probably meant for a known one.
type misspelling struct {
	key      string
	intended string
	index    int  // index of the field whose presence makes this harmless, or -1
	isAlias  bool // an alias rather than a typo
}

// findIntended finds what an unknown field of an object was probably meant for.
func (f *fields) findIntended(key []byte) (m misspelling, ok bool) {
	if f.object != "" {
		if m, ok := f.findAlias(key); ok {
			return m, true
		}
	}
	// its limit is under "redemption"
	ofOneCode := slices.Contains(f.names, "redemption") && !slices.Contains(f.names, "voucher")
	if i := f.names.misspelt(key); i >= 0 && !(ofOneCode && f.names[i] == "limits" && f.checkUnknown != nil) {
		return misspelling{string(key), f.names[i], i, false}, true
	}
	return m, false
}

func (f *fields) findAlias(key []byte) (m misspelling, ok bool) {
	if fieldAliases[f.object] == nil {
		return m, false
	}

	name := aliasedField(f.object, string(key))
	part, _, _ := strings.Cut(name, ".")
	return misspelling{string(key), name, slices.Index(f.names, part), true}, name != ""
}

// unknown skips an unknown field and records near misses.
func (f *fields) unknown() *FieldError {
	if f.isOrderCustomer() {
		return f.decodeOrderCustomer()
	}

	f.noteDryFlag()
	f.noteSkipped()

	var m misspelling
	meant := false
	if !f.loose {
		m, meant = f.findIntended(f.it.key)
	} else if f.object != "" {
		m, meant = f.findAlias(f.it.key)
	}
	// "balance" marks a card echoed from a response, which requests nothing.
	f.echoed = f.echoed || string(f.it.key) == "balance"
	if !meant && f.checkUnknown == nil && !f.strict {
		if f.r.d.Skip() != nil {
			return syntaxErr()
		}
		return nil
	}
	key := string(f.it.key)
	f.r.d.Next()
	value, err := f.r.d.Raw()
	if err != nil {
		return syntaxErr()
	}
	if !meant {
		if f.r.ignoredLimit == "" && isIgnoredLimit(f.object, key, value) {
			f.r.ignoredLimit = spelling.Truncate(key)
		}
		if f.checkUnknown == nil {
			return nil
		}
		return PrefixField(spelling.Truncate(key), f.checkUnknown(key, value))
	}
	if m.intended == dryrun.Name && dryrun.IsOff(value) {
		return nil
	}
	if !isEmptyValue(value) || m.intended == "active" && string(value) == "false" {
		f.misspelt = append(f.misspelt, m)
	}
	return nil
}

// nearMiss rejects the first recorded near miss. Redemptions, which carry whole carts, reject it
// only if the intended field is missing.
func (f *fields) nearMiss() *FieldError {
	for _, m := range f.misspelt {
		there := m.index >= 0 && (f.seen&^f.null)&(f.harmlessWith|1<<m.index) != 0
		if there && !f.strict || f.echoed && m.isAlias {
			continue
		}
		return fieldErr(KeyInvalidPayload, spelling.Truncate(m.key), "is not known; did you mean %q?", m.intended)
	}
	return nil
}

// responseOnlyFields lists the types that define a code's value and usage limit. Their unknown fields are
// rejected, since they may reduce the value. The listed Scrip and Voucherify response fields may be
// echoed back.
var responseOnlyFields = map[string]fieldNames{
	"Gift":                {"object"},
	"GiftAmount":          {"object", "effect", "locked_balance", "origin"},
	"LoyaltyCard":         {"object", "subtracted_points"},
	"RedemptionLimit":     redemptionResponseFields,
	"RedemptionLimitEdit": append(fieldNames{"redeemed_quantity", "redeemed_amount", "redeemed_points", "redeemed_by"}, redemptionResponseFields...),
	"BundleItem":          nil,
	"Discount":            {"object", "name"},
}

// exportResponseFields lists an export's response-only fields.
var exportResponseFields = fieldNames{"id", "object", "created_at", "status", "channel", "result", "user_id", "rows", "reason"}

// settingsResponseFields maps settings types to their response-only fields. Unknown settings are rejected,
// since the caller relies on them.
var settingsResponseFields = map[string]fieldNames{
	"ProjectUpdate":       {"id", "object", "name", "created_at", "updated_at"},
	"StackingRulesUpdate": nil,
	"PublicKeysUpdate":    nil,
}

var redemptionResponseFields = fieldNames{"object", "url", "locked_quantity", "data_ref", "redemption_entries", "total"}

// tierResponseFields lists a tier's response-only fields.
var tierResponseFields = fieldNames{"summary", "campaign", "campaign_id", "validation_rule_assignments"}

// unknownFieldCheck returns the check for a type's unknown fields, or nil if they are ignored.
func unknownFieldCheck(typeName string, known fieldNames) func(string, []byte) *FieldError {
	switch typeName {
	case "VoucherCreate", "VoucherUpdate", "GenerateRequest", "CampaignCreate", "CampaignUpdate", "CampaignVoucher",
		"PromotionTierCreate", "PromotionTierUpdate", "EarningRuleCreate", "EarningRuleUpdate":
		return func(name string, value []byte) *FieldError {
			if name == "discount" && strings.HasPrefix(typeName, "PromotionTier") {
				return fieldErr(KeyInvalidPayload, "", `must be inside action: {"action": {"discount": …}}`)
			}
			if slices.Contains(nearMissExemptions, name) || typeName == "PromotionTierUpdate" && slices.Contains(tierResponseFields, name) {
				return nil
			}
			return CheckRestriction(typeName, name, value)
		}
	}
	if responseFields, ok := settingsResponseFields[typeName]; ok {
		return func(name string, value []byte) *FieldError {
			if slices.Contains(responseFields, name) || isEmptyValue(value) {
				return nil
			}
			return notSupported("", "is not a setting and cannot be ignored; valid fields: %s", strings.Join(known, ", "))
		}
	}
	if typeName == "OrderChange" {
		return func(name string, value []byte) *FieldError {
			if slices.Contains(orderFields, name) && !hasWord(" id sourceid ", foldName(name)) && !isEmptyValue(value) {
				return fieldErr(KeyInvalidPayload, "", `must be inside order: {"order": {%q: …}}`, name)
			}
			return nil
		}
	}
	if typeName == "ExportCreate" || typeName == "ExportParameters" {
		return func(name string, value []byte) *FieldError {
			if typeName == "ExportCreate" && slices.Contains(exportResponseFields, name) || isEmptyValue(value) {
				return nil
			}
			return fieldErr(KeyInvalidPayload, "", "is an unknown field that may be meant to filter the export; valid fields: %s", strings.Join(known, ", "))
		}
	}
	responseFields, closed := responseOnlyFields[typeName]
	if !closed {
		return nil
	}
	return func(name string, value []byte) *FieldError {
		// Zero is significant for a remaining value but harmless for usage.
		column := columnname.OfField(name).Name
		if column == "kept" || (column == "spent" || strings.HasPrefix(column, "redeemed_")) && string(value) == "0" || slices.Contains(responseFields, name) || isEmptyValue(value) && string(value) != "0" {
			return nil
		}
		return fieldErr(KeyInvalidPayload, "", "is an unknown field that may be meant to reduce the code's value; valid fields: %s", strings.Join(known, ", "))
	}
}

// CheckRestriction rejects an unknown voucher or campaign field that suggests a limit, expiration,
// disabled state or usage, based on column names. typeName is the enclosing type.
func CheckRestriction(typeName, name string, value []byte) *FieldError {
	switch name {
	case "object", "id", "publish", "assets", "categories", "created_at", "updated_at", "holder", "has_pin", "pin_wait_until":
		return nil // harmless response fields
	case "validation_rules_assignments", "validation_rule_assignments": // of campaigns and codes, and of tiers
		return checkAssignedRules(value)
	}
	cell := strings.Trim(string(value), `"`)
	m := columnname.OfField(name)
	switch m.Name {
	case "kept", "reported", "campaign", "additional_info":
		return nil
	case "":
		if !m.Limits || spelling.IsNeutral(cell, !m.Zeros) {
			return nil
		}
		if vocabulary.IsName(vocabulary.DiscountNames, foldName(name)) {
			return misplacedDiscount(typeName, name, string(value))
		}
		return notSupported("", "is %q, which may affect the code's limits, expiration or balance, but the field is not recognized; move custom data to metadata", spelling.Truncate(cell))
	case "began":
		if spelling.IsNeutral(cell, true) {
			return nil
		}
		return notSupported("", "is %q, which may affect the code's limits, expiration or balance, but the column is not recognized: use a supported name, or move it to metadata", spelling.Truncate(cell))
	case "spent", "redeemed_quantity", "redeemed_amount", "redeemed_points", "redeemed_by", "used_at":
		if spelling.IsNeutral(cell, true) || hasWord(" lastused lastusedat lastredeemedat ", foldName(name)) {
			return nil
		}
		return notSupported("", "indicates that the code was used (%s), which cannot be ignored: set redemption.redeemed_quantity, or gift.balance for a card", spelling.Truncate(cell))
	case "status":
		if cell == "" || cell == "null" || spelling.IsActiveStatus(cell) {
			return nil
		}
		return notSupported("", `is not a field here; did you mean active? Send {"active": false} to disable the code`)
	case "refused":
		if spelling.IsNeutral(cell, true) {
			return nil
		}
		return notSupported("", "is %q, which is not supported and cannot be ignored", spelling.Truncate(cell))
	case "active": // true is the default
		if cell = strings.ToLower(cell); cell == "" || cell == "null" || cell == "true" || cell == "1" {
			return nil
		}
	default:
		condition := columnname.IsCondition(m.Name)
		if spelling.IsNeutral(cell, condition) {
			return nil
		}
		if condition {
			return notSupported("", "is a condition: create a validation rule for it and add its ID to validation_rules")
		}
	}
	return notSupported("", "is not a field here; did you mean %s Correct or remove it: unknown fields that look like restrictions are rejected", suggestField(typeName, m.Name, value))
}

// shortValue is the length up to which a value is repeated in an example.
const shortValue = 40

// misplacedDiscount returns an error that shows the correct discount syntax.
func misplacedDiscount(typeName, name, value string) *FieldError {
	kind, field := DiscountAmount, "amount_off"
	if strings.Contains(strings.ToLower(name), "percent") || strings.Contains(value, "%") {
		kind, field = DiscountPercent, "percent_off"
	}
	if _, bad := ParseNonNegative(value, 2); bad != nil {
		value = "10"
	}
	example := fmt.Sprintf(`{"discount": {"type": %q, %q: %s}}`, kind, field, value)
	if termsInVoucher(typeName) {
		example = `{"voucher": ` + example + `}`
	}
	return notSupported("", `must be inside discount: %s`, example)
}

// checkAssignedRules rejects a code with validation rule assignments.
func checkAssignedRules(value []byte) (bad *FieldError) {
	if len(value) == 0 || value[0] != '{' {
		return nil
	}
	EachField(value, func(name string, v []byte) bool {
		if (name == "data" || name == "total") && !isEmptyValue(v) {
			bad = notSupported("", "refers to a validation rule, which cannot be ignored: create the rule on this server, add its ID to "+
				"validation_rules, and remove this field. A campaign's codes.csv has simple conditions as columns, which need no rule")
		}
		return bad == nil
	})
	return bad
}
