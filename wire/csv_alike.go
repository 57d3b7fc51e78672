package wire

import (
	"encoding/binary"
	"slices"
)

// Most rows of a list differ by their codes alone: all of them give the same discount, for the same time. What the
// other cells mean is found out once, and remembered for the rows that have the same.

const (
	// alikeRowsMax and alikeBytesMax bound what is remembered to some 8 MB for each reading of a file.
	alikeRowsMax  = 4096
	alikeBytesMax = 512 // of the cells of a row
)

// alikeRow is what a row says besides its code. Nobody writes to what it points to: many rows share it.
type alikeRow struct {
	VoucherImport
	verdict
}

// verdict is what is known of a row once its cells are read.
type verdict struct {
	bare     bool // nothing stands beside the code
	gap      gap
	zero     bool // its limit is 0
	supposed bool // it is money off for its minus alone, or read from a phrase
	targeted bool // the discount is restricted to products or collections, or gives an item
	strange  strange
	rests    string   // as in csvRow
	spent    csvAside // words beside a card's balance that say what was used
	named    csvAside // words that may say whom a discount is for
	leftOut  bool     // by an answer
	no       string   // why the row is no code, if it is one at all and does not stand below the table
}

// alikeRows remembers what rows said.
type alikeRows struct {
	rows map[string]*alikeRow // by all cells but the code
	key  []byte               // of the row that is being read
	open bool                 // it can be remembered
	met  int                  // rows that were like an earlier one
}

// newAlike returns nil for a file whose rows are not remembered: one that says its codes twice.
func (v *VoucherCSV) newAlike() *alikeRows {
	if v.how == nil || slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.name == "code" && c.twin >= 0 }) {
		return nil
	}
	return new(alikeRows)
}

// find returns what an earlier row said that had the same cells but for the code; nil for none.
func (a *alikeRows) find(cells []string, code int) *alikeRow {
	a.open = false
	if len(a.rows) == alikeRowsMax && a.met < alikeRowsMax {
		return nil // each row of the file is another one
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

// add remembers the row that find has not found.
func (a *alikeRows) add(m *alikeRow) {
	if a.rows == nil {
		a.rows = make(map[string]*alikeRow)
	}
	a.rows[string(a.key)] = m
}

// like makes the row of an earlier one that had the same cells but for the code. known is false if there was none.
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

// remember keeps what a row said for those that are like it.
func (v *VoucherCSV) remember(row *csvRow, says verdict) {
	if v.alike == nil || !v.alike.open || v.Corrected() || says.no != "" {
		return
	}
	v.keep(row)
	m := &alikeRow{*row.out, says}
	m.Code, m.Written = "", ""
	v.alike.add(m)
}

// blank is where the next row goes.
func (v *VoucherCSV) blank() *VoucherImport {
	if v.how == nil || !v.how.studying {
		return take(&v.spare)
	}
	v.studied = VoucherImport{}
	return &v.studied
}

// spareMax is how many values are made at once: it costs less than one after the other. All of them stay in memory for as
// long as one of them is needed, which is no longer where rows are worked off in order.
const spareMax = 16

func take[T any](spare *[]T) *T {
	if len(*spare) == 0 {
		*spare = make([]T, spareMax)
	}
	one := &(*spare)[0]
	*spare = (*spare)[1:]
	return one
}

// keep copies what the next row would write over.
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
