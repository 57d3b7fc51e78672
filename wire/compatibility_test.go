package wire

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// Without this an integrator could not know of what Scrip adds.
func TestTheCompatibilityPageListsEveryAddition(t *testing.T) {
	source, err := os.ReadFile("../internal/dev/compatdoc/operations.txt")
	if err != nil {
		t.Fatal(err)
	}
	page, err := os.ReadFile("../docs/reference/voucherify.md")
	if err != nil {
		t.Fatal(err)
	}
	_, additions, _ := strings.Cut(string(page), "\n## Additions\n")
	additions, _, _ = strings.Cut(additions, "\n## Paths\n")
	parameter := regexp.MustCompile(`\{\w+\}`)
	listed := strings.Fields(parameter.ReplaceAllString(string(source), "{}"))
	for path := range description(t).Paths.Map() {
		root := strings.TrimSuffix(strings.TrimSuffix(path, "/{keyId}/rotate"), "/{keyId}")
		if !slices.Contains(listed, parameter.ReplaceAllString(path, "{}")) && !strings.Contains(additions, root+"`") {
			t.Errorf("%s is described, and neither Voucherify's (internal/dev/compatdoc/operations.txt) nor an addition of the page", path)
		}
	}
}

// Without this the page could hide a field that is refused.
func TestCompatibilityPageListsUnsupportedFields(t *testing.T) {
	page, err := os.ReadFile("../docs/reference/voucherify.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "\n## Unsupported fields\n")
	table, _, _ = strings.Cut(table, "\n## Additions\n")
	for name, fields := range unsupportedFields {
		for _, field := range fields {
			if !strings.Contains(table, "`"+field+"`") {
				t.Errorf("%s of %s is not on the page", field, name)
			}
		}
	}
}
