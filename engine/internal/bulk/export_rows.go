package bulk

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// exportRows writes objects as CSV or JSON Lines.
type exportRows struct {
	out      *bytes.Buffer
	csv      *csvout.Writer // nil: JSON
	names    []string
	paths    []string
	cells    []string
	unit     bool // the last column is priceUnit
	omitsPIN bool // the file has codes but no pinColumn
	major    bool // amounts are in major units
	members  wire.Members
	at       lists.MemberReader
}

// priceUnit is the column that lets an import distinguish major units (4.50) from minor units
// (450).
const priceUnit = "price_unit"

// pinColumn marks codes with a PIN, so that reimporting cannot silently create unprotected cards.
const pinColumn = "has_pin"

// errHasPIN restarts an export with pinColumn added. Other exports keep the requested columns.
var errHasPIN = errors.New("a code of the export has a PIN")

// newExportRows starts or resumes a file. Set pins if an earlier attempt returned errHasPIN.
func newExportRows(out *bytes.Buffer, kind *exportType, req *wire.ExportCreate, pins bool, at lists.MemberReader) (*exportRows, error) {
	r := &exportRows{out: out, names: req.Parameters.Fields, at: at}
	if len(r.names) == 0 {
		r.names = kind.defaultColumns
	}
	for _, name := range r.names {
		path, ok := kind.column(name)
		if !ok { // validated by a different server version
			return nil, &wire.FieldError{Key: wire.KeyNotSupported, Field: "parameters.fields", Message: "contains " + name + ", which this version does not support"}
		}
		r.paths = append(r.paths, path)
	}
	own := isDefaultExport(r.names)
	// Extend an explicit column list only as needed to reimport prices.
	adds := len(req.Parameters.Fields) == 0 || kind.priced && slices.Contains(r.paths, "price")
	if adds && !kind.moneyless && slices.ContainsFunc(r.paths, isMoney) && !slices.Contains(r.names, currencyColumn) {
		r.names, r.paths = append(slices.Clone(r.names), currencyColumn), append(r.paths, currencyMember)
	}
	if pins {
		r.names, r.paths = append(slices.Clone(r.names), pinColumn), append(r.paths, pinColumn)
	}
	r.omitsPIN = kind.codes && slices.Contains(r.paths, "code") && !slices.Contains(r.paths, pinColumn)
	if req.Format != wire.ExportLines {
		r.csv = csvout.NewWriter(out)
		r.major = req.Amounts == wire.AmountsMajor
		r.unit = kind.priced && slices.Contains(r.paths, "price") && (!own || r.major)
	}
	return r, nil
}

func (r *exportRows) writeHeader() {
	if r.csv != nil {
		names := r.names
		if r.unit {
			names = append(slices.Clone(names), priceUnit)
		}
		_ = r.csv.Write(names) // buffer writes cannot fail
		r.csv.Flush()
	}
}

func (r *exportRows) add(object []byte) error {
	r.members.Read(object)
	if r.omitsPIN && string(r.at(&r.members, pinColumn)) == "true" {
		return errHasPIN
	}
	if r.csv == nil {
		r.writeJSONLine()
		return nil
	}
	r.cells = r.cells[:0]
	for _, path := range r.paths {
		value := r.at(&r.members, path)
		if r.major && isMoney(path) {
			value = r.toMajorUnits(path, value)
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

// toMajorUnits leaves percentages, quantities and points unchanged.
func (r *exportRows) toMajorUnits(path string, value []byte) []byte {
	minor, err := strconv.ParseInt(string(value), 10, 64)
	currency, unknown := money.ParseCurrency(cellOf(r.at(&r.members, currencyMember)))
	if err != nil || unknown != nil { // an object, or points
		return value
	}
	if kind := cellOf(r.at(&r.members, "discount.type")); path == "$value" && (kind == wire.DiscountPercent || kind == wire.DiscountUnit) {
		return value
	}
	return []byte(currency.Decimal(minor))
}

func (r *exportRows) writeJSONLine() {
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

// cellOf converts a JSON value to a cell.
func cellOf(value []byte) string {
	switch {
	case len(value) == 0 || string(value) == "null":
		return ""
	case value[0] != '"':
		return string(value)
	case bytes.IndexByte(value, '\\') < 0:
		return string(value[1 : len(value)-1])
	}
	var text string
	if json.Unmarshal(value, &text) != nil {
		return ""
	}
	return text
}
