package wire

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// meaning is what the name of a field or a column says that the reference does not have.
type meaning struct {
	name string // what it is called here; "" if no table has it
	// limits: words of the name say that it limits, ends or spends a code, or is for somebody
	// or something alone; zeros: a zero in it says so, too.
	limits, zeros bool
	id            bool // it is the id of something
}

// meaningOf asks the table of names for an object of a type. Only the names of codes are
// judged by their words.
func meaningOf(object, name string) (m meaning) { return meaningThen(object, name, false) }

// meaningThen is meaningOf with the names of an earlier version alone.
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

// limits judges a name by its words.
func limits(folded string, said []string) (yes, zeros bool) {
	yes = hasWord(vocabulary.LimitingNames, folded)
	if len(said) > 0 && said[0] == "id" {
		return yes, false // of something else
	}
	for _, word := range said {
		yes = yes || hasWord(vocabulary.LimitingWords, word)
		zeros = zeros || hasWord(vocabulary.QuantityWords, word)
	}
	return yes, zeros
}

// spends reports a name of what a card or a code has left, or of what was used of it.
func spends(name string) (yes bool) {
	for _, word := range words(name) {
		if hasWord(vocabulary.TermsWords, word) {
			return false
		}
		yes = yes || hasWord(vocabulary.SpendingWords, word)
	}
	return yes
}

// misspeltColumn returns the column that a name was probably meant for, of those that weigh;
// "" for a name of its own.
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

// misspelt returns the index of the weighty field that key is nearly, or -1.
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

// nearBytesMax is how much longer or shorter a near miss may be: the mistakes that slip allows in
// the longest name, and the signs between its words.
const nearBytesMax = 12

// IsNear reports a name that is not known, but for its case, the signs between its words, a slip of
// the fingers, or that it is another word for a trial.
func IsNear(got, known string) bool {
	if got == known || slices.Contains(documented, got) {
		return false
	}
	folded, want := foldName(got), foldName(known)
	return folded == want || slip(folded, want) || known == "dry" && hasWord(alsoDry, folded)
}

// meaningOfColumn is meaningThen for a column, which people also name without accents.
func meaningOfColumn(header string, early bool) meaning {
	m := meaningThen(ofCode, header, early)
	if m.name == "" && !early {
		m.name = spelledElse(foldName(header))
	}
	return m
}

// spelledElse is the column whose name in the table is the same but for its accents; "" for none.
func spelledElse(folded string) string {
	for _, c := range vocabulary.Codes {
		if folded != "" && isName(c.Names, folded) {
			return c.Name
		}
	}
	return ""
}

// The names by which this package asks package vocabulary.
func hasWord(list, word string) bool  { return vocabulary.Has(list, word) }
func isName(list, folded string) bool { return vocabulary.IsName(list, folded) }
func foldName(name string) string     { return spelling.Fold(name) }
func words(name string) []string      { return vocabulary.Words(name) }
