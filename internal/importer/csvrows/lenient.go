package csvrows

import (
	"bytes"
	"fmt"
)

// Lenient parsing accepts unescaped inner quotes, \" escapes, unquoted cells such as 42", and
// wholly quoted lines, provided the cell count matches the header.

// retryLenient reparses a malformed line and reports whether it succeeded.
func (r *Reader) retryLenient(lost int) bool {
	if !r.lenient || r.sawUnclosed || lost > 0 || r.begin < 0 || r.second >= 0 {
		return false
	}
	if !r.parseLenient(bytes.TrimRight(r.buf[r.begin:r.at], "\r\n")) {
		return false
	}
	r.unclosedLine = 0
	return true
}

// unwrap reparses a row's only cell as a line, if possible.
func (r *Reader) unwrap() {
	if !r.lenient || len(r.ends) != 1 || r.widths[0] < 2 || r.second >= 0 || bytes.IndexByte(r.row, '"') < 0 {
		return
	}
	r.parseLenient(r.row)
}

// parseLenient replaces row and ends only if line parses unambiguously.
func (r *Reader) parseLenient(line []byte) (ok bool) {
	row, ends := r.row, r.ends
	r.row, r.ends = make([]byte, 0, len(line)), nil
	if ok = r.splitLenient(line); !ok {
		r.row, r.ends = row, ends
	}
	return ok
}

func (r *Reader) splitLenient(line []byte) bool {
	quoted, plain := false, false // saw a quoted cell; saw a quote in an unquoted cell
	for more := true; more; {
		begin := len(r.row)
		if cell := bytes.TrimLeft(line, " "); len(cell) > 0 && cell[0] == '"' {
			n := r.closingQuote(cell[1:])
			if n < 0 || !r.appendQuoted(cell[1:1+n]) {
				return false
			}
			quoted, line = true, cell[n+2:]
			more = len(line) > 0
		} else {
			n := bytes.IndexByte(line, r.comma)
			if more = n >= 0; !more {
				n = len(line)
			}
			r.row = append(r.row, line[:n]...)
			plain, line = plain || bytes.IndexByte(line[:n], '"') >= 0 && !isConstant(line[:n]), line[n:]
		}
		if cell := r.row[begin:]; len(r.ends) == r.key && bytes.IndexByte(cell, '"') >= 0 && !isConstant(cell) {
			return false
		}
		if r.ends = append(r.ends, len(r.row)); more {
			line = line[1:]
		}
	}
	return (!quoted || !plain) && (r.widths[0] == 0 || len(r.ends) == r.widths[0])
}

// isConstant recognizes ="0012", which preserves leading zeros in spreadsheets.
func isConstant(cell []byte) bool {
	n := len(cell) - 1
	return n > 1 && cell[0] == '=' && cell[1] == '"' && bytes.IndexByte(cell[2:], '"') == n-2
}

func (r *Reader) unwrapConstants() {
	begin := 0
	for i, end := range r.ends {
		if isConstant(r.row[begin:end]) {
			r.out[i] = r.out[i][2 : end-begin-1]
		}
		begin = end
	}
}

// closingQuote finds the quote followed by a delimiter or end of line.
func (r *Reader) closingQuote(text []byte) int {
	for i, c := range text {
		if c == '"' && (i+1 == len(text) || text[i+1] == r.comma) && (i == 0 || text[i-1] != '\\') {
			return i
		}
	}
	return -1
}

// appendQuoted appends quoted text. Unescaped quotes must be paired, or the cell's end is ambiguous.
func (r *Reader) appendQuoted(text []byte) bool {
	bare := 0
	for i := 0; i < len(text); i++ {
		c := text[i]
		if i+1 < len(text) && text[i+1] == '"' && (c == '"' || c == '\\') {
			i, c = i+1, '"'
		} else if c == '"' {
			bare++
		}
		r.row = append(r.row, c)
	}
	return bare%2 == 0
}

// checkColumnCount enforces ColumnsMax. Lenient mode ignores trailing empty cells, which spreadsheets write
// for formatted columns.
func (r *Reader) checkColumnCount() string {
	for n := len(r.ends); r.lenient && n > ColumnsMax && r.ends[n-1] == r.ends[n-2]; n-- {
		r.ends = r.ends[:n-1]
	}
	switch {
	case len(r.ends) <= ColumnsMax:
		return ""
	case r.lenient:
		return fmt.Sprintf("more than %d columns: delete those that are not needed", ColumnsMax)
	}
	return fmt.Sprintf("more than %d columns", ColumnsMax)
}
