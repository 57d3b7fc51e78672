package offers

import (
	"strings"
	"testing"
)

// Without this a shopper reads nothing, or "{amount}", in a language that somebody has added.
func TestEveryLanguageHasEverySentence(t *testing.T) {
	for tag, l := range ourShopperLanguages {
		for said := range sentenceCount {
			text, wantsAmount := l.says[said], said == sayFromAmount || said == sayCardHas
			if text == "" || strings.Contains(text, amountPlace) != wantsAmount || l.forms.Decimal == "" {
				t.Errorf("%s: sentence %d is %q", tag, said, text)
			}
		}
	}
}
