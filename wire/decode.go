package wire

import (
	"fmt"
	"reflect"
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
//	null:"keep"       null is distinct in an Opt, and makes a list or pointer empty, not nil
//	copied:"true"     a time echoed from a response; other values are ignored
//
// Decode uses reflection and caches nothing between calls; hot requests have their own decoders. An
// error is a *FieldError. Strings may alias body.
func Decode[T any](body []byte, into *T) error { return decodeBy(nil, body, into) }

// decodeBy is like Decode with precomputed plans.
func decodeBy[T any](usual map[reflect.Type]*plan, body []byte, into *T) error {
	g := generic{usual: usual}
	if err := g.r.start(body); err != nil {
		return err
	}
	if err := g.r.finish(g.value(reflect.ValueOf(into).Elem(), rules{most: listMax})); err != nil {
		return err
	}
	g.reportIgnoredLimit(reflect.ValueOf(into).Elem())
	return nil
}

// DecodeEach decodes a JSON array and calls yield with each element or its error, until yield
// returns false. item is valid only during the call. A returned error is a *FieldError for the
// whole array and precedes any call to yield.
func DecodeEach[T any](body []byte, yield func(index int, item *T, invalid *FieldError) bool) error {
	return decodeEach(body, func(index int, _ []byte, item *T, invalid *FieldError) bool { return yield(index, item, invalid) })
}

// decodeEach also passes each element's raw JSON.
func decodeEach[T any](body []byte, yield func(index int, text []byte, item *T, invalid *FieldError) bool) error {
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
	var g generic
	list := walk.array(len(body))
	for list.next() {
		walk.d.Next()
		span, err := walk.d.Raw()
		if err != nil {
			return walk.finish(syntaxErr())
		}
		var item T
		g.r.body, g.r.ignoredLimit = span, ""
		g.r.d.ResetBytes(span)
		bad := g.value(reflect.ValueOf(&item).Elem(), rules{most: listMax})
		if bad != nil {
			bad = under(indexed(list.index), bad)
		}
		g.reportIgnoredLimit(reflect.ValueOf(&item).Elem())
		if !yield(list.index, span, &item, bad) {
			return nil
		}
	}
	return nil
}

// generic decodes by reflection. It caches plans for one body; the shared plans are read-only.
type generic struct {
	r            reader
	space        []byte
	usual, plans map[reflect.Type]*plan
}

// optional is *Opt[T] for any T.
type optional interface{ slot(null bool) any }

// value decodes the next value into v. The caller handles null, except for null:"keep" fields.
func (g *generic) value(v reflect.Value, how rules) *FieldError {
	switch into := v.Addr().Interface().(type) {
	case *Raw:
		return g.r.raw(into, &g.space)
	case *Time:
		if how.day {
			return g.r.day(into)
		}
		return g.r.time(into)
	case *Order: // its amounts are interpreted together
		return into.decode(&g.r, &g.space)
	case *Percent:
		return g.number((*int64)(into), 2, how)
	case *PromotionAction:
		return g.action(into)
	case **Customer:
		if g.r.d.Next() == jx.String {
			*into = new(Customer)
			return (*into).decode(&g.r, &g.space)
		}
	case byName:
		if g.r.d.Next() == jx.String {
			return g.r.text(into.nameAlone(), TextBytesMax)
		}
	case optional:
		if how.copied {
			return g.copied(v.Addr().Interface())
		}
		null := g.r.d.Next() == jx.Null
		inner := reflect.ValueOf(into.slot(null)).Elem()
		how.keep = false
		if null {
			return g.null()
		}
		return g.value(inner, how)
	}
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		if into, ok := v.Interface().(interface{ clear() }); ok && how.keep && g.r.d.Next() == jx.Null {
			into.clear()
			return g.null()
		}
		how.keep = false
		return g.value(v.Elem(), how)
	case reflect.Struct:
		return g.object(v)
	case reflect.Slice:
		return g.list(v, how)
	case reflect.String:
		return g.text(v.Addr().Interface().(*string), how)
	case reflect.Int64:
		return g.number(v.Addr().Interface().(*int64), 0, how)
	case reflect.Bool:
		return g.r.bool(v.Addr().Interface().(*bool))
	}
	panic(fmt.Sprintf("W1: Decode does not know the type %s", v.Type()))
}

func (g *generic) null() *FieldError {
	if g.r.d.Skip() != nil {
		return syntaxErr()
	}
	return nil
}

func (g *generic) copied(into any) *FieldError {
	if g.r.d.Next() != jx.String {
		if g.r.d.Skip() != nil {
			return syntaxErr()
		}
		return nil
	}
	text, err := g.r.d.StrBytes()
	if err != nil {
		return syntaxErr()
	}
	if at, err := ParseTime(string(text)); err == nil {
		*into.(*Opt[Time]) = Some(at)
	}
	return nil
}

func (g *generic) text(dst *string, how rules) *FieldError {
	if len(how.enum) > 0 {
		return g.r.enum(dst, how.enum, how.later...)
	}
	if how.loose {
		return g.r.textOrInteger(dst, how.max)
	}
	if err := g.r.text(dst, how.max); err != nil {
		return err
	}
	if how.currency {
		return checkCurrency(*dst)
	}
	return nil
}

func (g *generic) number(dst *int64, scale int, how rules) *FieldError {
	read := g.r.number
	if how.loose {
		read = g.r.numberOrText
	}
	if err := read(dst, scale); err != nil {
		return err
	}
	if *dst < 0 && !how.signed {
		return fieldErr(KeyInvalidAmount, "", "must not be negative")
	}
	return nil
}

func (g *generic) list(v reflect.Value, how rules) *FieldError {
	if how.keep {
		v.Set(reflect.MakeSlice(v.Type(), 0, 0))
		if how.keep = false; g.r.d.Next() == jx.Null {
			return g.null()
		}
	}
	list := g.r.array(how.most)
	how.most = listMax
	for list.next() {
		element := reflect.New(v.Type().Elem()).Elem()
		list.done(g.within(func() string { return indexed(list.index) }, element, how))
		v.Set(reflect.Append(v, element))
	}
	return list.err
}

func (g *generic) object(v reflect.Value) *FieldError {
	p := g.plan(v.Type())
	f := g.r.object(p.names)
	f.keepNull, f.strict, f.judge, f.object = p.keepNull, true, p.judge, v.Type().Name()
	for f.next() {
		if f.index >= len(p.fields) {
			f.done(g.r.unbuilt(p.of, p.names[f.index]))
			continue
		}
		field := &p.fields[f.index]
		f.done(g.within(func() string { return p.names[f.index] }, v.FieldByIndex(field.index), field.rules))
	}
	return f.err
}

// plan describes a struct type: its own fields, followed by its unsupported field names.
type plan struct {
	of       string // the name of the type
	names    fieldNames
	keepNull uint64
	fields   []planField
	judge    func(name string, value []byte) *FieldError // see fields.judge
}

type planField struct {
	index []int
	rules rules
}

// rules are the struct tags of one field.
type rules struct {
	max      int
	most     int
	enum     []string
	later    []string
	currency bool
	signed   bool
	copied   bool
	keep     bool
	day      bool
	loose    bool
}

func (g *generic) plan(t reflect.Type) *plan {
	if p := g.usual[t]; p != nil {
		return p
	}
	if p := g.plans[t]; p != nil {
		return p
	}
	p := newPlan(t)
	if g.plans == nil {
		g.plans = make(map[reflect.Type]*plan)
	}
	g.plans[t] = p
	return p
}

func newPlan(t reflect.Type) *plan {
	p := &plan{of: t.Name()}
	for _, field := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if !field.IsExported() || name == "" || name == "-" {
			continue
		}
		if field.Tag.Get("null") == "keep" {
			p.keepNull |= 1 << len(p.names)
		}
		p.names = append(p.names, name)
		p.fields = append(p.fields, planField{index: field.Index, rules: rulesOf(field.Tag)})
	}
	p.judge = judgeOf(t.Name(), p.names)
	p.names = append(p.names, notBuilt[t.Name()]...)
	if len(p.names) > 64 {
		panic(fmt.Sprintf("W5: %s has more fields than the set of seen ones holds", t))
	}
	return p
}

func rulesOf(tag reflect.StructTag) rules {
	how := rules{
		max:      TextBytesMax,
		most:     listMax,
		currency: tag.Get("check") == "currency",
		signed:   tag.Get("signed") == "true",
		copied:   tag.Get("copied") == "true",
		keep:     tag.Get("null") == "keep",
		day:      tag.Get("day") == "whole",
		loose:    tag.Get("loose") == "true",
	}
	if n, err := strconv.Atoi(tag.Get("max")); err == nil {
		how.max = n
	}
	if n, err := strconv.Atoi(tag.Get("most")); err == nil {
		how.most = n
	}
	if values := tag.Get("enum"); values != "" {
		how.enum = strings.Split(values, ",")
	}
	if values := tag.Get("later"); values != "" {
		how.later = strings.Split(values, ",")
	}
	return how
}
