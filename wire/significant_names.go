package wire

import (
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// mayBeSignificant reports whether name may denote an amount, limit, expiration or status. Any non-Latin
// name may.
func mayBeSignificant(name string) bool {
	tokens := words(name)
	if len(tokens) == 0 || strings.ContainsFunc(name, func(c rune) bool { return unicode.IsLetter(c) && !unicode.Is(unicode.Latin, c) }) {
		return true
	}
	if yes, _ := suggestsLimit(foldName(name), tokens); yes || isName(vocabulary.BetweenNames, foldName(name)) || isName(vocabulary.AmountNames, foldName(name)) || isName(vocabulary.PointNames, foldName(name)) {
		return true
	}
	parts, begins := strings.Fields(vocabulary.WeighingEnds), vocabulary.WithoutAccents(vocabulary.UsageBegins)
	return slices.ContainsFunc(tokens, func(word string) bool {
		bare := vocabulary.WithoutAccents(word)
		return isName(vocabulary.WeighingWords, word) || vocabulary.HasPrefix(begins, bare) || slices.ContainsFunc(parts, func(part string) bool { return strings.HasSuffix(word, part) })
	})
}
