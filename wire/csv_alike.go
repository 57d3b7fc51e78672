package wire

import (
	"encoding/binary"
	"slices"
)

// Most rows of a file differ only in their code, so the other cells are parsed once and cached.

const (
	// alikeRowsMax and alikeBytesMax limit the cache to about 8 MB per pass.
	alikeRowsMax  = 4096
	alikeBytesMax = 512 // cell bytes per row
)

// alikeRow is a parsed row without its code. Its pointers are shared and read-only.
type alikeRow struct {
	VoucherImport
	verdict
}

// verdict holds the findings from parsing a row.
type verdict struct {
	bare     bool // the row has only a code
	gap      gap
	zero     bool // its limit is 0
	supposed bool // inferred from a minus sign or a phrase
	targeted bool // the discount is restricted to products or collections, or gives an item
	strange  strange
	rests    string   // see csvRow.rests
	spent    csvAside // text that may describe a card's spend
	named    csvAside // text that may name the discount's owner
	leftOut  bool     // skipped by an answer
	no       string   // rejection reason, unless the row is a footer
}

type alikeRows struct {
	rows map[string]*alikeRow // keyed by all cells except the code
	key  []byte               // key of the current row
	open bool
	met  int
}

// newAlike returns nil if rows cannot be cached, as when the file has two code columns.
func (v *VoucherCSV) newAlike() *alikeRows {
	if v.how == nil || slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.name == "code" && c.twin >= 0 }) {
		return nil
	}
	return new(alikeRows)
}

// find returns the cached row that matches cells apart from the code, or nil.
func (a *alikeRows) find(cells []string, code int) *alikeRow {
	a.open = false
	if len(a.rows) == alikeRowsMax && a.met < alikeRowsMax {
		return nil // the hit rate is too low
	}
	a.key = a.key[:0]
	for i, cell := range cells {
		if i == code {
			continue
		}
		if len(a.key)+len(cell) > alikeBytesMax {
			return nil
		}
		a.key = append(binary.AppendUvarint(a.key, uint64(len(cell))), cell...)
	}
	found := a.rows[string(a.key)]
	if found != nil {
		a.met++
	}
	a.open = found == nil && len(a.rows) < alikeRowsMax
	return found
}

// add caches the row that the last find missed.
func (a *alikeRows) add(m *alikeRow) {
	if a.rows == nil {
		a.rows = make(map[string]*alikeRow)
	}
	a.rows[string(a.key)] = m
}

// like fills out from the row cache and reports whether there was a hit.
func (v *VoucherCSV) like(out *VoucherImport, cells []string) (says verdict, no string, known bool) {
	if v.alike == nil || v.Corrected() || v.codeText == "" || len(v.codeText) > CodeBytesMax {
		return says, "", false
	}
	found := v.alike.find(cells, v.code)
	if found == nil {
		return says, "", false
	}
	*out = found.VoucherImport
	out.Code = FromSheet(v.codeText)
	return found.verdict, v.settleCode(out), true
}

func (v *VoucherCSV) remember(row *csvRow, says verdict) {
	if v.alike == nil || !v.alike.open || v.Corrected() || says.no != "" {
		return
	}
	v.keep(row)
	m := &alikeRow{*row.out, says}
	m.Code, m.Written = "", ""
	v.alike.add(m)
}

// blank returns storage for the next row.
func (v *VoucherCSV) blank() *VoucherImport {
	if v.how == nil || !v.how.studying {
		return take(&v.spare)
	}
	v.studied = VoucherImport{}
	return &v.studied
}

// spareMax is the allocation batch size. One live value pins its batch, which is harmless when rows
// are consumed in order.
const spareMax = 16

func take[T any](spare *[]T) *T {
	if len(*spare) == 0 {
		*spare = make([]T, spareMax)
	}
	one := &(*spare)[0]
	*spare = (*spare)[1:]
	return one
}

// keep copies values that the next row would overwrite.
func (v *VoucherCSV) keep(row *csvRow) {
	if row.out.Gift == &row.gift {
		gift := take(&v.gifts)
		*gift, row.out.Gift = row.gift, gift
	}
	if row.out.LoyaltyCard == &row.card {
		card := row.card
		row.out.LoyaltyCard = &card
	}
	if row.out.Discount == row.made && row.made != nil {
		made := *row.made
		row.out.Discount = &made
	}
}
