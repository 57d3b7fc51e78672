package wire

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/go-faster/jx"
)

// Decode decodes a request body into a struct of this package, with the same rules as the
// handwritten decoders: exact integers, field paths in errors, null as absent and no duplicate
// keys. Struct tags add constraints:
//
//	max:"255"         maximum string bytes (default TextBytesMax)
//	most:"20000"      maximum list length (default listMax)
//	enum:"A,B"        allowed values
//	later:"C"         Voucherify values rejected with not_supported
//	check:"currency"  three capital letters
//	signed:"true"     allow negative numbers
//	loose:"true"      accept an integer for a string, or a quoted number
//	day:"whole"       accept a date for a Time
//	check:"nonempty"  a list, if present, has at least one element
//	null:"keep"       null is distinct in an Opt, and makes a list or pointer empty, not nil
//	empty:"keep"      an empty list is not nil, and so differs from null
//	copied:"true"     a time echoed from a response; other values are ignored
//
// Decode uses reflection and caches nothing between calls; hot requests have their own decoders. An
// error is a *FieldError. Strings may alias body.
func Decode[T any](body []byte, into *T) error {
	return new(reflectDecoder).decode(body, reflect.ValueOf(into).Elem())
}

func (d *reflectDecoder) decode(body []byte, into reflect.Value) error {
	if err := d.r.start(body); err != nil {
		return err
	}
	if err := d.r.finish(d.value(into, tagOptions{maxItems: listMax})); err != nil {
		return err
	}
	d.reportIgnoredLimit(into)
	return nil
}

// FieldsOf returns the JSON names of the fields that Decode accepts for T.
func FieldsOf[T any]() []string { return slices.Clone(newPlan(reflect.TypeFor[T]()).names) }

// DecodeEach decodes a JSON array and calls yield with each element or its error, until yield
// returns false. item is valid only during the call. A returned error is a *FieldError for the
// whole array and precedes any call to yield.
func DecodeEach[T any](body []byte, yield func(index int, item *T, invalid *FieldError) bool) error {
	return DecodeEachRaw(body, func(index int, _ []byte, item *T, invalid *FieldError) bool { return yield(index, item, invalid) })
}

// DecodeEachRaw is like DecodeEach but also passes each element's raw JSON.
func DecodeEachRaw[T any](body []byte, yield func(index int, text []byte, item *T, invalid *FieldError) bool) error {
	var check reader
	if err := check.start(body); err != nil {
		return err
	}
	if got := check.d.Next(); got != jx.Array {
		return check.finish(check.wrongType("a list", got))
	}
	if check.d.Skip() != nil {
		return check.finish(syntaxErr())
	}
	if err := check.finish(nil); err != nil {
		return err
	}
	var walk reader
	walk.d.ResetBytes(body)
	var g reflectDecoder
	list := walk.array(len(body))
	for list.next() {
		walk.d.Next()
		span, err := walk.d.Raw()
		if err != nil {
			return walk.finish(syntaxErr())
		}
		var item T
		g.r.body, g.r.ignoredLimit, g.r.skipped = span, "", g.r.skipped[:0]
		g.r.d.ResetBytes(span)
		bad := g.value(reflect.ValueOf(&item).Elem(), tagOptions{maxItems: listMax})
		if bad != nil {
			bad = PrefixField(IndexPath(list.index), bad)
		}
		g.reportIgnoredLimit(reflect.ValueOf(&item).Elem())
		if !yield(list.index, span, &item, bad) {
			return nil
		}
	}
	return nil
}

// reflectDecoder decodes by reflection. It caches plans for one body; the shared plans are read-only.
type reflectDecoder struct {
	r                  reader
	space              []byte
	sharedPlans, plans map[reflect.Type]*plan
}

// optional is *Opt[T] for any T.
type optional interface{ slot(null bool) any }

// value decodes the next value into v. The caller handles null, except for null:"keep" fields.
func (d *reflectDecoder) value(v reflect.Value, opts tagOptions) *FieldError {
	switch into := v.Addr().Interface().(type) {
	case *Raw:
		return d.r.raw(into, &d.space)
	case *Time:
		if opts.day {
			return d.r.day(into)
		}
		return d.r.time(into)
	case *Order: // its amounts are interpreted together
		return into.decode(&d.r, &d.space)
	case *Percent:
		return d.number((*int64)(into), 2, opts)
	case *PromotionAction:
		return d.action(into)
	case **Customer:
		if d.r.d.Next() == jx.String {
			*into = new(Customer)
			return (*into).decode(&d.r, &d.space)
		}
	case byName:
		if d.r.d.Next() == jx.String {
			return d.r.text(into.shorthand(), TextBytesMax)
		}
	case optional:
		if opts.copied {
			return d.copied(v.Addr().Interface())
		}
		null := d.r.d.Next() == jx.Null
		inner := reflect.ValueOf(into.slot(null)).Elem()
		opts.keepNull = false
		if null {
			return d.null()
		}
		return d.value(inner, opts)
	}
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		if into, ok := v.Interface().(interface{ clear() }); ok && opts.keepNull && d.r.d.Next() == jx.Null {
			into.clear()
			return d.null()
		}
		opts.keepNull = false
		return d.value(v.Elem(), opts)
	case reflect.Struct:
		return d.object(v)
	case reflect.Slice:
		return d.list(v, opts)
	case reflect.String:
		return d.text(v.Addr().Interface().(*string), opts)
	case reflect.Int64:
		return d.number(v.Addr().Interface().(*int64), 0, opts)
	case reflect.Bool:
		return d.r.bool(v.Addr().Interface().(*bool))
	}
	panic(fmt.Sprintf("W1: Decode does not know the type %s", v.Type()))
}

func (d *reflectDecoder) null() *FieldError {
	if d.r.d.Skip() != nil {
		return syntaxErr()
	}
	return nil
}

func (d *reflectDecoder) copied(into any) *FieldError {
	if d.r.d.Next() != jx.String {
		if d.r.d.Skip() != nil {
			return syntaxErr()
		}
		return nil
	}
	text, err := d.r.d.StrBytes()
	if err != nil {
		return syntaxErr()
	}
	if at, err := ParseTime(string(text)); err == nil {
		*into.(*Opt[Time]) = Some(at)
	}
	return nil
}

func (d *reflectDecoder) text(dst *string, opts tagOptions) *FieldError {
	if len(opts.enum) > 0 {
		return d.r.enum(dst, opts.enum, opts.unsupported...)
	}
	if opts.loose {
		return d.r.textOrInteger(dst, opts.maxBytes)
	}
	if err := d.r.text(dst, opts.maxBytes); err != nil {
		return err
	}
	if opts.currency {
		return CheckCurrency(*dst)
	}
	return nil
}

func (d *reflectDecoder) number(dst *int64, scale int, opts tagOptions) *FieldError {
	read := d.r.number
	if opts.loose {
		read = d.r.numberOrText
	}
	if err := read(dst, scale); err != nil {
		return err
	}
	if *dst < 0 && !opts.signed {
		return fieldErr(KeyInvalidAmount, "", "must not be negative")
	}
	return nil
}

func (d *reflectDecoder) list(v reflect.Value, opts tagOptions) *FieldError {
	if opts.keepNull {
		v.Set(reflect.MakeSlice(v.Type(), 0, 0))
		if opts.keepNull = false; d.r.d.Next() == jx.Null {
			return d.null()
		}
	}
	list := d.r.array(opts.maxItems)
	opts.maxItems = listMax
	for list.next() {
		element := reflect.New(v.Type().Elem()).Elem()
		list.done(d.within(func() string { return IndexPath(list.index) }, element, opts))
		v.Set(reflect.Append(v, element))
	}
	if list.err == nil && opts.nonempty && v.Len() == 0 {
		return fieldErr(KeyInvalidPayload, "", "must not be empty")
	}
	if opts.keepEmpty && v.IsNil() {
		v.Set(reflect.MakeSlice(v.Type(), 0, 0))
	}
	return list.err
}

func (d *reflectDecoder) object(v reflect.Value) *FieldError {
	p := d.plan(v.Type())
	f := d.r.object(p.names)
	f.keepNull, f.strict, f.checkUnknown, f.object = p.keepNull, true, p.checkUnknown, v.Type().Name()
	for f.next() {
		if f.skipDryOff() {
			continue
		}
		if f.index >= len(p.fields) {
			f.done(d.r.rejectUnsupported(p.typeName, p.names[f.index]))
			continue
		}
		if item, ok := v.Addr().Interface().(*ReturnItem); ok && p.names[f.index] == "quantity" {
			f.done(d.r.returnedQuantity(item))
			continue
		}
		field := &p.fields[f.index]
		f.done(d.within(func() string { return p.names[f.index] }, v.FieldByIndex(field.index), field.rules))
	}
	if f.skippedDry && f.err == nil && slices.Contains(p.names, "dry") {
		return errMisspelledDry()
	}
	return f.err
}

// plan describes a struct type: its own fields, followed by its unsupported field names.
type plan struct {
	typeName     string // the name of the type
	names        fieldNames
	keepNull     uint64
	fields       []planField
	checkUnknown func(name string, value []byte) *FieldError // see fields.judge
}

type planField struct {
	index []int
	rules tagOptions
}

// tagOptions are the struct tags of one field.
type tagOptions struct {
	nonempty    bool
	maxBytes    int
	maxItems    int
	enum        []string
	unsupported []string
	currency    bool
	signed      bool
	copied      bool
	keepNull    bool
	keepEmpty   bool
	day         bool
	loose       bool
}

func (d *reflectDecoder) plan(t reflect.Type) *plan {
	if p := d.sharedPlans[t]; p != nil {
		return p
	}
	if p := d.plans[t]; p != nil {
		return p
	}
	p := newPlan(t)
	if d.plans == nil {
		d.plans = make(map[reflect.Type]*plan)
	}
	d.plans[t] = p
	return p
}

func newPlan(t reflect.Type) *plan {
	p := &plan{typeName: t.Name()}
	for _, field := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if !field.IsExported() || name == "" || name == "-" {
			continue
		}
		if field.Tag.Get("null") == "keep" {
			p.keepNull |= 1 << len(p.names)
		}
		p.names = append(p.names, name)
		p.fields = append(p.fields, planField{index: field.Index, rules: parseTagOptions(field.Tag)})
	}
	p.checkUnknown = unknownFieldCheck(t.Name(), p.names)
	p.names = append(p.names, unsupportedFields[t.Name()]...)
	if len(p.names) > 64 {
		panic(fmt.Sprintf("W5: %s has more fields than the set of seen ones holds", t))
	}
	return p
}

func parseTagOptions(tag reflect.StructTag) tagOptions {
	opts := tagOptions{
		maxBytes:  TextBytesMax,
		maxItems:  listMax,
		currency:  tag.Get("check") == "currency",
		signed:    tag.Get("signed") == "true",
		copied:    tag.Get("copied") == "true",
		nonempty:  tag.Get("check") == "nonempty",
		keepNull:  tag.Get("null") == "keep",
		keepEmpty: tag.Get("empty") == "keep",
		day:       tag.Get("day") == "whole",
		loose:     tag.Get("loose") == "true",
	}
	if n, err := strconv.Atoi(tag.Get("max")); err == nil {
		opts.maxBytes = n
	}
	if n, err := strconv.Atoi(tag.Get("most")); err == nil {
		opts.maxItems = n
	}
	if values := tag.Get("enum"); values != "" {
		opts.enum = strings.Split(values, ",")
	}
	if values := tag.Get("later"); values != "" {
		opts.unsupported = strings.Split(values, ",")
	}
	return opts
}
