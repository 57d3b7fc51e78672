package wire

import (
	"slices"
	"time"

	"github.com/go-faster/jx"
)

// fieldNames are the fields of one kind of object, at most 64. Their indexes
// are what a decoder switches on.
type fieldNames []string

// index returns the index of key, or -1. A linear scan is fast: lists are short and lengths are
// compared first.
func (f fieldNames) index(key []byte) int {
	for i := range f {
		if string(key) == f[i] {
			return i
		}
	}
	return -1
}

// fields iterates over an object's known fields. It skips unknown fields (W4) other than near
// misses (unknown_fields.go), skips nulls not in keepNull (W3), and fails on duplicates (W5).
type fields struct {
	r        *reader
	it       iterator
	names    fieldNames
	keepNull uint64 // bit i: names[i] is reported when null
	seen     uint64
	index    int // of the current field
	err      *FieldError

	strict       bool // reject a near miss even if the intended field is present
	loose        bool // near misses are ignored
	skippedDry   bool // a skipped field requests a dry run
	null         uint64
	harmlessWith uint64 // fields whose presence makes an alias harmless
	object       string // type name, for fieldAliases and echoedFields
	echoed       bool   // the object is an echoed response
	misspelt     []misspelling
	checkUnknown func(name string, value []byte) *FieldError // checks an unknown field; nil ignores it
}

// object starts iterating over an object and rejects other values.
func (r *reader) object(names fieldNames) fields {
	f := fields{r: r, names: names}
	if got := r.d.Next(); got != jx.Object {
		f.err = r.wrongType("an object", got)
		return f
	}
	f.it = r.d.iterate()
	return f
}

// next advances to the next known field and sets f.index. The caller must consume the value and
// pass the result to done.
func (f *fields) next() bool {
	if f.err != nil {
		return false
	}
	for f.it.Next() {
		i := f.names.index(f.it.key)
		if i < 0 {
			if f.err = f.unknown(); f.err != nil {
				return false
			}
			continue
		}
		if f.seen&(1<<i) != 0 {
			f.err = fieldErr(KeyInvalidPayload, f.names[i], "occurs twice")
			return false
		}
		f.seen |= 1 << i
		if f.r.d.Next() == jx.Null && f.keepNull&(1<<i) == 0 {
			f.null |= 1 << i
			if f.r.d.Skip() != nil {
				f.err = PrefixField(f.names[i], syntaxErr())
				return false
			}
			continue
		}
		f.index = i
		return true
	}
	if f.it.failed {
		f.err = syntaxErr()
		return false
	}
	f.err = f.nearMiss()
	return false
}

// done records the outcome of the current field's value.
func (f *fields) done(err *FieldError) {
	if err != nil {
		f.err = PrefixField(f.names[f.index], err)
	}
}

// wrongType returns a type mismatch error, or a syntax error if no value starts here.
func (r *reader) wrongType(want string, got jx.Type) *FieldError {
	if got == jx.Invalid {
		return syntaxErr()
	}
	article := "a "
	if got == jx.Object || got == jx.Array {
		article = "an "
	}
	name := article + got.String()
	if got == jx.Null {
		name = "null"
	}
	return fieldErr(KeyInvalidPayload, "", "must be %s, not %s", want, name)
}

// text reads a string of at most maxBytes. It aliases the body unless the
// string has escapes.
func (r *reader) text(dst *string, maxBytes int) *FieldError {
	if got := r.d.Next(); got != jx.String {
		return r.wrongType("a string", got)
	}
	b, err := r.d.StrBytes()
	if err != nil {
		return syntaxErr()
	}
	if len(b) > maxBytes {
		return fieldErr(KeyInvalidPayload, "", "must have at most %d bytes", maxBytes)
	}
	*dst = alias(b)
	return nil
}

// enum reads one of values and stores the constant in dst. The variadic values are recognized but
// unsupported (W4).
func (r *reader) enum(dst *string, values []string, unsupported ...string) *FieldError {
	var got string
	if err := r.text(&got, TextBytesMax); err != nil {
		return err
	}
	for _, v := range values {
		if got == v {
			*dst = v
			return nil
		}
	}
	if slices.Contains(unsupported, got) {
		return notSupported("", "requests %s, which this version does not support", got)
	}
	return unknownValue(got, values)
}

// number reads an exact integer, times 10^scale.
func (r *reader) number(dst *int64, scale int) *FieldError {
	if got := r.d.Next(); got != jx.Number {
		return r.wrongType("a number", got)
	}
	lit, err := r.d.Raw()
	if err != nil {
		return syntaxErr()
	}
	v, err := parseInt(lit, scale)
	if err != nil {
		return fieldErr(KeyInvalidPayload, "", "%v", err)
	}
	*dst = v
	return nil
}

// amount reads a number that must not be negative: money or a count.
func (r *reader) amount(dst *Opt[int64]) *FieldError {
	if err := r.number(&dst.Value, 0); err != nil {
		return err
	}
	if dst.Value < 0 {
		return fieldErr(KeyInvalidAmount, "", "must not be negative")
	}
	dst.Set = true
	return nil
}

func (r *reader) bool(dst *bool) *FieldError {
	if got := r.d.Next(); got != jx.Bool {
		return r.wrongType("true or false", got)
	}
	v, err := r.d.Raw()
	if err != nil {
		return syntaxErr()
	}
	*dst = v[0] == 't'
	return nil
}

func (r *reader) optBool(dst *Opt[bool]) *FieldError {
	if err := r.bool(&dst.Value); err != nil {
		return err
	}
	dst.Set = true
	return nil
}

// raw reads an object into its canonical form, appended to *space.
func (r *reader) raw(dst *Raw, space *[]byte) *FieldError {
	if got := r.d.Next(); got != jx.Object {
		return r.wrongType("an object", got)
	}
	if r.plainRaw(dst, space) {
		return nil
	}
	src, err := r.d.Raw()
	if err != nil {
		return syntaxErr()
	}
	begin := len(*space)
	out, bad := canonical(*space, src)
	if bad != nil {
		return bad
	}
	*space = out
	if v := out[begin:len(out):len(out)]; len(v) > len("{}") {
		*dst = v
	}
	return nil
}

// day reads a timestamp or a whole day.
func (r *reader) day(dst *Time) *FieldError {
	var s string
	if err := r.text(&s, TextBytesMax); err != nil {
		return err
	}
	v, err := ParseDay(s)
	if err != nil {
		return fieldErr(KeyInvalidPayload, "", "%v", err)
	}
	*dst = v
	return nil
}

// time reads an instant as ParseTime does.
func (r *reader) time(dst *Time) *FieldError {
	err := r.day(dst)
	*dst = dst.In(time.UTC, false)
	return err
}

// array walks the elements of one list. The caller must consume each element
// and give the outcome to done.
type array struct {
	r     *reader
	it    iterator
	max   int
	index int // of the current element
	err   *FieldError
}

// array begins the walk over at most max elements.
func (r *reader) array(max int) array {
	a := array{r: r, max: max, index: -1}
	if got := r.d.Next(); got != jx.Array {
		a.err = r.wrongType("a list", got)
		return a
	}
	a.it = r.d.iterate()
	return a
}

func (a *array) next() bool {
	if a.err != nil {
		return false
	}
	if !a.it.Next() {
		if a.it.failed {
			a.err = syntaxErr()
		}
		return false
	}
	a.index++
	if a.index >= a.max {
		a.err = fieldErr(KeyInvalidPayload, "", "has more than %d elements", a.max)
		return false
	}
	return true
}

func (a *array) done(err *FieldError) {
	if err != nil {
		a.err = PrefixField(IndexPath(a.index), err)
	}
}
