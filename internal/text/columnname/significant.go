package columnname

import (
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// MayBeSignificant reports whether name may denote an amount, limit, expiration or status. Any non-Latin
// name may.
func MayBeSignificant(name string) bool {
	tokens := vocabulary.Words(name)
	if len(tokens) == 0 || strings.ContainsFunc(name, func(c rune) bool { return unicode.IsLetter(c) && !unicode.Is(unicode.Latin, c) }) {
		return true
	}
	if yes, _ := suggestsLimit(spelling.Fold(name), tokens); yes || vocabulary.IsName(vocabulary.BetweenNames, spelling.Fold(name)) || vocabulary.IsName(vocabulary.AmountNames, spelling.Fold(name)) || vocabulary.IsName(vocabulary.PointNames, spelling.Fold(name)) {
		return true
	}
	parts, begins := strings.Fields(vocabulary.WeighingEnds), vocabulary.WithoutAccents(vocabulary.UsageBegins)
	return slices.ContainsFunc(tokens, func(word string) bool {
		bare := vocabulary.WithoutAccents(word)
		return vocabulary.IsName(vocabulary.WeighingWords, word) || vocabulary.HasPrefix(begins, bare) || slices.ContainsFunc(parts, func(part string) bool { return strings.HasSuffix(word, part) })
	})
}
