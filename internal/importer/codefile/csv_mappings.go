package codefile

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Explicit column mappings take precedence over headers.

// CellValue normalizes a cell for comparison with answers: trimmed, lowercased, and "" for
// placeholders.
func CellValue(cell string) string {
	if cell = strings.TrimSpace(FromSheet(cell)); spelling.IsPlaceholder(cell) || len(cell) > 1 && datetext.IsZero(cell) {
		return ""
	}
	return strings.ReplaceAll(strings.ToLower(cell), "’", "'")
}

// mappingOf returns the user's mapping for a column, or nil.
func (a *analyzer) mappingOf(header string) *wire.ColumnMeaning {
	if a == nil {
		return nil
	}
	if i := slices.IndexFunc(a.Meanings, func(m wire.ColumnMeaning) bool { return m.Column == header }); i >= 0 {
		return &a.Meanings[i]
	}
	return nil
}

// mappedColumn is newColumn for an explicitly mapped header. It omits the plain name to disable
// inference from it.
func mappedColumn(header string, m *wire.ColumnMeaning) csvColumn {
	plain, unit := plainHeader(header)
	c := csvColumn{header: header, key: header, name: m.Means, unit: unit, utc: inUTC(header), duplicateOf: -1, mapped: true}
	switch m.Means {
	case wire.MeansValues, wire.MeansFilled, wire.MeansEmpty, wire.MeansSkip:
		if known, _ := newColumn(header, false); known.name == "status" && m.Means == wire.MeansValues {
			c.name, c.set = known.name, csvStatusBy(m)
			return c
		}
		c.state = m
		fallthrough
	case wire.MeansNote:
		c.name, c.personal = "kept", NamesSomebody(plain)
		return c
	case "voucher_type":
		c.set = csvKindOrNote
		return c
	case "holder_source_id", "holder_email":
		c.set = csvAnyHolder
		return c
	case wire.MeansAddressed:
		c.set = csvRecipient
		return c
	case "validity_day_of_week", "validity_hours", "collections", "exclusive", "combinable":
		c.set = offerSetterOf(m.Means)
		return c
	case wire.MeansPercent:
		c.name, c.unit = "value", "%"
	case wire.MeansAmount:
		c.name, c.plain = "value", wire.MeansAmount
	case "code":
		c.plain = plain // may indicate gift cards
	}
	c.cents = slices.ContainsFunc(vocabulary.Words(header), func(word string) bool { return vocabulary.Has(vocabulary.CentWords, word) })
	if c.set = setterOf(c.name); c.name == "gift_balance" {
		c.set = csvUsedAsZero(c.set)
	}
	return c
}

// csvUsedAsZero wraps a balance parser to treat words such as "used" as 0.
func csvUsedAsZero(set func(*csvRow, string) *wire.FieldError) func(*csvRow, string) *wire.FieldError {
	return func(row *csvRow, cell string) *wire.FieldError {
		if vocabulary.Has(vocabulary.UsedStates, spelling.Fold(cell)) {
			cell = "0"
		}
		return set(row, cell)
	}
}

// csvKindOrNote parses a column mapped to the type. Unrecognized words become metadata.
func csvKindOrNote(row *csvRow, cell string) *wire.FieldError {
	if kindOfCode(cell) != "" {
		return csvVoucherType(row, cell)
	}
	return csvUnit(row, cell)
}

// csvStatusBy is csvStatus with the user's status mapping.
func csvStatusBy(m *wire.ColumnMeaning) func(*csvRow, string) *wire.FieldError {
	return func(row *csvRow, cell string) *wire.FieldError {
		switch value := CellValue(cell); {
		case slices.Contains(m.Off, value):
			row.disabled = true
		case !slices.Contains(m.Works, value):
			return csvStatus(row, cell)
		}
		return nil
	}
}

// disabledByMapping reports whether the user's mappings disable the row's code. Unmapped values disable
// it.
func (v *VoucherCSV) disabledByMapping(cells []string) bool {
	for i := range v.columns {
		m, value := v.columns[i].state, ""
		if m == nil {
			continue
		}
		if i < len(cells) {
			value = CellValue(cells[i])
		}
		if m.Means == wire.MeansValues && !slices.Contains(m.Works, value) || m.Means == wire.MeansFilled && value == "" || m.Means == wire.MeansEmpty && value != "" {
			return true
		}
	}
	return false
}

// skipped returns why the user's mappings skip the row, or "".
func (v *VoucherCSV) skipped(cells []string) string {
	for i, cell := range cells {
		if c := &v.columns[i]; c.state != nil && c.state.Means == wire.MeansSkip && CellValue(cell) != "" {
			return skipMessage(c, cell)
		}
	}
	return ""
}
