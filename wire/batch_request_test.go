package wire

import (
	"strings"
	"testing"
)

// Without this each item keeps what the largest order ever took that came in its place,
// some 50 MB for one request that is lent again and again; or the body that it came in.
func TestBatchResetReleasesLargeItems(t *testing.T) {
	item := `{` + one + `,"order":{"items":[` + strings.Repeat(`{"price":1},`, OrderItemsMax-1) + `{"price":1}],"metadata":{"a":"` +
		strings.Repeat("a", batchRetainedBytes) + `"}}}`
	small := `{` + one + `,"order":{"items":[{"price":1},{"price":2}]}}`
	var b BatchRequest
	if err := b.Decode([]byte(`{"redemptions":[` + item + `,` + small + `]}`)); err != nil {
		t.Fatal(err)
	}
	b.Reset()
	items := b.Redemptions[:2]
	if id := items[1].Redeemables[:1][0].ID; id != "" {
		t.Errorf("%q still holds the body", id)
	}
	if n, m := cap(items[0].order.Items), cap(items[0].space); n > batchRetainedLines || m > batchRetainedBytes {
		t.Errorf("an item keeps memory for %d lines and %d bytes", n, m)
	}
	if cap(items[1].order.Items) < 2 {
		t.Error("an item of the usual size keeps nothing")
	}
}
