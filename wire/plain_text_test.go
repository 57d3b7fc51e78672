package wire

import (
	"errors"
	"maps"
	"math"
	"reflect"
	"strings"
	"testing"
)

func TestSpecialByteAtEveryPosition(t *testing.T) {
	t.Parallel()

	sizes := []int{longTextBytes - 1, longTextBytes, longTextBytes + 1}
	for size := range 3*wordBytes + 2 {
		sizes = append(sizes, size)
	}

	for _, size := range sizes {
		for position := range size {
			for _, special := range []string{`"`, `\`, "\x00", "\x1f", "\x80", "\xff"} {
				text := strings.Repeat("a", position) + special + strings.Repeat("~", size-position-1)

				if got := plainPrefixSize(text); got != position {
					t.Errorf("plain prefix of %q = %d, want %d", text, got, position)
				}

				got, want := appendString([]byte("x"), text), appendEscapedString([]byte("x"), text)
				if string(got) != string(want) {
					t.Errorf("JSON of %q = %s, want %s", text, got, want)
				}
			}
		}
	}
}

func TestLongPlainText(t *testing.T) {
	t.Parallel()

	text := strings.Repeat("a-_~", longTextBytes)
	if got, want := string(appendString([]byte("x"), text)), `x"`+text+`"`; got != want {
		t.Errorf("JSON = %s, want %s", got, want)
	}
}

func TestDepthOfRedeemRequest(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		prefix, suffix string
		depth          int // of the prefix
	}{
		"metadata":         {`{"metadata":{"a":`, `}}`, 2},
		"line metadata":    {`{"order":{"items":[{"metadata":{"a":`, `}}]}}`, 5},
		"unknown field":    {`{"order":{"items":[{"custom": `, `}]}}`, 4},
		"after an error":   {`{"order":7,"metadata":{"a":`, `}}`, 2},
		"after the object": {`{} `, ``, 0},
	} {
		for depth, want := range map[int]bool{DepthMax: false, DepthMax + 1: true} {
			nested := strings.Repeat("[", depth-tc.depth) + strings.Repeat("]", depth-tc.depth)
			err := new(RedeemRequest).decodeBody([]byte(tc.prefix + nested + tc.suffix))

			var invalid *FieldError
			if got := errors.As(err, &invalid) && *invalid == *depthErr(); got != want {
				t.Errorf("%s with %d levels: error %v, want the depth rejected: %t", name, depth, err, want)
			}
		}
	}
}

func TestRawAll(t *testing.T) {
	t.Parallel()

	const object = `{"a":"x\"}","b\n":[1,{"c":2}],"é":null}`

	want := map[string]string{"a": `"x\"}"`, "b\n": `[1,{"c":2}]`, "é": "null"}

	for size := range len(object) + 1 {
		got := map[string]string{}

		for key, value := range Raw(object[:size]).All() {
			if got[string(key)] = string(value); want[string(key)] != string(value) {
				t.Errorf("%q of %s = %s, want %s", key, object[:size], value, want[string(key)])
			}
		}

		if size == len(object) && !maps.Equal(got, want) {
			t.Errorf("members = %v, want %v", got, want)
		}
	}
}

// The order is filled by reflection, so that the test covers fields that are added later.
func TestSizeBoundOfOrder(t *testing.T) {
	t.Parallel()

	for _, textBytes := range []int{1, 1000} {
		var order Order
		fillWithLongest(reflect.ValueOf(&order).Elem(), textBytes)

		if size := len(order.AppendJSON(nil)); size > order.SizeBound() {
			t.Errorf("size with strings of %d bytes = %d, want at most %d", textBytes, size, order.SizeBound())
		}
	}
}

func fillWithLongest(v reflect.Value, textBytes int) {
	switch v.Interface().(type) {
	case Raw:
		v.SetBytes([]byte(`{"a":"` + strings.Repeat("a", 10*textBytes) + `"}`))
	case string:
		v.SetString(strings.Repeat("\x00", textBytes))
	case Opt[int64]:
		v.Set(reflect.ValueOf(Some[int64](math.MinInt64)))
	case Measure:
		v.SetInt(int64(MeasureMax - 1))
	case Opt[bool]:
		v.Set(reflect.ValueOf(Some(false)))
	case []OrderItem:
		v.Set(reflect.ValueOf(make([]OrderItem, 20)))

		for i := range v.Len() {
			fillWithLongest(v.Index(i), textBytes)
		}
	default:
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() { // the others are not encoded
				fillWithLongest(v.Field(i), textBytes)
			}
		}
	}
}

func TestWordsAndBytesAgreeOnPlainText(t *testing.T) {
	t.Parallel()

	for c := range 256 {
		const position = 3

		word := []byte("a !#[]~a")
		word[position] = byte(c)

		want := position
		if isPlain(byte(c)) {
			want = len(word)
		}

		if got := plainPrefixSize(string(word)); got != want {
			t.Errorf("plain prefix of %q = %d, want %d", word, got, want)
		}
	}
}
