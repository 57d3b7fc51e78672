package spreadsheet

import (
	"errors"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
)

// Limits of the sample used to detect the delimiter and header.
const (
	probeBytes = 64 << 10
	probeRows  = 50
)

// separators is ordered by rarity in ordinary text. The first wins a tie.
const separators = "\t;|,"

func openText(file io.ReaderAt, size int64, head []byte, o *Options) (*Table, error) {
	enc, err := newTextFile(file, size, head)
	if err != nil {
		return nil, err
	}
	probe := make([]byte, probeBytes)
	in := enc.reader()
	n, err := io.ReadFull(in, probe)
	if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
		return nil, err
	}
	text := string(probe[:n])
	if other := otherText(text); other != "" {
		return nil, fileErrorf("%s", other)
	}
	how := detectLayout(text, err == nil, o)
	in = enc.reader()
	if _, err := io.CopyN(io.Discard, in, int64(startOfLine(text, how.line))); err != nil {
		return nil, err
	}
	t := &Table{rows: csvrows.New(in, csvrows.Options{Comma: how.comma, Line: how.line, CR: true, Lenient: true}), key: -1, encoding: enc.name}
	header, err := t.rows.Read()
	var bad *RowError
	switch {
	case errors.Is(err, io.EOF):
		return nil, fileErrorf("the file is empty")
	case errors.As(err, &bad):
		return nil, fileErrorf("the header row cannot be read: %v", bad)
	case err != nil:
		return nil, err
	case countFilled(header) == 0:
		return nil, fileErrorf("the file is empty")
	}
	t.header, t.spaced = slices.Clone(header), len(header) > 1
	for _, name := range header[1:] {
		t.spaced = t.spaced && strings.HasPrefix(name, " ")
	}
	if isTwoRowHeader(header, how.below) {
		return nil, twoRowHeaderError(how.line)
	}
	if enc.name != "" {
		t.notes = append(t.notes, "read as "+enc.name)
	}
	if how.above > 0 {
		t.notes = append(t.notes, pluralize(how.above, "row", "rows")+" above the header skipped")
	}
	return t, nil
}

// startOfLine returns the offset of a 1-based line.
func startOfLine(text string, line int) (at int) {
	for ; line > 1; line-- {
		n := strings.IndexAny(text[at:], "\r\n")
		if n < 0 {
			return len(text)
		}
		if at += n + 1; text[at-1] == '\r' && at < len(text) && text[at] == '\n' {
			at++
		}
	}
	return at
}

type layout struct {
	comma byte
	line  int      // of the header
	above int      // rows above it
	below []string // the row after a recognized header
}

// detectLayout picks the delimiter that best yields a header and rows of matching width.
func detectLayout(text string, cut bool, o *Options) layout {
	first, _, _ := strings.Cut(text, "\n")
	if comma, ok := separatorLine(first); ok {
		found, _ := o.layoutWith(comma, text, 2, cut)
		return found
	}
	best, bestScore := o.layoutWith(',', text, 1, cut)
	for i := range len(separators) {
		if found, score := o.layoutWith(separators[i], text, 1, cut); score > bestScore || score == bestScore && score > 0 && best.comma == ',' {
			best, bestScore = found, score
		}
	}
	return best
}

// separatorLine parses an Excel "sep=;" directive.
func separatorLine(line string) (comma byte, ok bool) {
	line = strings.Trim(line, "\"\r")
	const begin = "sep="
	if len(line) <= len(begin) || !strings.EqualFold(line[:len(begin)], begin) {
		return 0, false
	}
	declared := line[len(begin):]
	return declared[0], strings.IndexByte(separators, declared[0]) >= 0 && strings.Trim(declared, separators) == ""
}

// knownHeaderBonus outweighs any shape score.
const knownHeaderBonus = 1000

// layoutWith scores a delimiter by column count, discounted for ragged rows.
func (o *Options) layoutWith(comma byte, text string, line int, cut bool) (layout, float64) {
	in := csvrows.New(strings.NewReader(text[startOfLine(text, line):]), csvrows.Options{Comma: comma, Line: line, CR: true, Lenient: true})
	var rows [][]string
	var lines []int
	for len(rows) <= probeRows {
		cells, err := in.Read()
		var bad *RowError
		if err != nil && !errors.As(err, &bad) {
			break
		}
		if err == nil && countFilled(cells) == 0 {
			continue
		}
		rows, lines = append(rows, slices.Clone(cells)), append(lines, in.Line())
	}
	if cut && len(rows) > 1 && len(rows) <= probeRows {
		rows = rows[:len(rows)-1] // partial row
	}
	if len(rows) == 0 {
		return layout{comma: comma, line: line}, 0
	}
	at, recognized := o.headerOf(rows)
	width, alike := len(rows[at]), 1
	for _, row := range rows[at+1:] {
		if len(row) == width || len(row) > 1 && width > 1 && !slices.ContainsFunc(row[min(width, len(row)):], visible) {
			alike++
		}
	}
	score := 0.0
	if width > 1 {
		part := float64(alike) / float64(len(rows))
		score = float64(width) * part * part
	}
	if recognized {
		score += knownHeaderBonus
	}
	found := layout{comma: comma, line: lines[at], above: at}
	if recognized && at+1 < len(rows) {
		found.below = rows[at+1]
	}
	return found, score
}

// headerOf returns the header's index and whether IsHeader recognized it.
func (o *Options) headerOf(rows [][]string) (at int, recognized bool) {
	if o.IsHeader != nil {
		at = slices.IndexFunc(rows, func(row []string) bool { return len(row) > 0 && o.IsHeader(row) })
		if at >= 0 && !isBelowHeader(rows, at) {
			return at, true
		}
	}
	// Titles and notes have fewer cells than most rows below them.
	for at, row := range rows {
		wider, below := 0, rows[at+1:]
		for _, other := range below {
			if countFilled(other) > countFilled(row) {
				wider++
			}
		}
		if wider*2 <= len(below) && (at == 0 || looksLikeHeader(row)) {
			return at, false
		}
	}
	return 0, false
}

// isBelowHeader detects a data row that merely resembles a header, such as "Code" under "Method".
func isBelowHeader(rows [][]string, at int) bool {
	row, below := rows[at], rows[at+1:]
	again := len(below) == 0 || slices.ContainsFunc(below, func(other []string) bool {
		for i := range min(len(row), len(other)) {
			if !blank(row[i]) && row[i] == other[i] {
				return true
			}
		}
		return false
	})
	const titles = 2 // maximum cells in a title row
	return again && slices.ContainsFunc(rows[:at], func(other []string) bool {
		n := countFilled(other)
		return n > titles && n >= countFilled(row) && looksLikeHeader(other)
	})
}

// isTwoRowHeader detects group headings with column names in the next row.
func isTwoRowHeader(header, below []string) bool {
	more, fewer := false, false
	for i := range max(len(header), len(below)) {
		above, under := i < len(header) && !blank(header[i]), i < len(below) && !blank(below[i])
		more, fewer = more || under && !above, fewer || above && !under
	}
	return more && fewer && countFilled(below) > 1 && looksLikeHeader(below)
}

func twoRowHeaderError(line int) error {
	return fileErrorf("the header spans two rows, %d and the next: combine them into one row with one name per cell", line)
}

// looksLikeHeader reports whether the non-blank cells are distinct and contain letters.
func looksLikeHeader(cells []string) bool {
	for i, cell := range cells {
		if !blank(cell) && (!strings.ContainsFunc(cell, unicode.IsLetter) || slices.Contains(cells[:i], cell)) {
			return false
		}
	}
	return len(cells) > 0
}
