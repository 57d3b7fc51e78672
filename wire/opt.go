package wire

import (
	"bytes"
	"encoding/json"
	"reflect"
)

// Opt is an optional field. Set reports that it was present. In fields tagged null:"keep", an
// explicit null sets both Set and Null; elsewhere null leaves the field unset (W3).
//
// The zero Opt is absent and is omitted by omitzero.
type Opt[T any] struct {
	Value T
	Set   bool
	Null  bool
}

// Some returns a present value.
func Some[T any](v T) Opt[T] { return Opt[T]{Value: v, Set: true} }

// Cleared returns a present null.
func Cleared[T any]() Opt[T] { return Opt[T]{Set: true, Null: true} }

// Get returns the value and whether there is one; null counts as none.
func (o Opt[T]) Get() (T, bool) { return o.Value, o.Set && !o.Null }

// Or returns the value, or fallback when there is none.
func (o Opt[T]) Or(fallback T) T {
	if o.Set && !o.Null {
		return o.Value
	}
	return fallback
}

// IsZero reports whether o is absent, for omitzero.
func (o Opt[T]) IsZero() bool { return !o.Set }

// MarshalJSON writes the value, or null.
func (o Opt[T]) MarshalJSON() ([]byte, error) {
	if !o.Set || o.Null {
		return []byte("null"), nil
	}
	if amount, ok := any(o.Value).(int64); ok {
		return appendInt(nil, amount), nil
	}

	// Null would mean that the field is absent or cleared.
	if list := reflect.ValueOf(o.Value); list.Kind() == reflect.Slice && list.IsNil() && list.Type().Name() == "" {
		return []byte("[]"), nil
	}

	return marshalPlain(o.Value)
}

// UnmarshalJSON decodes a response value. Requests use Decode, which reports field paths.
func (o *Opt[T]) UnmarshalJSON(b []byte) error {
	if bytes.Equal(b, []byte("null")) {
		*o = Cleared[T]()
		return nil
	}
	o.Set, o.Null = true, false
	return json.Unmarshal(b, &o.Value)
}

// marshalPlain is json.Marshal without HTML escaping, matching the generated encoders. Responses
// are never embedded in HTML unescaped.
func marshalPlain(v any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		return nil, err
	}
	return bytes.TrimSuffix(b.Bytes(), []byte("\n")), nil
}

// slot lets Decode fill an Opt of any type without knowing it.
func (o *Opt[T]) slot(null bool) any {
	o.Set, o.Null = true, null
	return &o.Value
}

// Nullable is a string that encodes as null when empty, because strict clients require the field
// (W6).
type Nullable string

// MarshalJSON writes null for "".
func (s Nullable) MarshalJSON() ([]byte, error) {
	if s == "" {
		return []byte("null"), nil
	}
	return appendString(nil, string(s)), nil
}
