package csvrows

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// States of readRow.
const (
	cellStart = iota
	cellPlain
	cellQuoted
	cellQuoteSeen // closing quote, or first of a pair
)

// readRow parses one row. For a malformed row it consumes only the first line and returns the
// reason.
func (r *Reader) readRow() (bad string, err error) {
	state, size := cellStart, 0
	for {
		if r.at == r.end && r.exhausted() {
			switch {
			case !errors.Is(r.err, io.EOF):
				return "", r.err
			case size == 0:
				return "", io.EOF
			case state == cellQuoted:
				return r.unclosed(), nil
			}
			r.cutOff = true
			return r.endRow(state, bad), nil
		}
		c := r.buf[r.at]
		r.at++
		if size++; size > coupon.CSVLineBytesMax && bad == "" {
			bad, r.begin = fmt.Sprintf("longer than %d bytes", coupon.CSVLineBytesMax), -1
			if r.second >= 0 {
				return r.unclosed(), nil
			}
		}
		if c == '\n' || c == '\r' && r.cr && r.isBareCR() {
			r.next++
			if state != cellQuoted || bad != "" {
				if state == cellQuoted {
					r.unclosedLine = r.line
				}
				return r.endRow(state, bad), nil
			}
			if r.second < 0 {
				r.second, r.first = r.at, len(r.ends)
			}
		}
		if state, bad = r.step(state, c, bad); bad != "" && r.second >= 0 {
			return r.unclosed(), nil
		}
	}
}

func (r *Reader) isBareCR() bool { return r.exhausted() || r.buf[r.at] != '\n' }

// unclosed rewinds to a malformed row's second line.
func (r *Reader) unclosed() string {
	if r.second >= 0 {
		r.at, r.next = r.second, r.line+1
	}
	r.unclosedLine = r.line
	return "a quote is not closed, or one inside a quoted cell is not doubled; resumed at the next line"
}

func (r *Reader) step(state int, c byte, bad string) (int, string) {
	switch state {
	case cellQuoted:
		if c == '"' {
			return cellQuoteSeen, bad
		}
	case cellQuoteSeen:
		switch c {
		case '"':
			state = cellQuoted
		case r.comma:
			return r.endCell(bad), bad
		case '\r':
			return cellQuoteSeen, bad
		default:
			return cellPlain, either(bad, "a quote inside a quoted cell is not doubled")
		}
	default:
		switch c {
		case r.comma:
			return r.endCell(bad), bad
		case '"':
			if state == cellStart {
				return cellQuoted, bad
			}
			return cellPlain, either(bad, "a quote in an unquoted cell")
		}
		state = cellPlain
	}
	if bad == "" {
		r.row = append(r.row, c)
	}
	return state, bad
}

// endCell stores nothing for malformed rows, which bounds memory.
func (r *Reader) endCell(bad string) int {
	if bad == "" {
		r.ends = append(r.ends, len(r.row))
	}
	return cellStart
}

func either(first, second string) string {
	if first != "" {
		return first
	}
	return second
}

// endRow closes the last cell, trimming a trailing CR.
func (r *Reader) endRow(state int, bad string) string {
	if n := len(r.row); state == cellPlain && n > 0 && r.row[n-1] == '\r' {
		r.row = r.row[:n-1]
	}
	r.ends = append(r.ends, len(r.row))
	return either(bad, r.check())
}

// hasMergedRows detects rows merged into a multi-line cell by two stray quotes, by comparing each
// line's key and width with the row's.
func (r *Reader) hasMergedRows(cells []string) bool {
	own, width := "", r.widths[0]
	if r.key < len(cells) {
		own = cells[r.key]
	}
	if strings.Contains(strings.TrimSpace(r.normalizeNewlines(own)), "\n") {
		return true // keys are single-line
	}
	own, _, _ = strings.Cut(own, string(rune(r.comma))) // a stray quote can merge the key with the next cell
	ragged := len(cells) != width
	for i, cell := range cells {
		alike, whole := false, true
		for _, parts := range r.embeddedRows(cells, i, strings.Split(r.normalizeNewlines(cell), "\n")) {
			if r.key >= len(parts) {
				whole = false
				continue
			}
			if len(parts) > 1 && sameSeries(parts[r.key], own) {
				return true
			}
			fits := len(parts) == width || !ragged && len(parts) == len(cells)
			whole = whole && fits
			alike = alike || fits && shape(parts[r.key]) == shape(own)
		}
		if alike && (whole || ragged) {
			return true
		}
	}
	return false
}

// embeddedRows splits a cell's lines into candidate rows, including adjacent cells and excluding the line
// with the row's own key.
func (r *Reader) embeddedRows(cells []string, cell int, lines []string) [][]string {
	rows := make([][]string, len(lines))
	for n, line := range lines {
		rows[n] = strings.Split(strings.TrimSuffix(line, "\r"), string(rune(r.comma)))
	}
	last := len(rows) - 1
	if r.key > cell {
		rows[0] = slices.Concat(cells[:cell], rows[0])
		return rows[:last]
	}
	rows[last] = append(rows[last], cells[cell+1:]...)
	return rows[1:]
}

func (r *Reader) normalizeNewlines(cell string) string {
	if !r.cr {
		return cell
	}
	return strings.ReplaceAll(strings.ReplaceAll(cell, "\r\n", "\n"), "\r", "\n")
}

const digits = "0123456789"

// sameSeries reports whether two keys differ only in digits.
func sameSeries(a, b string) bool {
	return len(a) == len(b) && len(a) >= 5 && strings.ContainsAny(a, digits) && strings.Map(noDigit, a) == strings.Map(noDigit, b)
}

func noDigit(c rune) rune {
	if c >= '0' && c <= '9' {
		return '0'
	}
	return c
}

// shape reduces a key to its length and punctuation, plus character classes if it is short.
func shape(key string) string {
	const short = 5
	return strings.Map(func(c rune) rune {
		switch {
		case !unicode.IsLetter(c) && !unicode.IsDigit(c):
			return c
		case len(key) >= short:
			return 'x'
		case unicode.IsDigit(c):
			return '0'
		case unicode.IsUpper(c):
			return 'A'
		}
		return 'a'
	}, key)
}
