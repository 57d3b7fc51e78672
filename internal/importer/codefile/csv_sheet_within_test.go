package codefile

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without it a customer's name runs as a formula where a spreadsheet cuts rows at semicolons, or comes back changed.
func TestFormulaAfterSemicolonIsEscaped(t *testing.T) {
	if got := SheetText("Eva;=1+1"); got != "'Eva;'=1+1" || SheetText("Eva; Adam") != "Eva; Adam" {
		t.Errorf("%q", got)
	}
	suite.Check(t, func(t *rapid.T) {
		text := rapid.StringOfN(rapid.RuneFrom([]rune("a1;=+-@' \"\r\n")), 0, 8, -1).Draw(t, "text")
		cell := SheetText(text)
		if back := FromSheet(cell); back != text {
			t.Fatalf("%q is written as %q, and read as %q", text, cell, back)
		}
		for i, c := range cell {
			if rest := strings.TrimLeft(cell[i+1:], ` "`); strings.ContainsRune(";\r\n", c) && rest != "" && strings.Contains("=+-@", rest[:1]) {
				t.Fatalf("%q runs", cell)
			}
		}
	})
}
