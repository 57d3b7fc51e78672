package vocabulary

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Column is a documented column name and its aliases, each normalized by spelling.Fold and
// surrounded by spaces.
type Column struct{ Name, Names string }

// NamesOf returns a column's aliases.
func NamesOf(table []Column, name string) string {
	for _, c := range table {
		if c.Name == name {
			return c.Names
		}
	}
	return ""
}

// Has reports whether a space-separated list contains word.
func Has(list, word string) bool {
	if word == "" || strings.IndexByte(word, ' ') >= 0 {
		return false
	}
	for from := 0; ; from++ {
		at := strings.Index(list[from:], word)
		if at < 0 {
			return false
		}
		from += at
		end := from + len(word)
		if (from == 0 || list[from-1] == ' ') && (end == len(list) || list[end] == ' ') {
			return true
		}
	}
}

// HasPrefix reports whether word starts with an entry of list.
func HasPrefix(list, word string) bool {
	for begin := range strings.FieldsSeq(list) {
		if strings.HasPrefix(word, begin) {
			return true
		}
	}
	return false
}

// Each returns each word of list with a prefix and suffix.
func Each(list, before, behind string) (all []string) {
	for word := range strings.FieldsSeq(list) {
		all = append(all, before+word+behind)
	}
	return all
}

// Words splits name at non-letters and camel case boundaries.
func Words(name string) []string {
	var b strings.Builder
	small := false
	for _, c := range name {
		if !unicode.IsLetter(c) || small && unicode.IsUpper(c) {
			b.WriteByte(' ')
		}
		if unicode.IsLetter(c) {
			b.WriteRune(unicode.ToLower(c))
		}
		small = unicode.IsLower(c)
	}
	return strings.Fields(b.String())
}

// IsName is like Has but ignores accents.
func IsName(list, folded string) bool {
	plain := WithoutAccents(folded)
	if Has(list, folded) || plain != folded && Has(list, plain) {
		return true
	}
	if plain == "" {
		return false
	}

	// Normalizing the whole list would dominate header parsing, so visit only the names with accents.
	for at := 0; at < len(list); at++ {
		if list[at] < utf8.RuneSelf {
			continue
		}

		start := strings.LastIndexByte(list[:at], ' ') + 1
		name, _, _ := strings.Cut(list[start:], " ")
		at = start + len(name)

		mayMatch := (name[0] == plain[0] || name[0] >= utf8.RuneSelf) && len(name) >= len(plain)
		if mayMatch && isSpellingOf(name, plain, folded) {
			return true
		}
	}

	return false
}

// isSpellingOf reports whether name is plain without its accents, or folded with its umlauts written out.
func isSpellingOf(name, plain, folded string) bool {
	// Removing accents keeps the number of letters, and each umlaut becomes as many bytes as it had.
	if utf8.RuneCountInString(name) == utf8.RuneCountInString(plain) && withoutAccents.Replace(name) == plain {
		return true
	}

	return len(name) == len(folded) && umlauts.Replace(name) == folded
}

var (
	withoutAccents = strings.NewReplacer("á", "a", "à", "a", "â", "a", "ä", "a", "ã", "a", "å", "a", "ą", "a", "æ", "a", "ç", "c", "ć", "c", "č", "c", "ď", "d", "é", "e", "è", "e", "ê", "e", "ë", "e", "ę", "e", "ě", "e", "ğ", "g",
		"í", "i", "ì", "i", "î", "i", "ï", "i", "ı", "i", "ł", "l", "ñ", "n", "ń", "n", "ň", "n", "ó", "o", "ò", "o", "ô", "o", "ö", "o", "õ", "o", "ø", "o", "ő", "o", "ř", "r", "ś", "s", "š", "s", "ş", "s", "ť", "t",
		"ú", "u", "ù", "u", "û", "u", "ü", "u", "ů", "u", "ű", "u", "ý", "y", "ż", "z", "ź", "z", "ž", "z")
	umlauts = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "ß", "ss", "æ", "ae", "ø", "oe", "å", "aa")
)

// WithoutAccents strips accents from lowercase letters.
func WithoutAccents(text string) string {
	if !strings.ContainsFunc(text, func(c rune) bool { return c >= utf8.RuneSelf }) {
		return text // Replace would allocate
	}

	return withoutAccents.Replace(text)
}
