package lists

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Shape defines the field names of an object type for filters, sorting and exports. A field's name
// is its JSON path, such as "redemption.redeemed_quantity".
type Shape struct {
	Object string       // in messages: "voucher"
	list   string       // data field of its list
	like   reflect.Type // the rendered type
	// aliases maps aliases to paths.
	aliases map[string]string
	// hasIdentifiers allows the filter identifierField.
	hasIdentifiers bool
}

// ShapeOf returns the shape of T without aliases.
func ShapeOf[T any](object, list string) *Shape {
	return &Shape{Object: object, list: list, like: reflect.TypeFor[T]()}
}

// Path resolves a field name, or returns false if it is unknown.
func (s *Shape) Path(name string) (string, bool) {
	if path, ok := s.aliases[name]; ok {
		return path, true
	}
	return name, hasMember(s.like, name)
}

// Names returns the aliases.
func (s *Shape) Names() []string { return slices.Sorted(maps.Keys(s.aliases)) }

// Suggest returns a "did you mean" suffix for a misspelled name.
func (s *Shape) Suggest(name string) string {
	var known []string
	eachField(s.like, func(key string, _ reflect.Type) { known = append(known, key) })
	for other := range s.aliases {
		known = append(known, other)
	}
	slices.Sort(known)
	if near := wire.Nearest(name, known); near != "" {
		return "; did you mean " + near + "?"
	}
	return ""
}

// hasMember reports whether t's JSON can have path. Any path below metadata is accepted.
func hasMember(t reflect.Type, path string) bool {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if value, ok := optional(t); ok {
		return hasMember(value, path)
	}
	if t.Kind() == reflect.Map || t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8 {
		return path != ""
	}
	key, rest, deeper := strings.Cut(path, ".")
	found := false
	eachField(t, func(name string, fieldType reflect.Type) {
		found = found || name == key && (!deeper || hasMember(fieldType, rest))
	})
	return found
}

// eachField visits a struct's JSON fields, including embedded ones.
func eachField(t reflect.Type, see func(name string, fieldType reflect.Type)) {
	if t.Kind() != reflect.Struct {
		return
	}
	for i := range t.NumField() {
		f := t.Field(i)
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		switch {
		case f.Anonymous && name == "":
			eachField(f.Type, see)
		case f.IsExported() && name != "" && name != "-":
			see(name, f.Type)
		}
	}
}

// optional returns the value type of a wire.Opt.
func optional(t reflect.Type) (reflect.Type, bool) {
	if t.Kind() != reflect.Struct || !strings.HasPrefix(t.Name(), "Opt[") {
		return nil, false
	}
	value, ok := t.FieldByName("Value")
	return value.Type, ok
}

// StateMember is a synthetic filter field that lists an object's states.
const StateMember = "$state"

// isCaseless reports whether a field is compared without case.
func isCaseless(p *catalog.Project, path string) bool {
	name := path[strings.LastIndexByte(path, '.')+1:]
	return !strings.Contains(path, "metadata.") && (name == "email" || name == "code" && !p.CaseSensitive)
}

// Aliases from Voucherify's filters and exports.
var (
	voucherNames = map[string]string{
		"active": StateMember, "status": StateMember, "voucher_type": "type", "campaign_name": "campaign", "campaign_ids": "campaign_id", "customer_id": "holder_id",
		"gift_balance": "gift.balance", "loyalty_balance": "loyalty_card.balance", "discount_type": "discount.type",
		"redemption_quantity": "redemption.quantity", "redemption_count": "redemption.redeemed_quantity", "customer_source_id": sourceOf + "holder_id"}
	orderNames    = map[string]string{"customer_source_id": sourceOf + "customer_id"}
	campaignNames = map[string]string{
		"active": StateMember, "status": StateMember, "campaigns": "name", "campaign_name": "name", "campaigns_id": "id", "campaign_id": "id",
		"campaign_status": "creation_status", "voucher_type": "voucher.type", "categories": "category", "created_date": "created_at"}
	redemptionNames = map[string]string{
		"created_at": "date", "voucher_code": "voucher.code", "campaign": campaignNameMember, "campaign_name": campaignNameMember,
		"campaign_id": campaignIDMember, "voucher_type": "voucher.type", "customer_source_id": "customer.source_id", "customer_name": "customer.name",
		"order_id": "order.id", "order_source_id": "order.source_id", "order_amount": "order.amount", "gift_amount": "gift.amount",
		"loyalty_points": "loyalty_card.points", "parent_redemption_id": "redemption", "related_object_parent_id": campaignIDMember,
		"user_login": "channel.channel_id", "discount_amount": "order.total_applied_discount_amount"}
	customerNames    = map[string]string{"city": "address.city"}
	transactionNames = map[string]string{"amount": "details.balance.amount", "balance": "details.balance.balance"}
)

func VoucherShape() *Shape {
	return ShapeOf[wire.Voucher]("voucher", wire.ListVouchers).WithAliases(voucherNames)
}

func OrderShape() *Shape {
	return ShapeOf[wire.OrderCalculated]("order", wire.ListOrders).WithAliases(orderNames)
}

func CampaignShape() *Shape {
	return ShapeOf[wire.Campaign]("campaign", wire.ListCampaigns).WithAliases(campaignNames)
}

func RedemptionShape(list string) *Shape {
	return ShapeOf[wire.Redemption]("redemption", list).WithAliases(redemptionNames)
}

func CustomerShape() *Shape {
	return ShapeOf[wire.CustomerAnswer]("customer", wire.ListCustomers).WithAliases(customerNames)
}

func TransactionShape() *Shape {
	return ShapeOf[wire.Transaction]("transaction", wire.ListData).WithAliases(transactionNames)
}

func (s *Shape) WithAliases(names map[string]string) *Shape {
	s.aliases = names
	return s
}
