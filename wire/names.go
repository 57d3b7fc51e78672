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
func meaningOf(object, name string) (m meaning) { return meaningThen(object, name, false) }

// meaningThen is meaningOf, optionally limited to the first release's names.
func meaningThen(object, name string, early bool) (m meaning) {
	folded := foldName(name)
	if object != ofCode {
		for _, row := range otherNames[object] {
			if hasWord(row.also, folded) {
				return meaning{name: row.name}
			}
		}
		return m
	}
	table := vocabulary.Codes
	if early {
		table = vocabulary.First
	}
	for _, c := range table {
		if hasWord(c.Names, folded) || foldName(c.Name) == folded {
			return meaning{name: c.Name}
		}
	}
	said := words(name)
	m.id = len(said) > 0 && (said[0] == "id" || said[len(said)-1] == "id")
	m.limits, m.zeros = limits(folded, said)
	return m
}

func limits(folded string, said []string) (yes, zeros bool) {
	yes = hasWord(vocabulary.LimitingNames, folded)
	if len(said) > 0 && said[0] == "id" {
		return yes, false // an ID of another object
	}
	for _, word := range said {
		yes = yes || hasWord(vocabulary.LimitingWords, word)
		zeros = zeros || hasWord(vocabulary.QuantityWords, word)
	}
	return yes, zeros
}

// spends reports whether name suggests a remaining or used quantity.
func spends(name string) (yes bool) {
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
		if !hasWord(weighingColumns, c.Name) {
			continue
		}
		own := foldName(c.Name)
		for _, known := range append(strings.Fields(vocabulary.NamesOf(vocabulary.First, c.Name)), own) {
			if (known == own || len(known) >= 8) && slip(folded, known) {
				return c.Name
			}
		}
	}
	return ""
}

// misspelt returns the index of the significant field that key nearly matches, or -1.
func (f fieldNames) misspelt(key []byte) int {
	for i, name := range f {
		if far := len(key) - len(name); far > nearBytesMax || far < -nearBytesMax || !slices.Contains(weighty, name) {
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
	if got == known || slices.Contains(documented, got) {
		return false
	}
	folded, want := foldName(got), foldName(known)
	return folded == want || slip(folded, want) || known == "dry" && hasWord(alsoDry, folded)
}

// meaningOfColumn is like meaningThen but also ignores accents.
func meaningOfColumn(header string, early bool) meaning {
	m := meaningThen(ofCode, header, early)
	if m.name == "" && !early {
		m.name = spelledElse(foldName(header))
	}
	return m
}

// spelledElse returns the column that matches ignoring accents, or "".
func spelledElse(folded string) string {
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
