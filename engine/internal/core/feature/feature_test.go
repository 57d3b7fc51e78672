package feature

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// A feature without a row would have format 0, and so be in every set.
func TestEveryFeatureHasARow(t *testing.T) {
	t.Parallel()

	previous := uint32(catalog.Format9)
	titles := map[string]bool{}

	for i, row := range Rows() {
		if row.Format < previous || row.Format > catalog.NewestVersion {
			t.Fatalf("row %d %q: format = %d, want %d to %d", i, row.Title, row.Format, previous, catalog.NewestVersion)
		}

		if row.Title == "" || titles[row.Title] {
			t.Errorf("row %d: title %q is empty or repeated", i, row.Title)
		}

		if row.Before == "" {
			t.Errorf("%q does not state what happens before its format", row.Title)
		}

		if strings.ContainsAny(row.Title+row.Before, "|\n") {
			t.Errorf("%q would break a Markdown table", row.Title)
		}

		previous, titles[row.Title] = row.Format, true
	}
}

func TestSetHasAFeatureFromItsFormat(t *testing.T) {
	t.Parallel()

	for f := range count {
		first := f.Format()

		for format, want := range map[uint32]bool{0: false, first - 1: false, first: true, first + 1: true} {
			if got := UpTo(format).Has(f); got != want {
				t.Errorf("format %d has %q = %t, want %t", format, table[f].Title, got, want)
			}
		}
	}
}
