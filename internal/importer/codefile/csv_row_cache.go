package codefile

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// Most rows of a file differ only in their code, so the other cells are parsed once and cached.

const (
	// rowCacheMax and rowCacheKeyBytesMax limit the cache to about 8 MB per pass.
	rowCacheMax         = 4096
	rowCacheKeyBytesMax = 512 // cell bytes per row
)

// cachedRow is a parsed row without its code. Its pointers are shared and read-only.
type cachedRow struct {
	wire.VoucherImport
	rowResult
}

// rowResult holds the findings from parsing a row.
type rowResult struct {
	bare         bool // the row has only a code
	gap          gap
	zeroLimit    bool   // its limit is 0
	unknownLimit string // the cell, if its limit is n/a
	inferred     bool   // inferred from a minus sign or a phrase
	targeted     bool   // the discount is restricted to products or collections, or gives an item
	unknownType  unknownType
	dependsOn    string       // see csvRow.dependsOn
	spent        deferredCell // text that may describe a card's spend
	named        deferredCell // text that may name the discount's owner
	skipped      bool         // skipped by an answer
	reason       string       // rejection reason, unless the row is a footer
}

type rowCache struct {
	rows      map[string]*cachedRow // keyed by all cells except the code
	key       []byte                // key of the current row
	cacheable bool
	hits      int
}

// newRowCache returns nil if rows cannot be cached, as when the file has two code columns.
func (v *VoucherCSV) newRowCache() *rowCache {
	if v.analyzer == nil || slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.name == "code" && c.duplicateOf >= 0 }) {
		return nil
	}
	return new(rowCache)
}

// find returns the cached row that matches cells apart from the code, or nil.
func (a *rowCache) find(cells []string, code int) *cachedRow {
	a.cacheable = false
	if len(a.rows) == rowCacheMax && a.hits < rowCacheMax {
		return nil // the hit rate is too low
	}
	a.key = a.key[:0]
	for i, cell := range cells {
		if i == code {
			continue
		}
		if len(a.key)+len(cell) > rowCacheKeyBytesMax {
			return nil
		}
		a.key = append(binary.AppendUvarint(a.key, uint64(len(cell))), cell...)
	}
	found := a.rows[string(a.key)]
	if found != nil {
		a.hits++
	}
	a.cacheable = found == nil && len(a.rows) < rowCacheMax
	return found
}

// add caches the row that the last find missed.
func (a *rowCache) add(m *cachedRow) {
	if a.rows == nil {
		a.rows = make(map[string]*cachedRow)
	}
	a.rows[string(a.key)] = m
}

// loadCached fills out from the row cache and reports whether there was a hit.
func (v *VoucherCSV) loadCached(out *wire.VoucherImport, cells []string) (result rowResult, reason string, known bool) {
	if v.cache == nil || v.Corrected() || v.codeText == "" || len(v.codeText) > wire.CodeBytesMax {
		return result, "", false
	}
	found := v.cache.find(cells, v.code)
	if found == nil {
		return result, "", false
	}
	*out = found.VoucherImport
	out.Code = FromSheet(v.codeText)
	return found.rowResult, v.normalizeCode(out), true
}

func (v *VoucherCSV) cacheRow(row *csvRow, result rowResult) {
	if v.cache == nil || !v.cache.cacheable || v.Corrected() || result.reason != "" {
		return
	}
	v.detach(row)
	m := &cachedRow{*row.out, result}
	m.Code, m.Written = "", ""
	v.cache.add(m)
}

// allocRow returns storage for the next row.
func (v *VoucherCSV) allocRow() *wire.VoucherImport {
	if v.analyzer == nil || !v.analyzer.analyzing {
		return allocFrom(&v.spare)
	}
	v.scratch = wire.VoucherImport{}
	return &v.scratch
}

// allocBatchSize is the allocation batch size. One live value pins its batch, which is harmless when rows
// are consumed in order.
const allocBatchSize = 16

func allocFrom[T any](spare *[]T) *T {
	if len(*spare) == 0 {
		*spare = make([]T, allocBatchSize)
	}
	item := &(*spare)[0]
	*spare = (*spare)[1:]
	return item
}

// detach copies values that the next row would overwrite.
func (v *VoucherCSV) detach(row *csvRow) {
	if row.out.Gift == &row.gift {
		gift := allocFrom(&v.gifts)
		*gift, row.out.Gift = row.gift, gift
	}
	if row.out.LoyaltyCard == &row.card {
		card := row.card
		row.out.LoyaltyCard = &card
	}
	if row.out.Discount == row.discountBuf && row.discountBuf != nil {
		discount := *row.discountBuf
		row.out.Discount = &discount
	}
}
