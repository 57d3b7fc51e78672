package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Without this a new refusal would stand on the page without a reason, or a page without
// a place for the table would be left as it is.
func TestTablesAreComplete(t *testing.T) {
	reasons, err := readReasons("../../coupon/outcome.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, o := range coupon.Precedence() {
		if reasons[fmt.Sprint(uint16(o))] == "" {
			t.Errorf("%v: give its reason as a comment in internal/coupon/outcome.go", o)
		}
	}
	if table := string(precedenceTable(reasons)); !strings.Contains(table, "| 2 | [not_found](not_found.md) | no such code |") {
		t.Errorf("%s", table)
	}
	const page = "a\n<!-- keys: written by internal/dev/errordoc -->\n%s<!-- /keys -->\nb\n"
	if got, err := replaceSection(fmt.Appendf(nil, page, "old\n"), "keys", []byte("new\n")); err != nil || string(got) != fmt.Sprintf(page, "new\n") {
		t.Errorf("%q, %v", got, err)
	}
	if _, err := replaceSection([]byte("a\n<!-- keys: written by internal/dev/errordoc -->\n"), "keys", nil); err == nil {
		t.Error("a page without an end was written")
	}
}
