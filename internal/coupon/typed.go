package coupon

import (
	"strings"
	"unicode"
)

// AsTyped maps typographic dashes, spaces and full-width forms to ASCII and removes invisible
// characters. These appear in codes pasted from emails, documents and chats.
func AsTyped(text string) string {
	before := rune(0)
	return strings.Map(func(c rune) rune {
		last := before
		before = c
		const fullWidth = '！' - '!'
		switch {
		case c >= '！' && c <= '～':
			c -= fullWidth
		case unicode.IsSpace(c) || strings.ContainsRune(blanks, c):
			return ' '
		case unicode.In(c, unicode.Cc, unicode.Cf, unicode.Variation_Selector) || c == joiner:
			return -1
		}
		if unicode.Is(unicode.Pd, c) || strings.ContainsRune(dashes, c) || isLongVowel(c) && !isLongVowel(last) && !unicode.In(last, unicode.Hiragana, unicode.Katakana) {
			return '-'
		}
		return c
	}, text)
}

func isLongVowel(c rune) bool { return c == longVowel || c == longVowelHalf }

const (
	// blanks are the invisible Hangul and Braille fillers.
	blanks = "\u115f\u1160\u2800\u3164\uffa0"
	// dashes are dash-like characters outside category Pd.
	dashes = "\u02d7\u2043\u2212\u2500\u2501\u2796"
	// The dash key of a Japanese keyboard, in full and half width. After kana these are letters.
	longVowel, longVowelHalf = 'ー', 'ｰ'
	// joiner is invisible but classified as a mark.
	joiner = '\u034f'
)

// Ungrouped removes the spaces from a grouped card number such as "6012 3456 7890 1234". ok is
// false for any other text.
func Ungrouped(text string) (number string, ok bool) {
	for i := range len(text) {
		if text[i] != ' ' && (text[i] < '0' || text[i] > '9') {
			return text, false
		}
	}
	number = strings.ReplaceAll(text, " ", "")
	return number, len(number) < len(text) && number != ""
}
