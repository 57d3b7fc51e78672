package mapping

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// statesMax is how many values a state has at most, and stateLettersMax how long each is.
	statesMax       = 12
	stateLettersMax = 24
	// markLettersMax is the length of a mark: x, ✓, ok, done.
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

// most allows for one value in five that is something else, such as never among days.
func (c *column) most(is func(*value) bool) bool { return 5*c.count(is) >= 4*len(c.values) }

func isDay(v *value) bool      { return wire.FormOf(v.text).Day != 0 }
func isNumber(v *value) bool   { return wire.FormOf(v.text).Number }
func isFraction(v *value) bool { return wire.FormOf(v.text).Fraction }
func isPercent(v *value) bool  { return wire.FormOf(v.text).Percent }
func isWeekdays(v *value) bool { return wire.FormOf(v.text).Weekdays }
func isEnd(v *value) bool      { return wire.FormOf(v.text).End }
func isUsedOf(v *value) bool   { return wire.FormOf(v.text).UsedOf }
func isKind(v *value) bool     { return wire.FormOf(v.text).Kind != "" }
func isDigits(v *value) bool   { return strings.Trim(v.key, spelling.Digits) == "" }

func isYesOrNo(v *value) bool {
	_, is := spelling.YesNo(v.key)
	return is
}

// isNeutral reports what is written where a code has no condition.
func isNeutral(v *value) bool {
	yes, said := spelling.YesNo(v.key)
	return said && !yes || wire.FormOf(v.text).All || strings.Trim(v.key, "0.,[]{}") == ""
}

func isEmail(v *value) bool {
	name, host, has := strings.Cut(v.key, "@")
	return has && name != "" && strings.Contains(host, ".") && !strings.ContainsAny(v.key, " /")
}

// isPhone reports a number with its country: others may be that of anything.
func isPhone(v *value) bool {
	const shortest = len("+49301234")
	return len(v.key) >= shortest && v.key[0] == '+' && strings.Trim(v.key[1:], spelling.Digits+" -()/") == ""
}

// isName reports what something may be known by: no sentence, address, day or amount.
func isName(v *value) bool {
	grouped := strings.Count(v.key, " ") > 1 && strings.ContainsAny(v.key, spelling.Digits) && !slices.ContainsFunc(strings.Fields(v.key), func(group string) bool { return len(group) > 6 })
	if form := wire.FormOf(v.text); !isDigits(v) && !grouped && (form.Day != 0 || form.Fraction || form.Percent) {
		return false
	}
	return (grouped || !strings.Contains(v.key, " ")) && !isEmail(v) && !isPhone(v) && !strings.Contains(v.key, "://") && !isYesOrNoInWords(v)
}

func isYesOrNoInWords(v *value) bool { return isYesOrNo(v) && !isDigits(v) }

// partly reports a column that some rows fill and others do not.
func (c *column) partly() bool { return c.empty.rows > 0 && c.filled.rows > 0 }

// differs reports cells that are nearly all different.
func (c *column) differs() bool { return 10*c.repeats <= c.filled.rows }

// tellsApart reports a column by which each row may be known.
func (c *column) tellsApart() bool {
	return c.filled.rows > 0 && 10*c.empty.rows <= c.filled.rows+10 && c.differs() && c.most(isName)
}

// few reports a few short values.
func (c *column) few() bool {
	return len(c.values) <= statesMax && c.all(func(v *value) bool { return utf8.RuneCountInString(v.key) <= stateLettersMax })
}

// isMark reports one short value in some rows.
func (c *column) isMark() bool {
	return len(c.values) == 1 && c.partly() && utf8.RuneCountInString(c.values[0].key) <= markLettersMax && (!isNumber(c.values[0]) || c.values[0].key == "1")
}

// isStateCodes reports a few values of one or two letters that repeat, as tills write states: A, T, S.
func (c *column) isStateCodes() bool {
	return len(c.values) > 1 && c.few() && !c.differs() && c.all(func(v *value) bool {
		return len(v.key) <= 2 && strings.ContainsFunc(v.key, unicode.IsLetter)
	})
}

// isRemarks reports free text in some rows, under a name that says so. Delivery note no has numbers, and Gift note a greeting.
func (c *column) isRemarks() bool {
	return c.partly() && c.says(vocabulary.Remarks) && !slices.Contains(vocabulary.Words(c.header), "gift") && !c.all(isNumber) && !c.all(isDay)
}

// isYesAndNo reports these alone. 1 and 0 are numbers, too, unless both stand there.
func (c *column) isYesAndNo() bool {
	return c.all(isYesOrNo) && (len(c.values) > 1 || !c.all(isDigits))
}

// looksLikePINs reports 3 or 4 digits in each row, which do not number the rows.
func (c *column) looksLikePINs() bool {
	return !c.partly() && c.falls && c.differs() && c.all(func(v *value) bool { return isDigits(v) && len(v.key) <= 4 }) &&
		c.most(func(v *value) bool { return len(v.key) >= 3 })
}

// longest is the length of its longest value.
func (c *column) longest() (n int) {
	for _, v := range c.values {
		n = max(n, len(v.key))
	}
	return n
}

// says reports a name with a word of a list, or that is one as a whole.
func (c *column) says(list string) bool {
	return vocabulary.IsName(list, spelling.Fold(c.header)) || slices.ContainsFunc(vocabulary.Words(c.header), func(word string) bool { return hasStem(list, word) })
}

// hasStem is vocabulary.IsName for English words, which may have an s.
func hasStem(list, word string) bool {
	return vocabulary.IsName(list, word) || vocabulary.Has(list, strings.TrimSuffix(word, "s"))
}

// isHarmless reports a name that has harmless words alone, beside those that say nothing.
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

// isForeign reports a name in which no word could be known.
func (c *column) isForeign() bool {
	return strings.ContainsFunc(c.header, func(r rune) bool { return unicode.IsLetter(r) && !unicode.Is(unicode.Latin, r) })
}

// hasLimitsInWords reports cells like once and unlimited among numbers. Who writes several of them also writes "first 50".
func (c *column) hasLimitsInWords() bool {
	isLimit := func(v *value) bool { return wire.IsLimit(v.text) }
	inWords := c.count(func(v *value) bool { return !isNumber(v) && isLimit(v) })
	return inWords > 0 && c.most(isLimit) || inWords > 2 && 2*c.count(isLimit) >= len(c.values)
}

// hasSlips reports numbers with words among them, of which a short list has too many for most: one such value, or any under the name of an amount.
func (c *column) hasSlips() bool {
	var rows int64
	for _, v := range c.values {
		if isNumber(v) {
			rows += v.rows
		}
	}
	named := c.says(vocabulary.AmountNames) || c.says(vocabulary.DiscountNames)
	return rows > 0 && !c.says(vocabulary.Target) && (named || c.count(isNumber) == len(c.values)-1 && 2*rows > c.filled.rows && !c.any(isYesOrNoInWords))
}

// isOffers reports per cent beside money or words, as in 10%, €5 and free coffee.
func (c *column) isOffers() bool {
	return c.any(isPercent) && 3*c.count(isNumber) >= len(c.values) && c.any(func(v *value) bool { return !isPercent(v) && (isFraction(v) || !isNumber(v)) })
}

// IsSecret reports the name of a column whose cells nobody is shown (Q4).
func IsSecret(header string) bool { return (&column{header: header}).says(vocabulary.Secret) }
