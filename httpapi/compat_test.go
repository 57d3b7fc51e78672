package httpapi

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a path of Voucherify that is not built is taken for another: a code named
// "qualification", a method that is not allowed.
func TestUnsupportedEndpointErrors(t *testing.T) {
	list, err := os.ReadFile("../internal/dev/compatdoc/operations.txt")
	if err != nil {
		t.Fatal(err)
	}
	params := regexp.MustCompile(`\{\w+\}`)
	var served []string
	for _, name := range Operations() {
		served = append(served, params.ReplaceAllString(name, "x"))
	}
	n := start(t, Limits{})
	operations := regexp.MustCompile(`(?m)^([A-Z]+) (/[^\s?]+)`).FindAllStringSubmatch(string(list), -1)
	if len(operations) < 241 {
		t.Fatalf("only %d operations: has the list another form?", len(operations))
	}
	for _, op := range operations {
		method, path := op[1], params.ReplaceAllString(op[2], "x")
		if slices.Contains(served, method+" "+path) {
			continue
		}
		a := n.as("user", method, path, "")
		if a.status != 404 || !strings.Contains(a.body, wire.KeyNotSupported) {
			t.Errorf("%s %s: %d %s", method, path, a.status, a.body)
		}
	}
	if seen := n.engine.took(); seen != "" {
		t.Errorf("the engine was asked: %s", seen)
	}
}
