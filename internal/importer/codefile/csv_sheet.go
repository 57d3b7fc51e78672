package codefile

import (
	"bytes"
	"io"
	"regexp"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// Spreadsheet escaping. Spreadsheets evaluate =1+1, convert 000123, +49 151 and 1E5 to numbers, and
// turn MAR-12 into a date. A leading apostrophe prevents this, survives saving, and is removed on
// import. Plain numbers are not escaped, so they can be summed. The console has the same rule in
// web/src/csv.ts.
//
// In semicolon locales, spreadsheets split at every semicolon and line break regardless of quotes,
// so formulas after those are escaped too.

// SheetText escapes text so that a spreadsheet neither evaluates nor reformats it.
func SheetText(text string) string {
	if needsSheetEscape(text) && !csvout.IsNumber(text) {
		return "'" + embeddedFormula.ReplaceAllString(text, "$1'$2")
	}
	return text
}

var (
	embeddedFormula        = regexp.MustCompile(`([;\r\n])([ "]*[=+\-@\t'])`)
	escapedEmbeddedFormula = regexp.MustCompile(`([;\r\n])'([ "]*[=+\-@\t'])`)
)

// GuardedText escapes only formulas, for machine-readable files that may be opened in a
// spreadsheet.
func GuardedText(text string) string {
	return csvout.Escape(text)
}

// FromSheet reverses SheetText, including that of earlier releases.
func FromSheet(cell string) string {
	if len(cell) > 1 && cell[0] == '\'' && needsSheetEscape(cell[1:]) {
		return escapedEmbeddedFormula.ReplaceAllString(cell[1:], "$1$2")
	}
	return cell
}

// needsSheetEscape reports whether a spreadsheet would evaluate or reformat text.
func needsSheetEscape(text string) bool {
	if text == "" || Computed(text) {
		return text != ""
	}
	if strings.ContainsAny(text, ";\r\n") {
		return embeddedFormula.MatchString(text)
	}
	first, last, runs := 0, 0, 0 // digit count, end of the last letter, and runs of letters
	word := ""
	plain := true
	for i, c := range text {
		switch {
		case c >= '0' && c <= '9':
			first++
		case unicode.IsLetter(c):
			plain = false
			if i == 0 || last != i {
				runs++
				word = ""
			}
			word += string(unicode.ToLower(c))
			last = i + len(string(c))
		case strings.ContainsRune(" .,:/-%'", c) || unicode.Is(unicode.Sc, c):
			plain = false
		default:
			return false
		}
		if runs > 1 {
			return false
		}
	}
	switch {
	case first == 0:
		return false
	case plain:
		return first > csvout.Precision || first > 1 && text[0] == '0'
	case runs == 0:
		return true // 12.5, 3-4, 10:30, 2026-11-23, 10 %
	case word == "e" || word == "d" || word == "am" || word == "pm" || word == "a" || word == "p":
		return text[0] >= '0' && text[0] <= '9'
	}
	return isMonth(word)
}

func isMonth(word string) bool {
	letters := []rune(word)
	return len(letters) >= 3 && len(letters) <= len("september") && vocabulary.Has(vocabulary.SheetMonths, string(letters[:3]))
}

// sheetWriter escapes the cells of a CSV stream.
type sheetWriter struct {
	to     io.Writer
	cell   []byte // raw, including quotes
	quoted bool
	out    bytes.Buffer

	codes  bool // escape codes that look invalid, such as TRUE
	column int
	code   int  // index of the code column, or -1
	header bool // the header has been written
}

// NewSheetWriter returns a writer that escapes CSV for spreadsheets and prepends a UTF-8 byte order
// mark. Rows must end with a line feed.
func NewSheetWriter(to io.Writer) io.Writer {
	s := &sheetWriter{to: to, codes: true, code: -1}
	s.out.WriteString(byteOrderMark)
	return s
}

// NewCellWriter is like NewSheetWriter without the byte order mark, for files that programs also
// read.
func NewCellWriter(to io.Writer) io.Writer { return &sheetWriter{to: to, code: -1} }

// Write satisfies io.Writer.
func (s *sheetWriter) Write(p []byte) (int, error) {
	for _, b := range p {
		switch {
		case b == '"':
			s.quoted = !s.quoted // an escaped quote toggles twice
		case !s.quoted && (b == ',' || b == '\n'):
			s.flushCell()
			s.out.WriteByte(b)
			if s.column++; b == '\n' {
				s.column, s.header = 0, true
			}
			continue
		}
		s.cell = append(s.cell, b)
	}
	_, err := s.to.Write(s.out.Bytes())
	s.out.Reset()
	if err != nil {
		return 0, err
	}
	return len(p), nil
}

func (s *sheetWriter) flushCell() {
	cell := string(s.cell)
	s.cell = s.cell[:0]
	quoted := len(cell) > 1 && cell[0] == '"'
	if quoted {
		cell = strings.ReplaceAll(cell[1:len(cell)-1], `""`, `"`)
	}
	plain := FromSheet(cell) // exports already escape some columns
	text := SheetText(plain)
	switch {
	case !s.header && s.codes && strings.EqualFold(text, "code"):
		s.code = s.column
	case s.header && s.column == s.code && text == plain && plain != "" && (needsSheetEscape(plain) || checkCode(plain) != ""):
		text = "'" + text // the code 12.50 is not 12.5
	}
	if quoted || strings.ContainsAny(text, "\",\n\r") {
		text = `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	s.out.WriteString(text)
}
