package csvrows

import (
	"bytes"
	"fmt"
)

// Some programs put a cell in quotes and leave the quotes inside as they are, or write \" for one. Others
// write 42" without any. A spreadsheet that did not part the cells of a line puts the whole of it in quotes.
// Such a line has one meaning as long as it gives as many cells as the header has.

// again reads the line of a bad row in that way. It reports whether that gave a row.
func (r *Reader) again(lost int) bool {
	if !r.careless || r.torn || lost > 0 || r.begin < 0 || r.second >= 0 {
		return false
	}
	if !r.carelessly(bytes.TrimRight(r.buf[r.begin:r.at], "\r\n")) {
		return false
	}
	r.lost = 0
	return true
}

// unwrap reads the only cell of a row as a line. It is left as it is where that gives no row.
func (r *Reader) unwrap() {
	if !r.careless || len(r.ends) != 1 || r.widths[0] < 2 || r.second >= 0 || bytes.IndexByte(r.row, '"') < 0 {
		return
	}
	r.carelessly(r.row)
}

// carelessly puts the cells of a line into row and ends, and reports whether they are a row without doubt. Else
// it leaves them as they were.
func (r *Reader) carelessly(line []byte) (ok bool) {
	row, ends := r.row, r.ends
	r.row, r.ends = make([]byte, 0, len(line)), nil
	if ok = r.parts(line); !ok {
		r.row, r.ends = row, ends
	}
	return ok
}

func (r *Reader) parts(line []byte) bool {
	quoted, plain := false, false // a cell in quotes, and a quote in another one
	for more := true; more; {
		begin := len(r.row)
		if cell := bytes.TrimLeft(line, " "); len(cell) > 0 && cell[0] == '"' {
			n := r.closing(cell[1:])
			if n < 0 || !r.inside(cell[1:1+n]) {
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

// isConstant reports a formula that is a text, ="0012". Programs write it so that a spreadsheet keeps the zeros.
func isConstant(cell []byte) bool {
	n := len(cell) - 1
	return n > 1 && cell[0] == '=' && cell[1] == '"' && bytes.IndexByte(cell[2:], '"') == n-2
}

// constants takes the texts out of such formulas.
func (r *Reader) constants() {
	begin := 0
	for i, end := range r.ends {
		if isConstant(r.row[begin:end]) {
			r.out[i] = r.out[i][2 : end-begin-1]
		}
		begin = end
	}
}

// closing finds the quote that ends a cell: what parts the cells, or nothing, follows it.
func (r *Reader) closing(text []byte) int {
	for i, c := range text {
		if c == '"' && (i+1 == len(text) || text[i+1] == r.comma) && (i == 0 || text[i-1] != '\\') {
			return i
		}
	}
	return -1
}

// inside adds what stands in quotes. Of quotes that are not marked there must be pairs: else one may have ended
// the cell.
func (r *Reader) inside(text []byte) bool {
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

// tooMany refuses a row with too many cells. Empty ones at its end are nothing: a spreadsheet writes them
// for columns that were only coloured.
func (r *Reader) tooMany() string {
	for n := len(r.ends); r.careless && n > ColumnsMax && r.ends[n-1] == r.ends[n-2]; n-- {
		r.ends = r.ends[:n-1]
	}
	switch {
	case len(r.ends) <= ColumnsMax:
		return ""
	case r.careless:
		return fmt.Sprintf("more than %d columns: delete those that are not needed", ColumnsMax)
	}
	return fmt.Sprintf("more than %d columns", ColumnsMax)
}
