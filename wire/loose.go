package wire

import (
	"reflect"

	"github.com/go-faster/jx"
)

// Some clients and templates send values with the wrong JSON type. These are accepted when
// unambiguous.

// textOrInteger reads a string ID, accepting 1042 for "1042".
func (r *reader) textOrInteger(dst *string, maxBytes int) *FieldError {
	if r.d.Next() != jx.Number {
		return r.text(dst, maxBytes)
	}
	lit, err := r.d.Raw()
	if err != nil {
		return syntaxErr()
	}
	for _, c := range lit {
		if c < '0' || c > '9' || len(lit) > maxBytes {
			return fieldErr(KeyInvalidPayload, "", "must be a string, or a whole number in plain digits")
		}
	}
	*dst = string(lit)
	return nil
}

// numberOrText reads a number that may be quoted.
func (r *reader) numberOrText(dst *int64, scale int) *FieldError {
	if r.d.Next() != jx.String {
		return r.number(dst, scale)
	}
	var text string
	if err := r.text(&text, TextBytesMax); err != nil {
		return err
	}
	if d := jx.DecodeStr(text); d.Next() != jx.Number || d.Validate() != nil {
		return fieldErr(KeyInvalidPayload, "", "must be a number")
	}
	v, err := parseInt([]byte(text), scale)
	if err != nil {
		return fieldErr(KeyInvalidPayload, "", "%v", err)
	}
	*dst = v
	return nil
}

// action decodes a tier's action. Some clients send the bare discount, recognizable by its "type".
func (d *reflectDecoder) action(into *PromotionAction) *FieldError {
	var wrapped, typed bool
	err := d.r.d.rest().Capture(func(d *jx.Decoder) error {
		if d.Next() != jx.Object {
			return nil
		}
		return d.ObjBytes(func(d *jx.Decoder, key []byte) error {
			wrapped, typed = wrapped || string(key) == "discount", typed || string(key) == "type"
			return d.Skip()
		})
	})
	switch {
	case err != nil:
		return syntaxErr()
	case wrapped || !typed:
		return d.object(reflect.ValueOf(into).Elem())
	}
	return d.value(reflect.ValueOf(&into.Discount).Elem(), tagOptions{maxItems: listMax})
}
