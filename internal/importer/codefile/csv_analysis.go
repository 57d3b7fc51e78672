package codefile

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/columnname"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// RejectsHeader is the header of a rejected-rows report.
const RejectsHeader = "row,code,reason,details"

// IsOfRejects reports whether header is that of a rejected-rows report. The console writes "line"
// for "row".
func IsOfRejects(header []string) bool {
	return strings.Replace(strings.Join(header, ","), "line,", "row,", 1) == RejectsHeader
}

// documentedCodeHeaders lists the code headers in docs/reference/import-formats.md. Files with other
// headers were not written for Scrip and may not use minor units.
const documentedCodeHeaders = " code vouchercode couponcode promocode cardcode cardnumber "

// ReadVouchers returns a reader for the rows after header. With study set, reading also infers the
// unspecified formats; call Understood for the result. An error is a *CSVError.
func ReadVouchers(header []string, rows Rows, opts wire.ImportReading, study bool) (*VoucherCSV, error) {
	if IsOfRejects(header) {
		return nil, &CSVError{Line: rows.Line(), Message: "this is a report of rejected rows, not a file of codes. Correct these rows in the original file and import it again; existing codes are not changed"}
	}
	u, err := newAnalyzer(opts, study)
	if err != nil {
		return nil, err
	}
	v, err := newVoucherCSV(header, rows, rows.Line(), u)
	if err != nil {
		return nil, err
	}
	v.zone = u.zone
	if bad := v.readFixes(); bad != "" {
		return nil, &CSVError{Line: rows.Line(), Message: bad}
	}
	byPeople := !vocabulary.Has(documentedCodeHeaders, spelling.Fold(header[v.code]))
	for i := range v.columns {
		v.columns[i].legacyName = v.columns[i].legacyName && !byPeople || v.export // exports always use minor units
	}
	return v, nil
}

// Understood returns the inferred format after all rows are read. again reports that it differs
// from the one used so far. The messages describe ambiguities that the user must resolve, and how.
func (v *VoucherCSV) Understood() (opts wire.ImportReading, again bool, problems []string) {
	before := v.analyzer.ImportReading
	v.analyzer.Forms = slices.Clone(before.Forms)
	problems = append(append([]string{}, v.analyzer.resolveAmounts()...), v.analyzer.resolveDates()...)
	problems = slices.Concat(problems, v.analyzer.losses(), v.fixErrors(), v.placeholderProblems())
	if bad := v.ambiguousColumnsMessage(); bad != "" {
		problems = append(problems, bad)
	}
	opts = v.analyzer.ImportReading
	again = opts.Amounts != before.Amounts && opts.Amounts == wire.AmountsMajor || opts.Decimal != before.Decimal && v.analyzer.amounts.needsReread() || len(opts.Forms) > len(before.Forms)
	return opts, again, problems
}

// Digits sets the source system's currency exponents where they differ from ISO 4217. Call it
// before the first row.
func (v *VoucherCSV) Digits(source map[string]int) { v.analyzer.sourceExponents = source }

// Unseen declares that the caller ignores metadata, so it is built only if it could be invalid.
func (v *VoucherCSV) Unseen() {
	v.skipMetadata = true
	for _, name := range v.Metadata() {
		v.skippedKeyBytes += len(name) + len(`"":"",`)
	}
}

// UnseenBytes returns an upper bound on the size of the metadata omitted from the last row. A quote
// takes two bytes.
func (v *VoucherCSV) UnseenBytes() int {
	if !v.skipMetadata || v.bare || v.skippedKeyBytes == 0 {
		return 0
	}
	return v.skippedKeyBytes + 2*v.cellBytes
}

// Header returns the file's header for a documented column, or "".
func (v *VoucherCSV) Header(column string) string {
	if i := slices.IndexFunc(v.columns, func(c csvColumn) bool { return c.name == column }); i >= 0 {
		return v.columns[i].header
	}
	return ""
}

// Columns returns the mapping of each column.
func (v *VoucherCSV) Columns() (all []wire.ImportColumn) {
	for i := range v.columns {
		c := &v.columns[i]
		item := wire.ImportColumn{Name: c.header, Field: c.name}
		switch {
		case c.header == "":
			continue
		case c.set == nil && c.personal:
			item.Field = ""
		case c.set == nil:
			item.Field = "metadata." + c.key
		case c.name == "reported", c.name == "":
			item.Field = ""
		case c.name == "redeemed_quantity" && c.currency != "":
			item.Field = "spent"
		}
		item.Form = v.analyzer.form(c)
		all = append(all, item)
	}
	return all
}

// form describes the format chosen for a date or amount column.
func (a *analyzer) form(c *csvColumn) string {
	switch c.name {
	case "start_date", "expiration_date":
		text := "dates without a time cover the whole day in " + a.zone.String()
		for _, f := range a.Forms {
			if f.Column == c.header {
				text = dateForm(f) + "; " + text
			}
		}
		return text
	}
	if c.currency == "" {
		return "" // no amounts seen
	}
	return "money: 1250 is " + a.formatAmount(1250, c.currency)
}

// formatAmount formats an amount given in the file's unit.
func (a *analyzer) formatAmount(amount int64, currency string) string {
	if a.Amounts == wire.AmountsMajor {
		return wire.Money(amount*pow10(exponent(currency)), currency)
	}
	if minor, whole := a.toMinorUnits(decimal{digits: amount}, currency); whole {
		return wire.Money(minor, currency)
	}
	by := pow10(a.sourceExponents[currency]) // below the minor unit, as in 12.50 ISK
	return fmt.Sprintf("%d.%0*d %s", amount/by, a.sourceExponents[currency], amount%by, currency)
}

func dateForm(f wire.DateForm) string {
	parts := make([]string, 0, 3)
	for _, c := range f.Order {
		parts = append(parts, map[rune]string{'y': "year", 'm': "month", 'd': "day"}[c])
	}
	return strings.Join(parts, f.Sign)
}

// Notes describes the inferred formats. Call it after Understood.
func (v *VoucherCSV) Notes() (notes []string) {
	u := v.analyzer
	switch currency := v.ambiguousCurrency(); {
	case currency == "":
	case u.Amounts == wire.AmountsMajor && exponent(currency) == 0: // needs no note
	case u.Amounts == wire.AmountsMajor:
		notes = append(notes, "amounts are read in major units: 12.50 is "+wire.Money(125*pow10(exponent(currency))/10, currency))
	case u.Amounts == wire.AmountsMinor && !v.export && u.assumedUnitNote() != "":
		notes = append(notes, u.assumedUnitNote())
	case u.Amounts == wire.AmountsMinor:
		notes = append(notes, "amounts are read in minor units: 1250 is "+u.formatAmount(1250, currency))
	}
	for _, f := range u.Forms {
		notes = append(notes, f.Column+" is read as "+dateForm(f))
	}
	if left := v.omittedColumns(); len(left) > 0 {
		notes = append(notes, spelling.PersonalDataNote(left))
	}
	if u.midnightExpiry.line > 0 && (u.From == "" || u.From == "none") {
		notes = append(notes, u.midnightExpiry.String()+": the code expires at the start of this day. To include the day, omit the time")
	}
	return append(notes, v.placeholderNotes()...)
}

// ambiguousCurrency returns the first currency whose major and minor units differ, or "".
func (v *VoucherCSV) ambiguousCurrency() string {
	for i := range v.columns {
		if currency := v.columns[i].currency; v.analyzer.hasUnits(currency) {
			return currency
		}
	}
	return ""
}

// NamesCodes reports whether header has a code column.
func NamesCodes(header []string) bool {
	return slices.ContainsFunc(header, func(name string) bool { return columnname.OfField(name).Name == "code" })
}
