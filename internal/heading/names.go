package heading

import (
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/spelling"
	"github.com/scrip-engine/scrip/internal/vocabulary"
)

// The parts of a name are put together where it is not there as a whole.
const (
	firstName = "name.first"
	lastName  = "name.last"
)

// otherNames are what shop systems and spreadsheets call the columns of a table.
func (t *Table) otherNames() []vocabulary.Column {
	if !t.prices {
		return t.others
	}
	return append(slices.Clip(t.others), vocabulary.Column{Name: "price", Names: vocabulary.NamesOf(vocabulary.Products, "price")},
		vocabulary.Column{Name: "currency", Names: vocabulary.NamesOf(vocabulary.Codes, "currency")})
}

// namesSecret reports a column of passwords and their like. Nobody needs them here, and whoever may read customers would read them.
func namesSecret(header string) bool {
	name := spelling.Fold(header)
	for part := range strings.FieldsSeq(vocabulary.PasswordParts) {
		if strings.Contains(name, part) {
			return true
		}
	}
	said := strings.FieldsFunc(strings.ToLower(header), func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsMark(c) })
	return vocabulary.IsName(vocabulary.LoginNames, strings.TrimPrefix(name, "metadata")) ||
		slices.ContainsFunc(said, func(word string) bool { return vocabulary.Has(vocabulary.LoginWords, word) })
}
