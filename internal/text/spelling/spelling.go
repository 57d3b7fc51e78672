package spelling

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Digits are the ASCII digits.
const Digits = "0123456789"

// ASCII normalizes digits and fullwidth characters: １２．５０ and ١٢٫٥٠ become 12.50.
func ASCII(text string) string {
	for i := range len(text) {
		if text[i] >= utf8.RuneSelf {
			return strings.Map(asciiSign, text)
		}
	}
	return text
}

func asciiSign(c rune) rune {
	switch {
	case c < utf8.RuneSelf:
		return c
	case c >= '！' && c <= '～': // fullwidth forms
		return c - '！' + '!'
	case c == '٫':
		return '.'
	case c == '٬': // thousands separator
		return '’'
	case c == '٪':
		return '%'
	case !unicode.IsDigit(c):
		return c
	}
	for _, r := range unicode.Nd.R16 { // each range starts at zero
		if c >= rune(r.Lo) && c <= rune(r.Hi) {
			return '0' + (c-rune(r.Lo))%10
		}
	}
	return c
}

// Localized boolean words.
const (
	yes = " true yes y t 1 on x ja wahr oui vrai sí si sì verdadero sim vero tak prawda ano evet doğru igen igaz "
	no  = " false no n f 0 off nein falsch non faux falso não nie fałsz nee ne hayır yanlış nem hamis "
)

// Whole strips ".0" from an integer and leaves other text unchanged.
func Whole(text string) string {
	number, ok := strings.CutSuffix(text, ".0")
	if !ok || number == "" || strings.Trim(number, Digits) != "" {
		return text
	}
	return number
}

// YesNo parses a localized boolean.
func YesNo(cell string) (flag, ok bool) {
	word := strings.ToLower(Whole(strings.TrimSpace(ASCII(cell))))
	if word == "" || strings.Contains(word, " ") {
		return false, false
	}
	flag = strings.Contains(yes, " "+word+" ")
	return flag, flag || strings.Contains(no, " "+word+" ")
}

// Fold lowercases s and keeps only letters, digits and combining marks.
func Fold(s string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) || unicode.IsMark(c) {
			return unicode.ToLower(c)
		}
		return -1
	}, s)
}
