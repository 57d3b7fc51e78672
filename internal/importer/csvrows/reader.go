package csvrows

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// ColumnsMax bounds the cells of a row.
const ColumnsMax = 256

// Options configures a Reader. The zero value is RFC 4180.
type Options struct {
	Comma byte // delimiter; defaults to a comma
	Line  int  // first line number; defaults to 1
	CR    bool // a bare CR also ends a line
	// Lenient accepts unambiguous unescaped quotes, and empty cells beyond ColumnsMax.
	Lenient bool
}

// Reader reads CSV rows.
type Reader struct {
	in      io.Reader
	err     error  // input error, returned after buffered data
	buf     []byte // buf[at:end] is unread
	at, end int
	second  int // offset of the row's second line, or -1
	first   int // cells completed in a multi-line row's first line

	comma byte
	cr    bool
	key   int // key column, or -1
	line  int // of the current row
	next  int
	row   []byte   // unquoted cells, concatenated
	ends  []int    // their ends in row
	out   []string // reused

	lenient     bool
	begin       int  // row offset in buf; -1 if too long
	sawUnclosed bool // a quote was not closed
	cutOff      bool // the row has no line terminator

	unclosedLine int    // line of the unclosed quote while resyncing, else 0
	widths       [2]int // cell counts of the first and previous rows
}

// Error describes a malformed row. Reading can continue.
type Error struct {
	Line    int
	Message string
	// Code is the key cell, or else the first, as far as it was parsed.
	Code string
}

// Error returns the line number and message.
func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Message) }

const bufferBytes = 64 << 10

// New returns a buffered Reader. It does no I/O until Read.
func New(in io.Reader, o Options) *Reader {
	if o.Comma == 0 {
		o.Comma = ','
	}
	return &Reader{in: in, next: max(o.Line, 1), second: -1, comma: o.Comma, cr: o.CR, lenient: o.Lenient, key: -1, buf: make([]byte, bufferBytes)}
}

// Key sets the zero-based key column, which enables detection of rows merged by stray quotes.
func (r *Reader) Key(column int) { r.key = column }

// exhausted refills the buffer, retaining data needed to rewind, and reports whether the input is
// exhausted.
func (r *Reader) exhausted() bool {
	for r.end == r.at && r.err == nil {
		keep := r.at
		if r.second >= 0 {
			keep = r.second
		} else if r.lenient && r.begin >= 0 {
			keep = r.begin
		}
		if r.end == len(r.buf) && keep >= len(r.buf)/2 {
			r.keepFrom(keep)
		}
		if r.end == len(r.buf) {
			r.buf = append(r.buf, make([]byte, len(r.buf))...)
		}
		r.read()
	}
	return r.at == r.end
}

func (r *Reader) keepFrom(keep int) {
	copy(r.buf, r.buf[keep:r.end])
	r.at, r.end, r.begin = r.at-keep, r.end-keep, max(r.begin-keep, -1)
	if r.second >= 0 {
		r.second = 0
	}
}

func (r *Reader) read() {
	var n int
	n, r.err = r.in.Read(r.buf[r.end:])
	r.end += n
}

// Line returns the line where the last row began.
func (r *Reader) Line() int { return r.line }

// CutOff reports whether the input ended in the last row without a line terminator.
func (r *Reader) CutOff() bool { return r.cutOff }

// Read returns the next non-empty row, valid until the next call, or io.EOF. An *Error affects only
// that row; other errors come from the input.
func (r *Reader) Read() ([]string, error) {
	for {
		r.line = r.next
		r.row, r.ends, r.second, r.begin, r.cutOff = r.row[:0], r.ends[:0], -1, r.at, false
		bad, lost := "", r.unclosedLine
		if line, ok := r.plainLine(); ok {
			bad = r.splitPlain(line)
		} else {
			var err error
			if bad, err = r.readRow(); err != nil {
				return nil, err
			}
			if bad != "" && r.retryLenient(lost) {
				bad = r.check()
			} else if bad == "" {
				r.unwrap()
			}
		}
		if bad == "" && len(r.ends) == 1 && len(r.row) == 0 {
			continue
		}
		if bad == "" {
			bad = r.resync()
		}
		if bad == "" {
			cells := r.cells()
			if r.second < 0 || r.key < 0 || !r.hasMergedRows(cells) {
				return cells, nil
			}
			_ = r.unclosed()
			bad = "a quote is not closed and spans other rows; resumed at the next line"
		}
		r.sawUnclosed = r.sawUnclosed || r.unclosedLine > 0
		return nil, &Error{Line: r.line, Message: bad, Code: r.code()}
	}
}

// plainLine is the fast path for buffered, unquoted lines within the size limit.
func (r *Reader) plainLine() (line []byte, ok bool) {
	n := r.lineEnd()
	if n < 0 && r.err == nil && r.at > 0 { // complete a partial row
		r.keepFrom(r.at)
		r.read()
		n = r.lineEnd()
	}
	if n < 0 || n >= coupon.CSVLineBytesMax {
		return nil, false
	}
	line, next := r.buf[r.at:r.at+n], r.at+n+1
	if bytes.IndexByte(line, '"') >= 0 {
		return nil, false
	}
	switch {
	case r.buf[next-1] == '\r' && next == r.end:
		return nil, false // an LF may follow
	case r.buf[next-1] == '\r' && r.buf[next] == '\n':
		next++
	case n > 0 && line[n-1] == '\r':
		line = line[:n-1]
	}
	r.at, r.next = next, r.next+1
	return line, true
}

// lineEnd returns the offset of the next line terminator, or -1.
func (r *Reader) lineEnd() int {
	rest := r.buf[r.at:r.end]
	if !r.cr {
		return bytes.IndexByte(rest, '\n')
	}
	const usual = 256 // avoids scanning a whole CR-only buffer for LF
	for from := 0; from < len(rest); from += usual {
		some := rest[from:min(from+usual, len(rest))]
		n := bytes.IndexByte(some, '\n')
		if n >= 0 {
			some = some[:n]
		}
		if cr := bytes.IndexByte(some, '\r'); cr >= 0 {
			n = cr
		}
		if n >= 0 {
			return from + n
		}
	}
	return -1
}

func (r *Reader) splitPlain(line []byte) (bad string) {
	for {
		n := bytes.IndexByte(line, r.comma)
		if n < 0 {
			r.row = append(r.row, line...)
			r.ends = append(r.ends, len(r.row))
			return r.check()
		}
		r.row = append(r.row, line[:n]...)
		r.ends = append(r.ends, len(r.row))
		line = line[n+1:]
	}
}

// resync rejects lines after an unclosed quote until the width matches, so text from a note
// cannot become a code.
func (r *Reader) resync() string {
	width := len(r.ends)
	if r.unclosedLine > 0 && width != r.widths[0] && width != r.widths[1] {
		return fmt.Sprintf("skipped: it follows the unclosed quote in line %d and has %d cells, not %d", r.unclosedLine, width, r.widths[0])
	}
	r.unclosedLine, r.widths[1] = 0, width
	if r.widths[0] == 0 {
		r.widths[0] = width
	}
	return ""
}

// cells copies the row to strings in one allocation.
func (r *Reader) cells() []string {
	whole, begin := string(r.row), 0
	r.out = r.out[:0]
	for _, end := range r.ends {
		r.out = append(r.out, whole[begin:end])
		begin = end
	}
	if r.lenient && bytes.Contains(r.row, []byte(`="`)) {
		r.unwrapConstants()
	}
	return r.out
}

func (r *Reader) code() string {
	if code := r.Cell(r.key); code != "" {
		return code
	}
	return r.Cell(0)
}

// Cell returns the parsed part of a cell's first line, even for a malformed row.
func (r *Reader) Cell(i int) string {
	begin, end := 0, len(r.row)
	if i < 0 || i > len(r.ends) || r.second >= 0 && i > r.first {
		return ""
	}
	if i > 0 {
		begin = r.ends[i-1]
	}
	if i < len(r.ends) {
		end = r.ends[i]
	}
	text := string(r.row[begin:end])
	if n := strings.IndexByte(text, '\n'); n >= 0 {
		text = text[:n]
	}
	if n := strings.IndexByte(text, '\r'); n >= 0 && r.cr {
		text = text[:n]
	}
	return text
}

func (r *Reader) check() (bad string) {
	if bad = r.checkColumnCount(); bad == "" && !r.validText() {
		bad = "not valid UTF-8: save the file as CSV UTF-8"
	}
	return bad
}

// validText checks UTF-8 per cell, so a rune cannot span two.
func (r *Reader) validText() bool {
	if !utf8.Valid(r.row) {
		return false
	}
	for _, end := range r.ends {
		if end < len(r.row) && !utf8.RuneStart(r.row[end]) {
			return false
		}
	}
	return true
}
