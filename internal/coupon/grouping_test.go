package coupon

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func FuzzGroupingRestoresACode(f *testing.F) {
	for _, code := range []string{"7KQ2-MPTF-9XW4", "TEN OFF", "-Ä--ß #", "", "plain"} {
		f.Add(code)
	}

	f.Fuzz(func(t *testing.T, code string) {
		code = strings.ToValidUTF8(code, "?")
		grouping, characters := AppendGrouping(nil, code)
		bare := strings.NewReplacer(" ", "", "-", "").Replace(code)

		if want := utf8.RuneCountInString(bare); characters != want {
			t.Errorf("%q has %d characters, want %d", code, characters, want)
		}

		for _, typed := range []string{bare, code, strings.Join(strings.Split(bare, ""), " - ")} {
			if got := Grouping(grouping).Apply(typed); got != code {
				t.Errorf("%q grouped as %q = %q, want %q", typed, grouping, got, code)
			}
		}
	})
}
