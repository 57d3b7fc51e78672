package columnname

import (
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Meaning is the interpretation of a field or column name.
type Meaning struct {
	Name string // canonical name, or ""
	// Limits reports that the name suggests a restriction, expiration or usage. Zeros reports that
	// a value of 0 is significant.
	Limits, Zeros bool
	ID            bool // the name denotes an ID
}

// OfField interprets the name of a voucher's or campaign's field.
func OfField(name string) Meaning { return lookup(vocabulary.Codes, name) }

// OfHeader is like OfField but also ignores accents. If legacy is set, it accepts only the first
// release's names.
func OfHeader(header string, legacy bool) Meaning {
	if legacy {
		return lookup(vocabulary.First, header)
	}

	m := OfField(header)
	if m.Name == "" {
		m.Name = lookupUnaccented(spelling.Fold(header))
	}

	return m
}

// IsCondition reports whether a canonical name is an order condition or a product restriction.
func IsCondition(name string) bool {
	switch name {
	case "minimum_order_amount", "maximum_order_amount", "with_products", "without_products", "only_emails", "first_order", "applicable_to":
		return true
	}

	return false
}

func lookup(table []vocabulary.Column, name string) (m Meaning) {
	folded := spelling.Fold(name)
	for _, c := range table {
		if vocabulary.Has(c.Names, folded) || spelling.Fold(c.Name) == folded {
			return Meaning{Name: c.Name}
		}
	}

	tokens := vocabulary.Words(name)
	m.ID = len(tokens) > 0 && (tokens[0] == "id" || tokens[len(tokens)-1] == "id")
	m.Limits, m.Zeros = suggestsLimit(folded, tokens)

	return m
}

// lookupUnaccented returns the column that matches ignoring accents, or "".
func lookupUnaccented(folded string) string {
	for _, c := range vocabulary.Codes {
		if folded != "" && vocabulary.IsName(c.Names, folded) {
			return c.Name
		}
	}
	return ""
}

func suggestsLimit(folded string, tokens []string) (yes, zeros bool) {
	yes = vocabulary.Has(vocabulary.LimitingNames, folded)
	if len(tokens) > 0 && tokens[0] == "id" {
		return yes, false // an ID of another object
	}
	for _, word := range tokens {
		yes = yes || vocabulary.Has(vocabulary.LimitingWords, word)
		zeros = zeros || vocabulary.Has(vocabulary.QuantityWords, word)
	}
	return yes, zeros
}

// SuggestsUsage reports whether name suggests a remaining or used quantity.
func SuggestsUsage(name string) (yes bool) {
	for _, word := range vocabulary.Words(name) {
		if vocabulary.Has(vocabulary.TermsWords, word) {
			return false
		}
		yes = yes || vocabulary.Has(vocabulary.SpendingWords, word)
	}
	return yes
}
