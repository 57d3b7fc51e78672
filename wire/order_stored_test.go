package wire

import (
	"reflect"
	"testing"
)

// Without this a receipt could show another basket than the one that was paid.
func TestStoredItemsRoundTrip(t *testing.T) {
	f := func(body string) {
		t.Helper()
		var r RedeemRequest
		if err := r.Decode([]byte(`{"redeemables":[{"object":"voucher","id":"A"}],"order":{"items":` + body + `}}`)); err != nil {
			t.Fatal(err)
		}
		stored := AppendItems(nil, r.Order.Items)
		back, err := DecodeItems(stored)
		if err != nil {
			t.Fatalf("%s: %v", stored, err)
		}
		if len(back) == 0 && len(r.Order.Items) == 0 {
			return
		}
		if !reflect.DeepEqual(back, r.Order.Items) {
			t.Errorf("%s came back as %s", body, AppendItems(nil, back))
		}
	}
	f(`[]`)
	f(`[{"product_id":"p","quantity":2,"price":10}]`)
	f(`[{"sku_id":"s\"é","amount":5,"metadata":{"b":[1,null],"a":"x"}},{"source_id":"z","product":{"id":"p","name":"n","price":3}}]`)
}

func TestRecordItemsTakeTheirMetadata(t *testing.T) {
	const stored = `[{"source_id":"a","metadata":{"sale":true}},{"source_id":"b","metadata":{"size":4}},{"source_id":"c","metadata":{}}]`
	const want = `[{"source_id":"a","metadata":{"note":"é","sale":true}},{"source_id":"b","metadata":{"size":4}},{"source_id":"c","metadata":{"a":"x","b":"y"}}]`

	items, err := DecodeRecordItems(nil, []byte(stored), []byte(`[{"note":"é","sale":true},null,{"b":"y","a":"x"}]`))
	if got := string(AppendItems(nil, items)); err != nil || got != want {
		t.Errorf("lines = %s, %v; want %s", got, err, want)
	}

	for _, malformed := range []string{`{}`, `[1]`, `[{"a":"x"}`, `[null null]`, `[]x`} {
		if _, err := DecodeRecordItems(nil, []byte(stored), []byte(malformed)); err == nil {
			t.Errorf("metadata %s was accepted", malformed)
		}
	}
}
