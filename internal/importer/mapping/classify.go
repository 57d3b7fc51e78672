package mapping

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

const (
	// statesMax and stateLettersMax limit the number and length of status values.
	statesMax       = 12
	stateLettersMax = 24
	// markLettersMax fits marks such as x, ✓, ok and done.
	markLettersMax = 4
)

func (c *column) count(is func(*value) bool) (n int) {
	for _, v := range c.values {
		if is(v) {
			n++
		}
	}
	return n
}

func (c *column) all(is func(*value) bool) bool { return c.count(is) == len(c.values) }
func (c *column) any(is func(*value) bool) bool { return slices.ContainsFunc(c.values, is) }

// mostly tolerates 20% outliers, such as "never" among dates.
func (c *column) mostly(is func(*value) bool) bool { return 5*c.count(is) >= 4*len(c.values) }

func isDate(v *value) bool     { return codefile.FormOf(v.text).Day != 0 }
func isNumber(v *value) bool   { return codefile.FormOf(v.text).Number }
func isFraction(v *value) bool { return codefile.FormOf(v.text).Fraction }
func isPercent(v *value) bool  { return codefile.FormOf(v.text).Percent }
func isWeekdays(v *value) bool { return codefile.FormOf(v.text).Weekdays }
func isEnd(v *value) bool      { return codefile.FormOf(v.text).End }
func isUsedOf(v *value) bool   { return codefile.FormOf(v.text).UsedOf }
func isKind(v *value) bool     { return codefile.FormOf(v.text).Kind != "" }
func isDigits(v *value) bool   { return strings.Trim(v.key, spelling.Digits) == "" }

func isYesOrNo(v *value) bool {
	_, is := spelling.YesNo(v.key)
	return is
}

// isNeutral reports whether v means "no restriction".
func isNeutral(v *value) bool {
	yes, ok := spelling.YesNo(v.key)
	return ok && !yes || codefile.FormOf(v.text).All || strings.Trim(v.key, "0.,[]{}") == ""
}

func isEmail(v *value) bool {
	name, host, has := strings.Cut(v.key, "@")
	return has && name != "" && strings.Contains(host, ".") && !strings.ContainsAny(v.key, " /")
}

// isPhone requires a country prefix, since other numbers are ambiguous.
func isPhone(v *value) bool {
	const shortest = len("+49301234")
	return len(v.key) >= shortest && v.key[0] == '+' && strings.Trim(v.key[1:], spelling.Digits+" -()/") == ""
}

// isIdentifier excludes sentences, addresses, dates and amounts.
func isIdentifier(v *value) bool {
	grouped := strings.Count(v.key, " ") > 1 && strings.ContainsAny(v.key, spelling.Digits) && !slices.ContainsFunc(strings.Fields(v.key), func(group string) bool { return len(group) > 6 })
	if form := codefile.FormOf(v.text); !isDigits(v) && !grouped && (form.Day != 0 || form.Fraction || form.Percent) {
		return false
	}
	return (grouped || !strings.Contains(v.key, " ")) && !isEmail(v) && !isPhone(v) && !strings.Contains(v.key, "://") && !isYesOrNoInWords(v)
}

func isYesOrNoInWords(v *value) bool { return isYesOrNo(v) && !isDigits(v) }

func (c *column) isSparse() bool { return c.empty.rows > 0 && c.filled.rows > 0 }

func (c *column) isMostlyUnique() bool { return 10*c.repeats <= c.filled.rows }

func (c *column) isKey() bool {
	return c.filled.rows > 0 && 10*c.empty.rows <= c.filled.rows+10 && c.isMostlyUnique() && c.mostly(isIdentifier)
}

// isEnum reports whether c has only a few short values.
func (c *column) isEnum() bool {
	return len(c.values) <= statesMax && c.all(func(v *value) bool { return utf8.RuneCountInString(v.key) <= stateLettersMax })
}

// isMark reports whether c has a single short value in some rows.
func (c *column) isMark() bool {
	return len(c.values) == 1 && c.isSparse() && utf8.RuneCountInString(c.values[0].key) <= markLettersMax && (!isNumber(c.values[0]) || c.values[0].key == "1")
}

// isStateCodes recognizes short POS status codes such as A, T and S.
func (c *column) isStateCodes() bool {
	return len(c.values) > 1 && c.isEnum() && !c.isMostlyUnique() && c.all(func(v *value) bool {
		return len(v.key) <= 2 && strings.ContainsFunc(v.key, unicode.IsLetter)
	})
}

// isRemarks recognizes sparse free text under a remarks header, excluding "Delivery note no" and
// "Gift note".
func (c *column) isRemarks() bool {
	return c.isSparse() && c.headerMatches(vocabulary.Remarks) && !slices.Contains(vocabulary.Words(c.header), "gift") && !c.all(isNumber) && !c.all(isDate)
}

// isBoolean treats 1 and 0 as booleans only if more than one value occurs.
func (c *column) isBoolean() bool {
	return c.all(isYesOrNo) && (len(c.values) > 1 || !c.all(isDigits))
}

// looksLikePINs recognizes non-sequential 3- or 4-digit values in every row.
func (c *column) looksLikePINs() bool {
	return !c.isSparse() && c.unordered && c.isMostlyUnique() && c.all(func(v *value) bool { return isDigits(v) && len(v.key) <= 4 }) &&
		c.mostly(func(v *value) bool { return len(v.key) >= 3 })
}

func (c *column) longest() (n int) {
	for _, v := range c.values {
		n = max(n, len(v.key))
	}
	return n
}

// headerMatches reports whether the header or one of its words is in list.
func (c *column) headerMatches(list string) bool {
	return vocabulary.IsName(list, spelling.Fold(c.header)) || slices.ContainsFunc(vocabulary.Words(c.header), func(word string) bool { return hasStem(list, word) })
}

// hasStem also matches English plurals.
func hasStem(list, word string) bool {
	return vocabulary.IsName(list, word) || vocabulary.Has(list, strings.TrimSuffix(word, "s"))
}

// isHarmless reports whether the header has only harmless words, ignoring filler.
func (c *column) isHarmless() (yes bool) {
	if vocabulary.IsName(vocabulary.Harmless, spelling.Fold(c.header)) {
		return true
	}
	for _, word := range vocabulary.Words(c.header) {
		switch {
		case hasStem(vocabulary.Harmless, word):
			yes = true
		case !hasStem(vocabulary.Filling, word):
			return false
		}
	}
	return yes
}

func (c *column) hasNonLatinHeader() bool {
	return strings.ContainsFunc(c.header, func(r rune) bool { return unicode.IsLetter(r) && !unicode.Is(unicode.Latin, r) })
}

// hasLimitsInWords recognizes words such as "once" among numbers. With several, it tolerates free
// text such as "first 50".
func (c *column) hasLimitsInWords() bool {
	isLimit := func(v *value) bool { return codefile.IsLimit(v.text) }
	inWords := c.count(func(v *value) bool { return !isNumber(v) && isLimit(v) })
	return inWords > 0 && c.mostly(isLimit) || inWords > 2 && 2*c.count(isLimit) >= len(c.values)
}

// hasStrayWords recognizes numeric columns with stray words: one such value, or any number under an
// amount header.
func (c *column) hasStrayWords() bool {
	var rows int64
	for _, v := range c.values {
		if isNumber(v) {
			rows += v.rows
		}
	}
	named := c.headerMatches(vocabulary.AmountNames) || c.headerMatches(vocabulary.DiscountNames)
	return rows > 0 && !c.headerMatches(vocabulary.Target) && (named || c.count(isNumber) == len(c.values)-1 && 2*rows > c.filled.rows && !c.any(isYesOrNoInWords))
}

// isMixedDiscounts recognizes mixes such as 10%, €5 and "free coffee".
func (c *column) isMixedDiscounts() bool {
	return c.any(isPercent) && 3*c.count(isNumber) >= len(c.values) && c.any(func(v *value) bool { return !isPercent(v) && (isFraction(v) || !isNumber(v)) })
}

// IsSecret reports whether a column's cells must be redacted (Q4).
func IsSecret(header string) bool { return (&column{header: header}).headerMatches(vocabulary.Secret) }
