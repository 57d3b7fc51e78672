package codefile

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/columnname"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// metadataPrefix forces a column to be imported as metadata.
const metadataPrefix = "metadata."

func newVoucherCSV(header []string, rows Rows, line int, opts *analyzer) (*VoucherCSV, error) {
	v := &VoucherCSV{rows: rows, code: -1, balance: -1, line: line, zone: time.UTC, analyzer: opts}
	if bad := v.readHeader(header); bad != "" {
		return nil, &CSVError{Line: line, Message: bad}
	}
	if v.code < 0 {
		if opts != nil && strings.ContainsAny(header[0], digits) && !slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.name != "" }) {
			return nil, &CSVError{Line: line, Message: "the first row is not a header: it contains " + formatHeaders(header) + ". Add a header row, and name the column of codes code"}
		}
		return nil, &CSVError{Line: line, Message: "the header row has no column named code; it has " + formatHeaders(header) + ". Rename the column that contains the codes" + customerImportHint(header)}
	}
	rows.Key(v.code)
	v.cache = v.newRowCache()
	v.codesOnly = opts != nil && len(v.columns) == 1 && !isPlainCode(header[v.code])
	return v, nil
}

// readHeader maps the columns and returns the first reason to reject the file.
func (v *VoucherCSV) readHeader(header []string) (first string) {
	seen, misspelt := make(map[string]bool), make(map[int]string)
	for i, name := range header {
		if v.analyzer.dropped(name) {
			v.columns = append(v.columns, csvColumn{header: name, name: "reported", duplicateOf: -1, set: setterOf("reported")})
			continue
		}
		c, bad := newColumn(strings.TrimSpace(name), v.analyzer == nil)
		folded := spelling.Fold(name)
		if known, ok := pathColumn(name, header); ok && v.analyzer != nil {
			c, bad, folded, v.paths = known, "", name, true // may coexist with its alias
		}
		if m := v.analyzer.mappingOf(c.header); m != nil && (m.Means == wire.MeansUnlimited || m.Means == wire.MeansOnce) {
			v.unlimited = m.Means == wire.MeansUnlimited
		} else if m != nil {
			c, bad = mappedColumn(c.header, m), ""
		}
		if c.misspelt && v.analyzer != nil && first == "" { // other columns may disambiguate it
			misspelt[i], bad = bad, ""
		}
		if c.header != "" && (c.set != nil && seen[folded] || slices.ContainsFunc(v.columns, func(o csvColumn) bool { return o.key == c.key })) {
			bad = "the column " + c.header + " occurs twice"
		}
		first = cmp.Or(first, bad)
		seen[folded] = true
		if c.name != "" && c.name != "reported" && c.name != "refused" && c.name != "spent" && c.name != "used_at" {
			c.duplicateOf = slices.IndexFunc(v.columns, func(o csvColumn) bool { return o.name == c.name })
		}
		if c.name == "code" && v.code < 0 {
			v.code = i
		}
		v.columns = append(v.columns, c)
	}
	if v.analyzer != nil {
		v.resolveHeader()
		v.mergeValueColumns()
		v.balance = slices.IndexFunc(v.columns, func(c csvColumn) bool { return c.name == "gift_balance" })
		first = cmp.Or(v.stillMisspelt(misspelt), first)
	}
	if !v.has(" gift_balance loyalty_balance ") {
		v.unmapInitialBalance()
	}
	v.export = seen["redeemedquantity"] && seen["giftbalance"] && seen["createdat"]
	v.unlimited = v.unlimited || v.export
	v.guarded = v.export && seen["holderonly"] && seen["additionalinfo"]
	v.cards = v.has(" gift_balance gift_amount loyalty_balance loyalty_points ") && !v.has(" value discount discount_type ")
	return first
}

// stillMisspelt returns the first misspelling message, ignoring the column chosen for codes.
func (v *VoucherCSV) stillMisspelt(reasons map[int]string) (first string) {
	for i := range v.columns {
		if i == v.code {
			v.columns[i].misspelt = false
		} else {
			first = cmp.Or(first, reasons[i])
		}
	}
	return first
}

// unmapInitialBalance unmaps initial balance columns. Without a balance column, they may hold the current
// value.
func (v *VoucherCSV) unmapInitialBalance() {
	for i := range v.columns {
		if v.columns[i].name == "began" {
			v.columns[i].name = ""
		}
	}
}

// newColumn maps a header to a column, or returns why it is rejected.
func newColumn(header string, legacy bool) (c csvColumn, bad string) {
	m := columnname.OfHeader(header, legacy)
	c = csvColumn{header: header, key: header, plain: header, name: m.Name, legacyName: vocabulary.Has(vocabulary.FirstColumns, spelling.Fold(header)), duplicateOf: -1}
	c.utc = !legacy && inUTC(header)
	if plain, unit := plainHeader(header); !legacy && plain != header {
		if known, ok := meaningWithUnit(plain, unit); ok {
			m, c.name, c.plain, c.unit = known, known.Name, plain, unit
		}
	}
	if c.name == "" && !legacy {
		if plain, known, ok := countedHeader(header); ok {
			m, c.name, c.plain = known, known.Name, plain
		}
	}
	if c.name == "" && !legacy {
		if plain, known, cents, ok := shortHeader(c.plain); ok {
			m, c.name, c.plain, c.cents = known, known.Name, plain, cents
		}
	}
	if n := len(metadataPrefix); len(header) > n && strings.EqualFold(header[:n], metadataPrefix) {
		c.key, c.name = strings.TrimSpace(header[n:]), "kept"
		return c, ""
	}
	c.personal = !legacy && NamesSomebody(c.plain)
	if (c.name == "" || c.name == "kept") && !legacy && namesPerson(c.plain) {
		c.name, c.limits = personColumn, m.Limits
		return c, ""
	}
	if c.name == "" && !legacy && vocabulary.IsName(vocabulary.TargetNames, spelling.Fold(c.plain)) {
		c.name = targetColumn
		return c, ""
	}
	if c.name != "" {
		c.set, c.needed = setterOf(c.name), vocabulary.Has(" spent discount uses_left ", c.name)
		if legacy && vocabulary.Has(legacyUsageColumns, c.name) {
			c.set = csvLegacyUses
		}
		return c, ""
	}
	if header == "" {
		c.set = func(row *csvRow, cell string) *wire.FieldError {
			if row != nil && row.analyzer != nil {
				return fieldErr(wire.KeyInvalidPayload, "", "a cell is in a column without a name: %q. If it is a remark, any correction to the row discards it", spelling.Truncate(cell))
			}
			return fieldErr(wire.KeyInvalidPayload, "", "a cell is in a column without a name")
		}
		return c, ""
	}
	if suggestion := wire.MisspeltColumn(header); suggestion != "" && (legacy || !vocabulary.IsName(vocabulary.CodeNames, spelling.Fold(header))) {
		c.misspelt = true
		return c, fmt.Sprintf("the column %s is not recognized; did you mean %s? To keep it as metadata, rename it to %s%s", spelling.Truncate(header), suggestion, metadataPrefix, spelling.Truncate(header))
	}
	if m.Limits || !legacy && vocabulary.IsName(vocabulary.LastingNames+vocabulary.OftenNames, spelling.Fold(c.plain)) {
		c.set, c.needed = unrecognizedSetter(c.plain, m.Zeros)
	} else if m.ID {
		c.name = "kept"
	}
	return c, ""
}
