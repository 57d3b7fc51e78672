package spreadsheet

import (
	"math/bits"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
)

// Single-byte encodings are unlabeled. Detection decodes the text with each code page and picks the
// one whose letter frequencies best match a language.

// codePages lists the candidates; the first wins a tie. extra penalizes rare ones.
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

// languages lists each language's non-ASCII letters, most frequent first.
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

// Character costs, in bits.
const (
	costSecond  = 2  // added for a letter of the second language
	costForeign = 6  // added for any further language
	costUnknown = 14 // letter of no known language
	costSign    = 8  // €, a dash or a quotation mark
	costOrdinal = 4  // 1º
	costOther   = 16 // ³ or ¬
	costTouch   = 6  // symbol next to a letter, or letter next to a digit
	costCase    = 10 // uppercase after lowercase
	costScript  = 12 // Latin and other letters in one word
	costHarsh   = 3  // consonant with no adjacent vowel
	costNever   = 10 // impossible letter pair
	costPrice   = 1  // standalone €, which suggests a Windows code page

	// Maximum average cost per letter, applied from lettersMin letters.
	costPerLetterMax = 8
	lettersMin       = 12
	// Windows-1250 and -1252 are ambiguous within this margin.
	costAmbiguityMargin = 4
	// Above this average, any code page may be right, or none (as for Japanese).
	costSuspect       = 5
	suspectLettersMin = 5 // letters
)

// triples counts non-ASCII bytes with their neighbors.
type triples map[[3]byte]int

// triplesMax bounds distinct entries. Natural text has a few hundred.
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

// best returns the cheapest code page and whether it is plausible.
func (t triples) best() (found textEncoding, ok bool) {
	minCost, suspect, costs := -1, false, map[encoding.Encoding]int{}
	for _, page := range codePages {
		cost, signs, letters := t.cost(page.is)
		all := cost + page.extra
		if costs[page.is] = all; minCost < 0 || all < minCost {
			minCost, found = all, textEncoding{name: page.name, from: page.is}
			ok = letters < lettersMin || all-signs <= letters*costPerLetterMax
			suspect = letters >= suspectLettersMin && cost-signs > letters*costSuspect
		}
	}
	west, middle := charmap.Windows1252, charmap.Windows1250
	apart := costs[west] - costs[middle]
	for _, page := range codePages {
		near := (page.is == west || page.is == middle) && (found.from == west || found.from == middle) && apart >= -costAmbiguityMargin && apart <= costAmbiguityMargin
		if page.is != found.from && (near || suspect) {
			found.others = append(found.others, page.is)
		}
	}
	return found, ok
}

// altDecoding returns a different, equally plausible decoding of text, or "".
func (e *textEncoding) altDecoding(text string) string {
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

// cost scores page under its two best languages. It returns the total, the share due to symbols,
// and the count of other characters.
func (t triples) cost(page *charmap.Charmap) (cost, signs, letters int) {
	shared, seen := 0, map[rune]int{}
	for key, n := range t {
		before, c, after := page.DecodeByte(key[0]), page.DecodeByte(key[1]), page.DecodeByte(key[2])
		if isLetter(c) {
			seen[unicode.ToLower(c)] += n
		}
		neighborCost := contextCost(before, c, after)
		if shared += n * neighborCost; isLetter(c) || neighborCost > costSign {
			letters += n
		} else {
			signs += n * neighborCost
		}
	}
	costs := make([][]int, len(languages)) // by language, then letter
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
	minCost := -1
	for _, candidate := range costs {
		for _, two := range costs {
			cost := 0
			for letter := range candidate {
				cost += min(candidate[letter], two[letter]+costSecond*counts[letter])
			}
			if minCost < 0 || cost < minCost {
				minCost = cost
			}
		}
	}
	return shared + minCost, signs, letters
}

// isLetter excludes the ordinal indicators ª and º.
func isLetter(c rune) bool { return unicode.IsLetter(c) && c != 'ª' && c != 'º' }

// costOfRank approximates a letter's information content in bits.
func costOfRank(language string, letter rune) int {
	at := strings.IndexRune(language, letter)
	if at < 0 {
		return costUnknown
	}
	return 2 + bits.Len(uint(utf8.RuneCountInString(language[:at])))
}

// contextCost returns the language-independent cost of c's context.
func contextCost(before, c, after rune) int {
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

// neverBefore recognizes letter pairs that indicate a wrong code page.
func neverBefore(c, after rune) bool {
	switch c {
	case 'œ':
		return !strings.ContainsRune("uids", after)
	case 'ñ':
		return !isVowel(after)
	case 'ń', 'ś', 'ź': // Polish writes these with an i before vowels
		return isVowel(after)
	case 'ă', 'ő':
		return after == 'o' || after == 'e'
	}
	return false
}

func isVowel(c rune) bool {
	return strings.ContainsRune("aeiouyäöüéàèêïôîâëûœùíóáúýãõìòøæåęąěůőűăı", unicode.ToLower(c))
}
