package wire

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// aliasedField returns the field of an object type for which name is an alias, or "".
func aliasedField(object, name string) string {
	folded := foldName(name)
	for _, row := range fieldAliases[object] {
		if hasWord(row.aliases, folded) {
			return row.name
		}
	}

	return ""
}

// MisspeltColumn returns the significant column that name probably misspells, or "".
func MisspeltColumn(name string) string {
	folded := foldName(name)
	for _, c := range vocabulary.Codes {
		if !hasWord(significantColumns, c.Name) {
			continue
		}
		own := foldName(c.Name)
		for _, known := range append(strings.Fields(vocabulary.NamesOf(vocabulary.First, c.Name)), own) {
			if (known == own || len(known) >= 8) && isTypo(folded, known) {
				return c.Name
			}
		}
	}
	return ""
}

// misspelt returns the index of the significant field that key nearly matches, or -1.
func (f fieldNames) misspelt(key []byte) int {
	for i, name := range f {
		if far := len(key) - len(name); far > nearBytesMax || far < -nearBytesMax || !slices.Contains(significantFields, name) {
			continue
		}
		if IsNear(string(key), name) {
			return i
		}
	}
	return -1
}

// nearBytesMax limits a near miss's length difference: the typos allowed in the longest name, plus
// separators.
const nearBytesMax = 12

// IsNear reports whether got differs from known only by case, separators or a typo, or is an alias
// of "dry".
func IsNear(got, known string) bool {
	if got == known || slices.Contains(nearMissExemptions, got) {
		return false
	}
	folded, want := foldName(got), foldName(known)
	return folded == want || isTypo(folded, want) || known == "dry" && hasWord(dryAliases, folded)
}

// Shorthands for packages vocabulary and spelling.
func hasWord(list, word string) bool { return vocabulary.Has(list, word) }

func foldName(name string) string { return spelling.Fold(name) }
