package access

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/wire"
)

// Audit records store fields in catalog form and cannot be rewritten, since they are chained. On
// read they are flattened to one value per line, with API names and currencies.

// formatChanges formats a record's changes for display.
func (p *Service) formatChanges(v catalog.View, r *catalog.Record) []wire.AuditChange {
	out := []wire.AuditChange{}
	before, after := p.auditSide(v, r), p.auditSide(v, r)
	for i := range r.Changes {
		c := &r.Changes[i]
		if !isShown(r, c.Field) {
			continue
		}
		if c.Before == nil && c.After == nil { // customer values are not stored
			out = append(out, wire.AuditChange{Field: c.Field})
			continue
		}
		previous, current := c.Before, c.After
		if c.Field == offField && strings.HasSuffix(r.Kind, ".updated") { // false is left out
			previous, current = orFalse(previous), orFalse(current)
		}
		before.read(c.Field, previous)
		after.read(c.Field, current)
	}
	all := maps.Clone(before.values)
	maps.Copy(all, after.values)
	for _, field := range slices.Sorted(maps.Keys(all)) {
		previous, current := before.values[field], after.values[field]
		if bytes.Equal(previous.text, current.text) {
			continue
		}
		out = append(out, wire.AuditChange{Field: field, Before: previous.text, After: current.text, Currency: all[field].currency})
	}
	return out
}

// offField is the opposite of active.
const offField = "off"

func orFalse(value json.RawMessage) json.RawMessage {
	if len(value) == 0 {
		return json.RawMessage("false")
	}
	return value
}

// auditValue is a string, number or boolean.
type auditValue struct {
	text     json.RawMessage
	currency string // set for amounts, in minor units
}

// auditSide is an object before a change, or after it.
type auditSide struct {
	v        catalog.View
	p        *catalog.Project // nil for server-wide records
	currency string           // default for amounts
	isPoints bool             // balances are in points
	nameOf   func(id string) string
	values   map[string]auditValue
}

func (p *Service) auditSide(v catalog.View, r *catalog.Record) *auditSide {
	s := &auditSide{v: v, p: v.Project(r.Project), values: map[string]auditValue{}}
	s.nameOf = func(id string) string { return p.nameOfID(v, r.Project, id) }
	if s.p != nil {
		s.currency = s.p.Currency
	}
	if strings.HasPrefix(r.Kind, "order.") {
		s.useCurrency(textIn(r.Changes, domain.AuditOrderCurrency))
	} else if m, ok := v.CampaignByRef(r.Project, r.Object); ok {
		s.useCurrency(m.Voucher.Currency)
		s.isPoints = m.Voucher.Type == wire.VoucherLoyalty
	} else if code := p.codeOfRecord(v, r); code.Found {
		s.isPoints = code.InPoints()
		if !s.isPoints {
			s.useCurrency(money.Currency(code.Currency).String())
		}
	}
	return s
}

func (s *auditSide) useCurrency(currency string) {
	if currency != "" {
		s.currency = currency
	}
}

func (s *auditSide) read(field string, text json.RawMessage) {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	var value any
	if len(text) == 0 || d.Decode(&value) != nil {
		return
	}
	// format written by vouchers.ForfeitedBalanceChanges
	if card, currency, ok := strings.Cut(field, "."); ok && card == vouchers.BalanceField {
		s.put(card, value, currency)
		return
	}
	s.put(field, value, "")
}

// put adds a value, flattening objects and lists. currency is set for amounts.
func (s *auditSide) put(path string, value any, currency string) {
	name := path[strings.LastIndexByte(path, '.')+1:]
	if slices.Contains(auditHidden[:], name) {
		return
	}
	switch value := value.(type) {
	case map[string]any:
		s.putMembers(path, value)
	case []any:
		s.putList(path, name, value, currency)
	case json.Number:
		s.putNumber(path, name, value, currency)
	case bool:
		if name == offField {
			path, value = strings.TrimSuffix(path, name)+"active", !value
		}
		s.set(path, value, "")
	case string:
		switch {
		case value == "" || name == "discount" && s.putDiscount(path, value):
		case path == "code": // some readers may not see codes
			s.set(path, "…"+declinelog.TailOf(value), "")
		default:
			s.set(path, s.resolveName(name, value), "")
		}
	}
}

// resolveName resolves text to a name if field contains IDs.
func (s *auditSide) resolveName(field, text string) string {
	if slices.Contains(namedFields[:], field) {
		return s.nameOf(text)
	}
	return text
}

// auditHidden lists internal catalog fields.
var auditHidden = [...]string{"birth", "listing", "terms", "former", "code_version", "class", "deleted", "account", "given", "vouchers_count",
	"generation", "shares_schema", "effect_unsaid", "error_at", "upgraded"}

func (s *auditSide) putMembers(path string, members map[string]any) {
	own := *s
	if currency, ok := members["currency"].(string); ok {
		own.useCurrency(currency)
	}
	kind, _ := members["type"].(string)
	own.isPoints = s.isPoints || kind == wire.VoucherLoyalty
	about, _ := members["name"].(string)
	for _, name := range slices.Sorted(maps.Keys(members)) {
		currency := ""
		if name == "conditions" && isMoneyField(about) { // of a validation rule: order.amount
			currency = own.currency
		}
		own.putWithin(path+"."+name, members[name], currency)
	}
}

// putWithin propagates a rule's currency to its operands.
func (s *auditSide) putWithin(path string, value any, currency string) {
	if members, ok := value.(map[string]any); ok && currency != "" {
		for name, item := range members {
			s.put(path+"."+name, item, currency)
		}
		return
	}
	s.put(path, value, currency)
}

func (s *auditSide) putList(path, name string, list []any, currency string) {
	var words []string
	for i, item := range list {
		members, ok := item.(map[string]any)
		switch {
		case !ok && currency != "":
			s.put(numbered(path, i, len(list)), item, currency)
		case !ok:
			words = append(words, s.resolveName(name, fmt.Sprint(item)))
		case name == "limits" && members["measure"] != nil:
			s.putLimit(path, members)
		case name == "rules" && members["rule"] != nil:
			words = append(words, s.ruleName(members["rule"]))
		default:
			s.put(numbered(path, i, len(list)), item, "")
		}
	}
	if len(words) == 0 {
		return
	}
	if name == "rules" {
		path = strings.TrimSuffix(path, name) + "validation_rules"
	}
	s.set(path, strings.Join(words, ", "), "")
}

func numbered(path string, i, total int) string {
	if total == 1 {
		return path
	}
	return fmt.Sprintf("%s.%d", path, i+1)
}

// putLimit adds a limit under a path built from its scope, period and measure.
func (s *auditSide) putLimit(path string, limit map[string]any) {
	for _, word := range []string{"scope", "identifier", "period", "measure"} {
		if text, _ := limit[word].(string); text != "" {
			path += "." + text
		}
	}
	s.put(path, limit["most"], "")
}

func (s *auditSide) ruleName(ordinal any) string {
	n, _ := ordinal.(json.Number)
	number, err := n.Int64()
	if err != nil {
		return n.String()
	}
	rule := s.v.ValidationRule(uint32(number))
	switch {
	case rule == nil:
		return "a rule that is gone"
	case rule.Name == "":
		return rule.ID
	}
	return rule.Name
}

// auditTimes maps millisecond timestamp fields to their API names.
var auditTimes = map[string]string{"start": "start_date", "end": "expiration_date", "expires": "expires_at", "revoked": "revoked_at", "until": "until", "ends": "ends",
	"created": "created_at", "assigned": "assigned_at", "updated": "updated_at", "asked": "asked_at"}

func (s *auditSide) putNumber(path, name string, number json.Number, currency string) {
	n, err := number.Int64()
	above := strings.TrimSuffix(path, name)
	switch shown, isTime := auditTimes[name]; {
	case err != nil:
		s.set(path, number, "")
	case isTime:
		if n != 0 {
			s.set(above+shown, coupon.FormatInstant(n), "")
		}
	case above == "releases.": // the catalog stores the lowest value that requires approval
		if name != "codes_from" {
			currency = s.currency
		}
		s.set(strings.TrimSuffix(path, "from")+"above", n-1, currency)
	case name == "rollback_window":
		s.set(path+"_seconds", n/1000, "")
	case name == "quantity" && n == catalog.Unlimited:
		s.set(path, "unlimited", "")
	case (name == "gift_amount" || name == vouchers.BalanceField) && s.isPoints:
		s.set(above+"points", n, "")
	case currency != "":
		s.set(path, n, currency)
	case isMoneyField(name) || name == "every" && isMoneyField(strings.TrimSuffix(above, ".")): // points for every 10.00
		s.set(path, n, s.currency)
	default:
		s.set(path, n, "")
	}
}

// isMoneyField recognizes monetary fields by suffix.
func isMoneyField(name string) bool {
	for _, word := range [...]string{"amount", "amount_off", "amount_limit", "price", "goodwill_a_day", "card_sales_a_day", vouchers.BalanceField} {
		if strings.HasSuffix(name, word) {
			return true
		}
	}
	return false
}

// putDiscount adds an encoded discount in its API form.
func (s *auditSide) putDiscount(path, text string) bool {
	stored, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return false
	}
	d, _, err := discount.DecodeDiscount(stored)
	if err != nil {
		return false
	}
	shown, err := json.Marshal(d.Shown())
	if err == nil {
		s.read(path, shown)
	}
	return err == nil
}

func (s *auditSide) set(path string, value any, currency string) {
	text, err := json.Marshal(value)
	if err == nil {
		s.values[path] = auditValue{text, currency}
	}
}
