package spreadsheet

import (
	"math/bits"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
)

// Older programs write one byte for a character, and do not say which table it is from: the byte that
// is ø in one is ř in another. So the text is tried with each table, and the one wins in which the
// letters are most like those of a language.

// codePages are tried in this order; the first is taken where others fit no better. Extra is the
// cost of one that few programs write.
var codePages = []struct {
	name  string
	is    *charmap.Charmap
	extra int
}{
	{"Windows-1252", charmap.Windows1252, 0},
	{"Windows-1250", charmap.Windows1250, 1},
	{"Windows-1251", charmap.Windows1251, 2},
	{"Windows-1253", charmap.Windows1253, 2},
	{"Windows-1254", charmap.Windows1254, 3},
	{"Windows-1255", charmap.Windows1255, 4},
	{"Windows-1256", charmap.Windows1256, 4},
	{"Windows-1257", charmap.Windows1257, 4},
	{"KOI8-R", charmap.KOI8R, 5},
	{"Mac OS Roman", charmap.Macintosh, 7},
	{"code page 850 (MS-DOS)", charmap.CodePage850, 7},
	{"code page 852 (MS-DOS)", charmap.CodePage852, 8},
	{"code page 866 (MS-DOS)", charmap.CodePage866, 8},
}

// languages are the letters beyond a to z of each, the most frequent first.
var languages = []string{
	"üöäßé",             // German
	"éàèêïôçîâëûüœù",    // French
	"íóáéúñüý",          // Spanish
	"ãíçéáóúâôõêà",      // Portuguese
	"àèìòéù",            // Italian
	"øæåéöä",            // Danish, Norwegian
	"öåäé",              // Swedish, Finnish
	"ëéïöü",             // Dutch
	"łóńśęążćź",         // Polish
	"áíšřčěéžýůúňťď",    // Czech
	"áéóöőíűüú",         // Hungarian
	"ášíčéžýúľňóťäďôĺŕ", // Slovak
	"ăţşâî",             // Romanian
	"ćčšžđ",             // Croatian, Slovene, Serbian
	"ıüşiçğöâ",          // Turkish; i is that of İ
	"аоекснривлтмядпуйбгьчзшхыфцюжэщёъ", // Russian
	"аорклвсіинбтдеьмугпчяйзцхфїжшюєщґ", // Ukrainian
	"αενικλτροηγσπμυδάςβίόέύθφωχζήξώψ",  // Greek
	"יולהרםתבשמאנחקדעפןצגטזכסץףך",       // Hebrew
	"اليمنروتبدةعسفهكقحجشصطخزذءضغأثىظإ", // Arabic
	"ėšųžįąčūę",   // Lithuanian
	"āīēšūņļžčģķ", // Latvian
}

// What a character costs that no letter of the language is, in bits as a rank has them.
const (
	costSecond  = 2  // a letter of the second language of a text, beside its cost there
	costForeign = 6  // and of a third one
	costUnknown = 14 // a letter of none
	costSign    = 8  // €, a dash or a quotation mark
	costOrdinal = 4  // 1º
	costOther   = 16 // ³ or ¬
	costTouch   = 6  // and it touches a letter, or a letter touches a digit
	costCase    = 10 // a capital after a small letter
	costScript  = 12 // Latin and other letters in one word
	costHarsh   = 3  // a consonant without a vowel beside it
	costNever   = 10 // letters that no language has beside each other
	costPrice   = 1  // € beside a number: of all tables, those of Windows alone have it

	// A text of so many letters costs no more for each, if the table is right.
	costMost   = 8
	lettersMin = 12
	// Where Windows-1250 and -1252 differ by less, a code may have been written in either.
	costUnsure = 4
	// Where a letter costs more, it may have been written in any, or in none: so do some letters of Japanese.
	costDoubted = 5
	doubtedMin  = 5 // letters
)

// triples counts characters above ASCII with what stands before and after them.
type triples map[[3]byte]int

// triplesMax bounds the kinds that are counted. A text of a language has some hundreds.
const triplesMax = 1 << 16

func (t triples) add(text []byte) {
	before := byte(' ')
	for i, c := range text {
		if c >= 0x80 {
			after := byte(' ')
			if i+1 < len(text) {
				after = text[i+1]
			}
			key := [3]byte{before, c, after}
			if n := t[key]; n > 0 || len(t) < triplesMax {
				t[key] = n + 1
			}
		}
		before = c
	}
}

// best returns the table in which the text costs least. It is not ok where that one does not fit either.
func (t triples) best() (found textEncoding, ok bool) {
	least, doubted, costs := -1, false, map[encoding.Encoding]int{}
	for _, page := range codePages {
		cost, signs, letters := t.cost(page.is)
		all := cost + page.extra
		if costs[page.is] = all; least < 0 || all < least {
			least, found = all, textEncoding{name: page.name, from: page.is}
			ok = letters < lettersMin || all-signs <= letters*costMost
			doubted = letters >= doubtedMin && cost-signs > letters*costDoubted
		}
	}
	west, middle := charmap.Windows1252, charmap.Windows1250
	apart := costs[west] - costs[middle]
	for _, page := range codePages {
		near := (page.is == west || page.is == middle) && (found.from == west || found.from == middle) && apart >= -costUnsure && apart <= costUnsure
		if page.is != found.from && (near || doubted) {
			found.others = append(found.others, page.is)
		}
	}
	return found, ok
}

// unsure returns what a text is in another table that fits as well; "" where it is the same, or none does.
func (e *textEncoding) unsure(text string) string {
	if len(e.others) == 0 || isASCII(text) {
		return ""
	}
	raw, err := e.from.NewEncoder().String(text)
	if err != nil {
		return ""
	}
	for _, page := range e.others {
		if other, err := page.NewDecoder().String(raw); err == nil && other != text {
			return other
		}
	}
	return ""
}

func isASCII(text string) bool {
	return !strings.ContainsFunc(text, func(c rune) bool { return c > unicode.MaxASCII })
}

// cost reads the text with one table, in the two languages that suit it best. It returns what of that is
// for signs, and how many characters were none.
func (t triples) cost(page *charmap.Charmap) (cost, signs, letters int) {
	shared, seen := 0, map[rune]int{}
	for key, n := range t {
		before, c, after := page.DecodeByte(key[0]), page.DecodeByte(key[1]), page.DecodeByte(key[2])
		if isLetter(c) {
			seen[unicode.ToLower(c)] += n
		}
		beside := costBeside(before, c, after)
		if shared += n * beside; isLetter(c) || beside > costSign {
			letters += n
		} else {
			signs += n * beside
		}
	}
	costs := make([][]int, len(languages)) // of each letter that was seen, in the order of its map
	var counts []int
	for c, n := range seen {
		counts = append(counts, n)
		other := costUnknown
		for i, language := range languages {
			in := costOfRank(language, c)
			costs[i] = append(costs[i], n*in)
			other = min(other, costForeign+in)
		}
		for i := range costs {
			last := &costs[i][len(costs[i])-1]
			*last = min(*last, n*other)
		}
	}
	least := -1
	for _, one := range costs {
		for _, two := range costs {
			cost := 0
			for letter := range one {
				cost += min(one[letter], two[letter]+costSecond*counts[letter])
			}
			if least < 0 || cost < least {
				least = cost
			}
		}
	}
	return shared + least, signs, letters
}

// isLetter leaves out ª and º, which stand beside numbers.
func isLetter(c rune) bool { return unicode.IsLetter(c) && c != 'ª' && c != 'º' }

// costOfRank is what a letter costs in its language: about the bits that its share makes.
func costOfRank(language string, letter rune) int {
	at := strings.IndexRune(language, letter)
	if at < 0 {
		return costUnknown
	}
	return 2 + bits.Len(uint(utf8.RuneCountInString(language[:at])))
}

// costBeside is for what no language has, whatever its letters are.
func costBeside(before, c, after rune) int {
	touches := isLetter(before) || isLetter(after)
	switch {
	case (c == 'º' || c == 'ª') && !isLetter(after): // 1º, Nº
		return costOrdinal
	case c == '€' && !touches:
		return costPrice
	case strings.ContainsRune("€£¥", c) && touches: // £ÓD for ŁÓD
		return costOther + costTouch
	case strings.ContainsRune("€£¥–—“”„‚‘’…•«»°§®™©·½´¨\u00a0", c):
		return costSign
	case !isLetter(c) && touches:
		return costOther + costTouch
	case !isLetter(c):
		return costOther
	}
	cost := 0
	if unicode.IsDigit(before) || unicode.IsDigit(after) {
		cost += costTouch
	}
	if unicode.IsUpper(c) && unicode.IsLower(before) {
		cost += costCase
	}
	latin := unicode.Is(unicode.Latin, c)
	if isLetter(before) && unicode.Is(unicode.Latin, before) != latin || isLetter(after) && unicode.Is(unicode.Latin, after) != latin {
		cost += costScript
	}
	if latin && !isVowel(c) && !isVowel(before) && !isVowel(after) {
		cost += costHarsh
		if isLetter(before) && isLetter(after) {
			cost += costHarsh
		}
	}
	if neverBefore(unicode.ToLower(c), unicode.ToLower(after)) {
		cost += costNever
	}
	return cost
}

// neverBefore reports letters that stand in one table where another has a frequent letter, and are known by
// what follows.
func neverBefore(c, after rune) bool {
	switch c {
	case 'œ':
		return !strings.ContainsRune("uids", after)
	case 'ñ':
		return !isVowel(after)
	case 'ń', 'ś', 'ź': // there an i stands between
		return isVowel(after)
	case 'ă', 'ő':
		return after == 'o' || after == 'e'
	}
	return false
}

func isVowel(c rune) bool {
	return strings.ContainsRune("aeiouyäöüéàèêïôîâëûœùíóáúýãõìòøæåęąěůőűăı", unicode.ToLower(c))
}
