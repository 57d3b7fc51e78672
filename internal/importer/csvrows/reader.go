package csvrows

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/coupon"
)

// ColumnsMax bounds the cells of a row.
const ColumnsMax = 256

// Options say how a text is written. The zero value is a file of RFC 4180.
type Options struct {
	Comma byte // what parts the cells; 0 for a comma
	Line  int  // the number of the first line; 0 for 1
	CR    bool // a CR alone ends a line too; else it is a part of its cell
	// Careless reads lines whose quotes are not doubled, where they have one meaning, and overlooks
	// empty cells beyond ColumnsMax.
	Careless bool
}

// Reader reads one text.
type Reader struct {
	in      io.Reader
	err     error  // of in; it is told after everything that came before it
	buf     []byte // of which from at to end is to be read
	at, end int
	second  int // where the row's second line begins in buf; -1 while it has one
	first   int // cells that end in the first line, of a row that has a second

	comma byte
	cr    bool
	key   int // the column that tells rows apart; -1 while nobody has named one
	line  int // of the row that was read last
	next  int
	row   []byte   // cells of one row, unquoted, one after the other
	ends  []int    // their ends in row
	out   []string // reused

	careless bool // as Options have it
	begin    int  // of the row in buf; -1 where it is too long to be kept
	torn     bool // a quote was not closed
	cutOff   bool // the row that was read last has no end of a line

	lost   int    // the line whose quote was not closed, until a row makes sense again; else 0
	widths [2]int // cells of the first row and of the one before this
}

// Error is a row that cannot be read. The reader has moved past it, so that the rows after it
// are read all the same.
type Error struct {
	Line    int
	Message string
	// Code is what stands in the column that Key named, or in the first, as far as it was read.
	Code string
}

// Error gives the line and what is wrong with it.
func (e *Error) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Message) }

// bufferBytes is what is read at once, at least.
const bufferBytes = 64 << 10

// New reads from in, which it buffers. It reads nothing before the first Read.
func New(in io.Reader, o Options) *Reader {
	if o.Comma == 0 {
		o.Comma = ','
	}
	return &Reader{in: in, next: max(o.Line, 1), second: -1, comma: o.Comma, cr: o.CR, careless: o.Careless, key: -1, buf: make([]byte, bufferBytes)}
}

// Key names the column that tells the rows apart, counted from 0. With it, a row is noticed that
// two stray quotes have made of several.
func (r *Reader) Key(column int) { r.key = column }

// ended reports that the input has nothing more; err says why. It keeps the part from which the
// row may have to be read again.
func (r *Reader) ended() bool {
	for r.end == r.at && r.err == nil {
		keep := r.at
		if r.second >= 0 {
			keep = r.second
		} else if r.careless && r.begin >= 0 {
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

// Line returns the line on which the row that was read last begins.
func (r *Reader) Line() int { return r.line }

// CutOff reports that the text ends in the row that was read last, without the end of a line.
func (r *Reader) CutOff() bool { return r.cutOff }

// Read returns the cells of the next row that is not empty, valid until the next call. At the end
// the error is io.EOF; an *Error concerns this row alone; any other error is the input's.
func (r *Reader) Read() ([]string, error) {
	for {
		r.line = r.next
		r.row, r.ends, r.second, r.begin, r.cutOff = r.row[:0], r.ends[:0], -1, r.at, false
		bad, lost := "", r.lost
		if line, ok := r.plainLine(); ok {
			bad = r.cut(line)
		} else {
			var err error
			if bad, err = r.readRow(); err != nil {
				return nil, err
			}
			if bad != "" && r.again(lost) {
				bad = r.check()
			} else if bad == "" {
				r.unwrap()
			}
		}
		if bad == "" && len(r.ends) == 1 && len(r.row) == 0 {
			continue
		}
		if bad == "" {
			bad = r.senseless()
		}
		if bad == "" {
			cells := r.cells()
			if r.second < 0 || r.key < 0 || !r.swallowed(cells) {
				return cells, nil
			}
			_ = r.unclosed()
			bad = "a quote is not closed and spans other rows; resumed at the next line"
		}
		r.torn = r.torn || r.lost > 0
		return nil, &Error{Line: r.line, Message: bad, Code: r.code()}
	}
}

// plainLine returns the next line where it is in the buffer, short enough, and without a quote or
// a CR inside. Most are so, and readRow would take several times as long for the same.
func (r *Reader) plainLine() (line []byte, ok bool) {
	n := r.lineEnd()
	if n < 0 && r.err == nil && r.at > 0 { // the rest of a row that was read in part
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

// lineEnd returns how many bytes of the buffer come before the end of a line; -1 where none is.
func (r *Reader) lineEnd() int {
	rest := r.buf[r.at:r.end]
	if !r.cr {
		return bytes.IndexByte(rest, '\n')
	}
	const usual = 256 // of a file that ends its lines with CR alone, an LF is not looked for to its end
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

// cut takes the cells of a line without quotes.
func (r *Reader) cut(line []byte) (bad string) {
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

// senseless refuses what follows a quote that was not closed until a row is as wide as
// others are: a line of somebody's note must not become a code.
func (r *Reader) senseless() string {
	width := len(r.ends)
	if r.lost > 0 && width != r.widths[0] && width != r.widths[1] {
		return fmt.Sprintf("skipped: it follows the unclosed quote in line %d and has %d cells, not %d", r.lost, width, r.widths[0])
	}
	r.lost, r.widths[1] = 0, width
	if r.widths[0] == 0 {
		r.widths[0] = width
	}
	return ""
}

// cells cuts the row into strings. They are copies, in one allocation.
func (r *Reader) cells() []string {
	whole, begin := string(r.row), 0
	r.out = r.out[:0]
	for _, end := range r.ends {
		r.out = append(r.out, whole[begin:end])
		begin = end
	}
	if r.careless && bytes.Contains(r.row, []byte(`="`)) {
		r.constants()
	}
	return r.out
}

// code is for an Error.
func (r *Reader) code() string {
	if code := r.Cell(r.key); code != "" {
		return code
	}
	return r.Cell(0)
}

// Cell returns the first line of a cell, as far as it was read, also of a bad row.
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

// check looks at a row that was read to its end.
func (r *Reader) check() (bad string) {
	if bad = r.tooMany(); bad == "" && !r.validText() {
		bad = "not valid UTF-8: save the file as CSV UTF-8"
	}
	return bad
}

// validText looks at each cell: half a character at the end of one and half at the start
// of the next are none.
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
