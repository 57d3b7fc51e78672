package bulk

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// exportRows writes the columns of objects, as CSV or as one JSON object a line.
type exportRows struct {
	out     *bytes.Buffer
	csv     *csv.Writer // nil: JSON
	names   []string
	paths   []string
	cells   []string
	unit    bool // the last column is priceUnit
	lacks   bool // the file has codes, and does not say which of them have a PIN
	major   bool // amounts are in the units of their currency
	members wire.Members
	at      offers.MemberReader
}

// priceUnit is a column that says in which unit the prices of its row are, such as wire.AmountsMinor. People write
// 4.50 where an export has 450, and an import could not tell the two apart by the columns that somebody chose.
const priceUnit = "price_unit"

// pinColumn says that a code has a PIN. Without it an import would make a card that pays with its number alone.
const pinColumn = "has_pin"

// errHasPIN says that a file needs pinColumn, too. Files without such a code keep the columns that were asked for.
var errHasPIN = errors.New("a code of the export has a PIN")

// newExportRows begins a file, or goes on with one. pins says that an earlier try has ended with errHasPIN.
func newExportRows(out *bytes.Buffer, kind *exported, req *wire.ExportCreate, pins bool, at offers.MemberReader) (*exportRows, error) {
	r := &exportRows{out: out, names: req.Parameters.Fields, at: at}
	if len(r.names) == 0 {
		r.names = kind.preset
	}
	for _, name := range r.names {
		path, ok := kind.column(name)
		if !ok { // it was checked when the export was made, by another version
			return nil, &wire.FieldError{Key: wire.KeyNotSupported, Field: "parameters.fields", Message: "contains " + name + ", which this version does not support"}
		}
		r.paths = append(r.paths, path)
	}
	own := ownExport(r.names)
	// Who has chosen columns gets these, and no more than an import needs to read prices again.
	adds := len(req.Parameters.Fields) == 0 || kind.priced && slices.Contains(r.paths, "price")
	if adds && !kind.moneyless && slices.ContainsFunc(r.paths, isMoney) && !slices.Contains(r.names, currencyColumn) {
		r.names, r.paths = append(slices.Clone(r.names), currencyColumn), append(r.paths, currencyMember)
	}
	if pins {
		r.names, r.paths = append(slices.Clone(r.names), pinColumn), append(r.paths, pinColumn)
	}
	r.lacks = kind.codes && slices.Contains(r.paths, "code") && !slices.Contains(r.paths, pinColumn)
	if req.Format != wire.ExportLines {
		r.csv = csv.NewWriter(out)
		r.major = req.Amounts == wire.AmountsMajor
		r.unit = kind.priced && slices.Contains(r.paths, "price") && (!own || r.major)
	}
	return r, nil
}

// head writes the names of the columns.
func (r *exportRows) head() {
	if r.csv != nil {
		names := r.names
		if r.unit {
			names = append(slices.Clone(names), priceUnit)
		}
		_ = r.csv.Write(names) // a buffer takes everything
		r.csv.Flush()
	}
}

func (r *exportRows) add(object []byte) error {
	r.members.Read(object)
	if r.lacks && string(r.at(&r.members, pinColumn)) == "true" {
		return errHasPIN
	}
	if r.csv == nil {
		r.line()
		return nil
	}
	r.cells = r.cells[:0]
	for _, path := range r.paths {
		value := r.at(&r.members, path)
		if r.major && isMoney(path) {
			value = r.inUnits(path, value)
		}
		r.cells = append(r.cells, cellOf(value))
	}
	if r.unit && r.major {
		r.cells = append(r.cells, wire.AmountsMajor)
	} else if r.unit {
		r.cells = append(r.cells, wire.AmountsMinor)
	}
	if err := r.csv.Write(r.cells); err != nil {
		return err
	}
	r.csv.Flush()
	return r.csv.Error()
}

// inUnits is an amount as people write it. Percentages, pieces and points stay as they are.
func (r *exportRows) inUnits(path string, value []byte) []byte {
	minor, err := strconv.ParseInt(string(value), 10, 64)
	currency, unknown := coupon.ParseCurrency(cellOf(r.at(&r.members, currencyMember)))
	if err != nil || unknown != nil { // an object, or points
		return value
	}
	if kind := cellOf(r.at(&r.members, "discount.type")); path == "$value" && (kind == wire.DiscountPercent || kind == wire.DiscountUnit) {
		return value
	}
	return []byte(currency.Decimal(minor))
}

// line writes an object with what there is of the columns.
func (r *exportRows) line() {
	separator := byte('{')
	for i, path := range r.paths {
		value := r.at(&r.members, path)
		if len(value) == 0 || string(value) == "null" {
			continue
		}
		r.out.WriteByte(separator)
		r.out.Write(wire.AppendText(r.out.AvailableBuffer(), r.names[i]))
		r.out.WriteByte(':')
		r.out.Write(value)
		separator = ','
	}
	if separator == '{' {
		r.out.WriteByte('{')
	}
	r.out.WriteString("}\n")
}

// cellOf is a JSON value as a cell. Text that somebody wrote stays text in a spreadsheet.
func cellOf(value []byte) string {
	switch {
	case len(value) == 0 || string(value) == "null":
		return ""
	case value[0] != '"':
		return string(value)
	case bytes.IndexByte(value, '\\') < 0:
		return wire.GuardedText(string(value[1 : len(value)-1]))
	}
	var text string
	if json.Unmarshal(value, &text) != nil {
		return ""
	}
	return wire.GuardedText(text)
}
