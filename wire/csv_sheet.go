package wire

import (
	"bytes"
	"io"
	"regexp"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// A spreadsheet runs =1+1, makes a number of 000123, +49 151 and 1E5, and a date of MAR-12. An
// apostrophe before such text keeps it as it is, also when the file is saved again. An import takes
// it away. A plain number has none: a column of amounts can be summed. The console has the same rule in web/src/csv.ts.
//
// A spreadsheet that expects semicolons, as in Germany, begins a cell behind each of them and a row behind each line break,
// whatever the quotes say. So what it would run there has an apostrophe, too.

// SheetText is a text as a cell for spreadsheets.
func SheetText(text string) string {
	if changed(text) && !isNumber(text) {
		return "'" + runsWithin.ReplaceAllString(text, "$1'$2")
	}
	return text
}

var (
	runsWithin   = regexp.MustCompile(`([;\r\n])([ "]*[=+\-@\t'])`)
	markedWithin = regexp.MustCompile(`([;\r\n])'([ "]*[=+\-@\t'])`)
)

// GuardedText is a text as a cell of a file for programs, which people may open, too: no spreadsheet runs it.
func GuardedText(text string) string {
	if Computed(text) && !isNumber(text) {
		return "'" + text
	}
	return text
}

// isNumber reports a number that stays the same in a spreadsheet: -3000 and 12.50, not 007 or +5.
func isNumber(text string) bool {
	whole, behind, point := strings.Cut(strings.TrimPrefix(text, "-"), ".")
	isDigits := func(s string) bool { return s != "" && strings.Trim(s, digits) == "" }
	return isDigits(whole) && (whole == "0" || whole[0] != '0') && (!point || isDigits(behind)) && len(whole)+len(behind) <= digitsKept
}

// FromSheet is the text of a cell that SheetText may have written, also that of an earlier release.
func FromSheet(cell string) string {
	if len(cell) > 1 && cell[0] == '\'' && changed(cell[1:]) {
		return markedWithin.ReplaceAllString(cell[1:], "$1$2")
	}
	return cell
}

// digitsKept is how many digits of a number a spreadsheet keeps.
const digitsKept = 15

// changed reports text that a spreadsheet would run or write in another way.
func changed(text string) bool {
	if text == "" || Computed(text) {
		return text != ""
	}
	if strings.ContainsAny(text, ";\r\n") {
		return runsWithin.MatchString(text)
	}
	first, last, runs := 0, 0, 0 // digits, and where letters stand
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
		return first > digitsKept || first > 1 && text[0] == '0'
	case runs == 0:
		return true // 12.5, 3-4, 10:30, 2026-11-23, 10 %
	case word == "e" || word == "d" || word == "am" || word == "pm" || word == "a" || word == "p":
		return text[0] >= '0' && text[0] <= '9'
	}
	return isMonth(word)
}

func isMonth(word string) bool {
	letters := []rune(word)
	return len(letters) >= 3 && len(letters) <= len("september") && hasWord(vocabulary.SheetMonths, string(letters[:3]))
}

// sheetWriter changes the cells of CSV that is written to it.
type sheetWriter struct {
	to     io.Writer
	cell   []byte // as it came, with its quotes
	quoted bool   // inside of quotes
	out    bytes.Buffer

	codes  bool // a code is marked where it looks like none, such as TRUE
	column int  // of the cell
	code   int  // the column of codes, once the header has named it; else -1
	header bool // it was written
}

// NewSheetWriter returns a writer for CSV, as programs get it, that hands it on for a spreadsheet. It begins
// with a byte order mark, by which spreadsheets know UTF-8. Rows end with a line feed.
func NewSheetWriter(to io.Writer) io.Writer {
	s := &sheetWriter{to: to, codes: true, code: -1}
	s.out.WriteString(byteOrderMark)
	return s
}

// NewCellWriter is NewSheetWriter without the mark, for files that programs read, too.
func NewCellWriter(to io.Writer) io.Writer { return &sheetWriter{to: to, code: -1} }

// Write satisfies io.Writer.
func (s *sheetWriter) Write(p []byte) (int, error) {
	for _, b := range p {
		switch {
		case b == '"':
			s.quoted = !s.quoted // twice for a quote within
		case !s.quoted && (b == ',' || b == '\n'):
			s.end()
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

// end writes a cell.
func (s *sheetWriter) end() {
	cell := string(s.cell)
	s.cell = s.cell[:0]
	quoted := len(cell) > 1 && cell[0] == '"'
	if quoted {
		cell = strings.ReplaceAll(cell[1:len(cell)-1], `""`, `"`)
	}
	plain := FromSheet(cell) // exports have the apostrophe in some columns already
	text := SheetText(plain)
	switch {
	case !s.header && s.codes && strings.EqualFold(text, "code"):
		s.code = s.column
	case s.header && s.column == s.code && text == plain && plain != "" && (changed(plain) || noCode(plain) != ""):
		text = "'" + text // the code 12.50 is not 12.5
	}
	if quoted || strings.ContainsAny(text, "\",\n\r") {
		text = `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	s.out.WriteString(text)
}
