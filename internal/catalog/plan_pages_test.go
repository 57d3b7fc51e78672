package catalog

import (
	"bytes"
	"errors"
	"io"
	"reflect"
	"strings"
	"testing"
)

// Earlier releases encode and decode a part whole, and apply the same plans.
func TestPartsAreStreamedAsTheyWouldBeMarshaled(t *testing.T) {
	t.Parallel()

	change := PromotionChange{Create: &CreateCampaign{Name: "<Tea>"}, Listing: Set(Listing{Subject: "s"})}

	for _, value := range []any{
		[]PromotionChange(nil), []PromotionChange{}, []PromotionChange{change}, []PromotionChange{change, {EndNow: true}},
		[]uint32{1, 2}, Dates{End: 1},
	} {
		var text bytes.Buffer

		size, err := encodePart(&text, value)
		if want := mustMarshal(value); err != nil || size != len(want) || !bytes.Equal(text.Bytes(), want) {
			t.Errorf("text = %s of %d bytes, %v; want %s", &text, size, err, want)
		}

		got := reflect.New(reflect.TypeOf(value))
		if err := decodePart(&text, got.Interface()); err != nil || !reflect.DeepEqual(got.Elem().Interface(), value) {
			t.Errorf("decoded = %v, %v; want %v", got.Elem(), err, value)
		}
	}
}

func TestInvalidPartIsRejectedAndNotAbsent(t *testing.T) {
	t.Parallel()

	for _, text := range []string{``, `[`, `[{}`, `[{},`, `[{},]`, `[{} {}]`, `[{"unknown":1}]`, `[{}]x`, `[{}][]`, `[{}}`, `{}`, `1`} {
		if err := decodePart(strings.NewReader(text), new([]PromotionChange)); err == nil || errors.Is(err, io.EOF) {
			t.Errorf("%q: error = %v, want one other than io.EOF", text, err)
		}
	}
}
