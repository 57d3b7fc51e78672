package wire

import (
	"bytes"
	"cmp"
	"reflect"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"
	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// IgnoredField is a field of a request body that has no effect. Fields of the response are not reported,
// because clients send objects back, except for an order's customer and discount.
type IgnoredField struct {
	// Path locates its first occurrence, as in "order.items[0].productId".
	Path string
	// IsKnown is set for a field that Scrip or Voucherify describes, which no project rejects.
	IsKnown bool

	name  string
	valid fieldNames // of the enclosing object
}

// lookalikes maps the folded names that shop systems use to the fields that they mean.
var lookalikes = map[string]string{
	"currencycode": "currency", "currencyiso": "currency", "ordercurrency": "currency",
	"state": "status", "orderstatus": "status",
}

// Resembles returns the valid field that f is a misspelling or another name of, or "".
func (f IgnoredField) Resembles() string {
	for _, valid := range f.valid {
		if IsNear(f.name, valid) || lookalikes[foldName(f.name)] == valid {
			return valid
		}
	}

	return ""
}

// Reject returns the error for an unknown field.
func (f IgnoredField) Reject() *FieldError {
	if meant := cmp.Or(f.Resembles(), f.meantInItem(), f.nearest()); meant != "" {
		return fieldErr(KeyInvalidPayload, f.Path, "is not known; did you mean %q?", meant)
	}

	documented := slices.DeleteFunc(slices.Clone(f.valid), func(name string) bool { return slices.Contains(itemAliases, name) })

	return fieldErr(KeyInvalidPayload, f.Path, "is not known; valid fields: %s", strings.Join(documented, ", "))
}

// itemAliases are the undocumented names among itemFields.
var itemAliases = fieldNames{"qty", "unit_price", "unitPrice"}

// itemFieldByName has the place of what shop systems put on a line, by its folded name there.
var itemFieldByName = map[string]string{
	"id": "product_id", "name": "product.name", "title": "product.name", "productname": "product.name", "variantid": "sku_id", "itemid": "product_id",
}

// meantInItem returns the field to use for an unknown one of an order line, or "".
func (f IgnoredField) meantInItem() string {
	if !slices.Equal(f.valid, itemFields) {
		return ""
	}

	return itemFieldByName[foldName(f.name)]
}

// nearest returns a valid field that is close enough to suggest, or "".
func (f IgnoredField) nearest() string {
	nearest := Nearest(f.name, f.valid)
	got, meant := foldName(f.name), foldName(nearest)

	// A loose match can suggest a field with another meaning, such as "past" for "paid".
	if strings.HasPrefix(meant, got) || levenshtein.ComputeDistance(got, meant) <= len(meant)/3 {
		return nearest
	}

	return ""
}

// FollowsPayment reports whether the customer may have paid already, so that a rejection could lose the sale.
func (r *RedeemRequest) FollowsPayment() bool { return r.Sold }

// FollowsPayment is as in RedeemRequest.
func (c *OrderChange) FollowsPayment() bool { return c.Sold }

// FollowsPayment is as in RedeemRequest. Shops record payments and cancellations by writing the order.
func (o *OrderPut) FollowsPayment() bool { return true }

// DecodeRequest is Decode that also returns the ignored fields, given the type of the response.
func DecodeRequest[Response, Request any](body []byte, into *Request) ([]IgnoredField, error) {
	var d reflectDecoder
	if err := d.decode(body, reflect.ValueOf(into).Elem()); err != nil {
		return nil, err
	}

	return d.r.ignoredFields(reflect.TypeFor[Response]()), nil
}

// IgnoredFields returns the fields that the last decoding has ignored.
func (r *RedeemRequest) IgnoredFields() []IgnoredField {
	ignored := r.in.ignoredFields(nil)
	if !r.Past {
		return ignored
	}

	// An imported redemption states its discount.
	return slices.DeleteFunc(ignored, func(f IgnoredField) bool { return f.IsKnown && f.name == orderFields[orderDiscountField] })
}

// IgnoredFields returns the fields that Decode has ignored.
func (o *OrderPut) IgnoredFields() []IgnoredField { return o.ignored }

// IgnoredFields returns the fields that Decode has ignored.
func (b *RollbackRequest) IgnoredFields() []IgnoredField { return b.ignored }

// IgnoredFields returns the fields that Decode has ignored.
func (q *QualificationRequest) IgnoredFields() []IgnoredField { return q.ignored }

// IgnoredFields returns the ignored fields outside the items, each of which reports its own.
func (b *BatchRequest) IgnoredFields() []IgnoredField { return b.ignored }

// echoedFields has the response fields of the objects that many requests share, by request type.
var echoedFields = map[string]fieldNames{
	"RedeemRequest": jsonNames[ValidationResponse](),
	"Order":         jsonNames[OrderCalculated](),
	"OrderItem":     jsonNames[OrderItemCalculated](),
	"ReturnItem":    jsonNames[OrderItemCalculated](),
	"ItemProduct":   slices.Concat(jsonNames[Product](), jsonNames[SKU]()),
	"Customer":      jsonNames[CustomerAnswer](),
	"Session":       jsonNames[SessionGranted](),
	"Redeemable":    jsonNames[RedeemableResult](),

	"PublishedCampaign":  jsonNames[Campaign](),
	"qualificationTerms": requestFields, // the cart's decoder reads them
}

func jsonNames[T any]() (names fieldNames) {
	for _, field := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		if name := jsonName(field); name != "" {
			names = append(names, name)
		}
	}

	return names
}

func jsonName(field reflect.StructField) string {
	name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
	if name == "-" {
		return ""
	}

	return name
}

// skippedField is an ignored field. Its path is derived from the offset later, so that bodies without
// one pay nothing.
type skippedField struct {
	offset  int // of its value in the body
	name    string
	valid   fieldNames
	isKnown bool
}

// skippedFieldsMax bounds the distinct unknown fields that a reader records. It exceeds the fields of any
// response, so that an echo cannot hide a mistake.
const skippedFieldsMax = 256

// noteSkipped records the current field, whose value is next.
func (f *fields) noteSkipped() {
	r, name := f.r, alias(f.it.key)

	if name == "id" && f.object == "OrderItem" && !isVoucherifyLineID(r.d.buf[r.d.pos:]) {
		r.lineID = r.d.pos
	}

	isKnown := slices.Contains(harmlessFields[f.object], name)
	if isKnown || !slices.Contains(echoedFields[f.object], name) {
		r.addSkipped(skippedField{offset: r.d.pos, name: name, valid: f.names, isKnown: isKnown})
	}
}

func (r *reader) addSkipped(field skippedField) {
	isRepeated := func(s skippedField) bool { return s.name == field.name && slices.Equal(s.valid, field.valid) }

	if len(r.skipped) < skippedFieldsMax && !slices.ContainsFunc(r.skipped, isRepeated) {
		r.skipped = append(r.skipped, field)
	}
}

// isVoucherifyLineID reports whether JSON text starts with the ID that Voucherify gives a line, which is no product's.
func isVoucherifyLineID(text []byte) bool {
	return bytes.HasPrefix(bytes.TrimLeft(text, " \t\r\n"), []byte(`"ordli_`))
}

// checkLineID treats the id of a line as unknown if nothing else names its product. No offer would match it.
func (r *reader) checkLineID(line *OrderItem) {
	names := cmp.Or(line.SourceID, line.ProductID, line.SKUID, line.Product.ID, line.Product.SourceID, line.SKU.ID, line.SKU.SourceID)
	isHarmlessID := func(s skippedField) bool { return s.name == "id" && s.isKnown && slices.Equal(s.valid, itemFields) }

	if names == "" {
		r.skipped = slices.DeleteFunc(r.skipped, isHarmlessID)
		r.addSkipped(skippedField{offset: r.lineID, name: "id", valid: itemFields})

		slices.SortFunc(r.skipped, func(a, b skippedField) int { return cmp.Compare(a.offset, b.offset) })
	}

	r.lineID = 0
}

// decodeIgnoredDiscount reads the discount_amount of a checkout's order, which lowers no price.
func (o *Order) decodeIgnoredDiscount(f *fields) {
	field := skippedField{offset: f.r.d.pos, name: orderFields[orderDiscountField], valid: f.names, isKnown: true}

	f.done(f.r.orderAmount(&o.DiscountAmount))

	if o.DiscountAmount.Value != 0 {
		f.r.addSkipped(field)
	}
}

// ignoredFields returns the skipped fields of a valid body that are not part of response, which may be nil.
func (r *reader) ignoredFields(response reflect.Type) []IgnoredField {
	if len(r.skipped) == 0 {
		return nil
	}

	finder := pathFinder{wanted: r.skipped, response: response}
	finder.body.ResetBytes(r.body)
	finder.visit(make([]pathStep, 0, DepthMax))

	return finder.found
}

// pathStep is a field of an object, or else an element of a list.
type pathStep struct {
	isField bool
	name    string
	index   int
}

// pathFinder walks a body up to its last skipped field.
type pathFinder struct {
	body     scanner
	response reflect.Type
	wanted   []skippedField // in ascending order of offset
	found    []IgnoredField
}

func (p *pathFinder) visit(path []pathStep) {
	kind := p.body.Next()

	if next := p.wanted[0]; p.body.pos >= next.offset {
		p.wanted = p.wanted[1:]

		if next.isKnown || !hasPath(p.response, path) {
			p.found = append(p.found, IgnoredField{Path: formatPath(path), IsKnown: next.isKnown, name: next.name, valid: next.valid})
		}
	}

	if kind != jx.Object && kind != jx.Array {
		if p.body.Skip() != nil {
			p.wanted = nil // the decoder has reported it
		}

		return
	}

	members := p.body.iterate()
	for i := 0; len(p.wanted) > 0 && members.Next(); i++ {
		p.visit(append(path, pathStep{isField: kind == jx.Object, name: alias(members.key), index: i}))
	}
}

func formatPath(path []pathStep) string {
	var text strings.Builder

	for i, step := range path {
		switch {
		case !step.isField:
			text.WriteString(IndexPath(step.index))
		case i > 0:
			text.WriteString("." + spelling.Truncate(step.name))
		default:
			text.WriteString(spelling.Truncate(step.name))
		}
	}

	return text.String()
}

// hasPath reports whether the JSON form of a type has a field.
func hasPath(t reflect.Type, path []pathStep) bool {
	for _, step := range path {
		if t != nil && step.isField {
			t = fieldType(t, step.name)
		}
	}

	return t != nil
}

// fieldType returns the type of a field of t or of its elements, or nil.
func fieldType(t reflect.Type, name string) reflect.Type {
	switch {
	case t.Kind() == reflect.Pointer, t.Kind() == reflect.Slice:
		return fieldType(t.Elem(), name)
	case t.Kind() != reflect.Struct, name == "":
		return nil
	}

	isOpt := reflect.PointerTo(t).Implements(reflect.TypeFor[optional]())

	for _, field := range reflect.VisibleFields(t) {
		if isOpt && field.Name == "Value" {
			return fieldType(field.Type, name)
		}

		if jsonName(field) == name {
			return field.Type
		}
	}

	return nil
}
