package spreadsheet

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// Almost any bytes decode as Windows-1252, so the decoder cannot report a file in another encoding.
// These checks reject text that is visibly garbled (T2). They never choose an encoding.

// utf8Tail matches a UTF-8 continuation byte that was decoded as Windows-1252.
const utf8Tail = `[\x{a0}-¿Œ-™]`

// garbledWord matches words that Western European languages do not have.
var garbledWord = regexp.MustCompile(strings.Join([]string{
	`[\x{80}-\x{9f}\x{fffd}]`,                       // undefined in Windows-1252
	`[Â-ÅÎ-Ñ]` + utf8Tail,                           // UTF-8 in the same file: Ã©
	`[â-æ]` + utf8Tail + utf8Tail,                   // â‚¬
	`[À-ÖØ-öø-ÿ]{4}`,                                // Cyrillic, Greek, Hebrew and Arabic
	`\pL[£¥§¯¹³¼¾¿‚ƒ†‡ˆ‰]\pL|\p{Ll}[ŠŽŸ]`,           // Polish, MS-DOS and Mac OS: Miko³aj, fŸr
	`(?i:[ìù]\pL|ø[áí]|õ([^e]|$)|ñ([^aeiouá-ü]|$))`, // Czech, Hungarian and Polish: Gyõr
	`(?i:[aeiouüý]þ)`,                               // Turkish: müþteri
}, "|"))

// ambiguousKey matches letters that are as likely in Windows-1250: Ę, ŘE, and an initial Č, Ł, Ż or Ś.
var ambiguousKey = regexp.MustCompile(`(?i)ê|øe|^è|^[£¯³œ]\pL`)

// wordBytesMax limits the part of a word that is checked.
const wordBytesMax = 256

func unknownEncoding(line int) error {
	const reason = "the file's character encoding is not recognized: save it as CSV UTF-8"

	return &FileError{Message: fmt.Sprintf("line %d: %s", line, reason)}
}

// isWideText reports whether text is full of zero bytes, as UTF-32 and unmarked UTF-16 are.
func isWideText(text []byte) bool { return bytes.Count(text, []byte{0})*8 > len(text) }

// checkWindows1252 returns a *FileError for the first word that is garbled in Windows-1252.
func checkWindows1252(file io.Reader) error {
	in := bufio.NewReader(io.MultiReader(file, strings.NewReader("\n")))
	line, previous := 1, byte(0)
	word, isASCII := []byte(nil), true

	for {
		c, err := in.ReadByte()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case isInWord(c):
			if len(word) < wordBytesMax {
				word = utf8.AppendRune(word, charmap.Windows1252.DecodeByte(c))
			}
			isASCII = isASCII && c < utf8.RuneSelf
		case !isASCII && garbledWord.Match(word):
			return unknownEncoding(line)
		default:
			word, isASCII = word[:0], true
		}

		if c == '\r' || c == '\n' && previous != '\r' {
			line++
		}
		previous = c
	}
}

func isInWord(c byte) bool {
	return c >= utf8.RuneSelf || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
}

// checkKeyEncoding rejects a key that may be from a Windows-1250 file, such as MIÊTA for MIĘTA.
func (t *Table) checkKeyEncoding(cells []string) error {
	if t.encoding != nameWindows1252 || t.key < 0 || t.key >= len(cells) || !ambiguousKey.MatchString(cells[t.key]) {
		return nil
	}

	key := cells[t.key]
	other := strings.Map(func(c rune) rune {
		b, _ := charmap.Windows1252.EncodeRune(c) // c was decoded from it
		return charmap.Windows1250.DecodeByte(b)
	}, key)

	return &RowError{Line: t.Line(), Code: key, Message: fmt.Sprintf("may be %q or %q, because the file's encoding is ambiguous: save it as CSV UTF-8", key, other)}
}
