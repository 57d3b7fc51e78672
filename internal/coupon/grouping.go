package coupon

import (
	"strings"
	"unicode/utf8"
)

// Separators group the characters of a code. Customers omit them, or type one for the other.
const Separators = " -"

// Grouping is the position of a code's separators, with # for each other character, as in "####-####".
type Grouping string

// AppendGrouping appends the Grouping of a code, and returns the number of its other characters.
func AppendGrouping[T ~string | ~[]byte](dst []byte, code T) (grouping []byte, characters int) {
	for i := range len(code) {
		switch c := code[i]; {
		case c == ' ' || c == '-':
			dst = append(dst, c)
		case utf8.RuneStart(c):
			dst, characters = append(dst, '#'), characters+1
		}
	}

	return dst, characters
}

// Apply replaces the separators of a text, which must have as many other characters as g.
func (g Grouping) Apply(text string) string {
	grouped := make([]byte, 0, len(text)+len(g))

	for _, c := range []byte(g) {
		if c != '#' {
			grouped = append(grouped, c)
			continue
		}

		text = strings.TrimLeft(text, Separators)
		_, size := utf8.DecodeRuneInString(text)
		grouped, text = append(grouped, text[:size]...), text[size:]
	}

	return string(grouped)
}
