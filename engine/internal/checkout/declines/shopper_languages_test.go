package declines

import (
	"strings"
	"testing"
)

// Without this a shopper reads nothing, or "{amount}", in a language that somebody has added.
func TestEveryLanguageHasEveryMessage(t *testing.T) {
	for tag, l := range builtinLanguages {
		for requested := range messageCount {
			text, wantsAmount := l.messages[requested], requested == msgFromAmount || requested == msgCardHas
			if text == "" || strings.Contains(text, amountPlaceholder) != wantsAmount || l.forms.Decimal == "" {
				t.Errorf("%s: sentence %d is %q", tag, requested, text)
			}
		}
	}
}
