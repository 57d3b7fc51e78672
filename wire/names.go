package wire

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// meaning is the interpretation of an undocumented field or column name.
type meaning struct {
	name string // canonical name, or ""
	// limits reports that the name suggests a restriction, expiration or usage. zeros reports that
	// a value of 0 is significant.
	limits, zeros bool
	id            bool // the name denotes an ID
}

// meaningOf looks up an alias for an object type. Word heuristics apply only to codes.
func meaningOf(object, name string) (m meaning) { return lookupMeaning(object, name, false) }

// lookupMeaning is meaningOf, optionally limited to the first release's names.
func lookupMeaning(object, name string, legacy bool) (m meaning) {
	folded := foldName(name)
	if object != codeObject {
		for _, row := range fieldAliases[object] {
			if hasWord(row.aliases, folded) {
				return meaning{name: row.name}
			}
		}
		return m
	}
	table := vocabulary.Codes
	if legacy {
		table = vocabulary.First
	}
	for _, c := range table {
		if hasWord(c.Names, folded) || foldName(c.Name) == folded {
			return meaning{name: c.Name}
		}
	}
	tokens := words(name)
	m.id = len(tokens) > 0 && (tokens[0] == "id" || tokens[len(tokens)-1] == "id")
	m.limits, m.zeros = suggestsLimit(folded, tokens)
	return m
}

func suggestsLimit(folded string, tokens []string) (yes, zeros bool) {
	yes = hasWord(vocabulary.LimitingNames, folded)
	if len(tokens) > 0 && tokens[0] == "id" {
		return yes, false // an ID of another object
	}
	for _, word := range tokens {
		yes = yes || hasWord(vocabulary.LimitingWords, word)
		zeros = zeros || hasWord(vocabulary.QuantityWords, word)
	}
	return yes, zeros
}

// suggestsUsage reports whether name suggests a remaining or used quantity.
func suggestsUsage(name string) (yes bool) {
	for _, word := range words(name) {
		if hasWord(vocabulary.TermsWords, word) {
			return false
		}
		yes = yes || hasWord(vocabulary.SpendingWords, word)
	}
	return yes
}

// misspeltColumn returns the significant column that name probably misspells, or "".
func misspeltColumn(name string) string {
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

// meaningOfColumn is like lookupMeaning but also ignores accents.
func meaningOfColumn(header string, legacy bool) meaning {
	m := lookupMeaning(codeObject, header, legacy)
	if m.name == "" && !legacy {
		m.name = lookupUnaccented(foldName(header))
	}
	return m
}

// lookupUnaccented returns the column that matches ignoring accents, or "".
func lookupUnaccented(folded string) string {
	for _, c := range vocabulary.Codes {
		if folded != "" && isName(c.Names, folded) {
			return c.Name
		}
	}
	return ""
}

// Shorthands for packages vocabulary and spelling.
func hasWord(list, word string) bool  { return vocabulary.Has(list, word) }
func isName(list, folded string) bool { return vocabulary.IsName(list, folded) }
func foldName(name string) string     { return spelling.Fold(name) }
func words(name string) []string      { return vocabulary.Words(name) }
