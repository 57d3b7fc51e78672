package wire

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
)

// RejectsHeader is the header of a rejected-rows report.
const RejectsHeader = "row,code,reason,details"

// IsOfRejects reports whether header is that of a rejected-rows report. The console writes "line"
// for "row".
func IsOfRejects(header []string) bool {
	return strings.Replace(strings.Join(header, ","), "line,", "row,", 1) == RejectsHeader
}

// codesOfPrograms lists the code headers in docs/reference/import-formats.md. Files with other
// headers were not written for Scrip and may not use minor units.
const codesOfPrograms = " code vouchercode couponcode promocode cardcode cardnumber "

// ReadVouchers returns a reader for the rows after header. With study set, reading also infers the
// unspecified formats; call Understood for the result. An error is a *CSVError.
func ReadVouchers(header []string, rows Rows, how ImportReading, study bool) (*VoucherCSV, error) {
	if IsOfRejects(header) {
		return nil, &CSVError{Line: rows.Line(), Message: "this is a report of rejected rows, not a file of codes. Correct these rows in the original file and import it again; existing codes are not changed"}
	}
	u, err := newUnderstanding(how, study)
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
	byPeople := !hasWord(codesOfPrograms, foldName(header[v.code]))
	for i := range v.columns {
		v.columns[i].first = v.columns[i].first && !byPeople || v.export // exports always use minor units
	}
	return v, nil
}

// Understood returns the inferred format after all rows are read. again reports that it differs
// from the one used so far. The messages describe ambiguities that the user must resolve, and how.
func (v *VoucherCSV) Understood() (how ImportReading, again bool, unclear []string) {
	before := v.how.ImportReading
	v.how.Forms = slices.Clone(before.Forms)
	unclear = append(append([]string{}, v.how.settleAmounts()...), v.how.settleDates()...)
	unclear = slices.Concat(unclear, v.how.losses(), v.strayFixes())
	if bad := v.unclear(); bad != "" {
		unclear = append(unclear, bad)
	}
	how = v.how.ImportReading
	again = how.Amounts != before.Amounts && how.Amounts == AmountsMajor || how.Decimal != before.Decimal && v.how.amounts.unread() || len(how.Forms) > len(before.Forms)
	return how, again, unclear
}

// Digits sets the source system's currency exponents where they differ from ISO 4217. Call it
// before the first row.
func (v *VoucherCSV) Digits(theirs map[string]int) { v.how.theirs = theirs }

// Unseen declares that the caller ignores metadata, so it is built only if it could be invalid.
func (v *VoucherCSV) Unseen() {
	v.unseen = true
	for _, name := range v.Metadata() {
		v.unseenNames += len(name) + len(`"":"",`)
	}
}

// UnseenBytes returns an upper bound on the size of the metadata omitted from the last row. A quote
// takes two bytes.
func (v *VoucherCSV) UnseenBytes() int {
	if !v.unseen || v.bare || v.unseenNames == 0 {
		return 0
	}
	return v.unseenNames + 2*v.cellBytes
}

// Header returns the file's header for a documented column, or "".
func (v *VoucherCSV) Header(column string) string {
	if i := slices.IndexFunc(v.columns, func(c csvColumn) bool { return c.name == column }); i >= 0 {
		return v.columns[i].header
	}
	return ""
}

// Columns returns the mapping of each column.
func (v *VoucherCSV) Columns() (all []ImportColumn) {
	for i := range v.columns {
		c := &v.columns[i]
		one := ImportColumn{Name: c.header, Field: c.name}
		switch {
		case c.header == "":
			continue
		case c.set == nil && v.omits(c):
			one.Field = ""
		case c.set == nil:
			one.Field = "metadata." + c.key
		case c.name == "reported", c.name == "":
			one.Field = ""
		case c.name == "redeemed_quantity" && c.pays != "":
			one.Field = "spent"
		}
		one.Form = v.how.form(c)
		all = append(all, one)
	}
	return all
}

// form describes the format chosen for a date or amount column.
func (u *understanding) form(c *csvColumn) string {
	switch c.name {
	case "start_date", "expiration_date":
		text := "dates without a time cover the whole day in " + u.zone.String()
		for _, f := range u.Forms {
			if f.Column == c.header {
				text = dateForm(f) + "; " + text
			}
		}
		return text
	}
	if c.pays == "" {
		return "" // no amounts seen
	}
	return "money: 1250 is " + u.shows(1250, c.pays)
}

// shows formats an amount given in the file's unit.
func (u *understanding) shows(amount int64, currency string) string {
	if u.Amounts == AmountsMajor {
		return Money(amount*pow10(exponent(currency)), currency)
	}
	if minor, whole := u.smallest(decimal{digits: amount}, currency); whole {
		return Money(minor, currency)
	}
	by := pow10(u.theirs[currency]) // below the minor unit, as in 12.50 ISK
	return fmt.Sprintf("%d.%0*d %s", amount/by, u.theirs[currency], amount%by, currency)
}

func dateForm(f DateForm) string {
	parts := make([]string, 0, 3)
	for _, c := range f.Order {
		parts = append(parts, map[rune]string{'y': "year", 'm': "month", 'd': "day"}[c])
	}
	return strings.Join(parts, f.Sign)
}

// Notes describes the inferred formats. Call it after Understood.
func (v *VoucherCSV) Notes() (notes []string) {
	u := v.how
	switch currency := v.pays(); {
	case currency == "":
	case u.Amounts == AmountsMajor && exponent(currency) == 0: // needs no note
	case u.Amounts == AmountsMajor:
		notes = append(notes, "amounts are read in major units: 12.50 is "+Money(125*pow10(exponent(currency))/10, currency))
	case u.Amounts == AmountsMinor && !v.export && u.supposed() != "":
		notes = append(notes, u.supposed())
	case u.Amounts == AmountsMinor:
		notes = append(notes, "amounts are read in minor units: 1250 is "+u.shows(1250, currency))
	}
	for _, f := range u.Forms {
		notes = append(notes, f.Column+" is read as "+dateForm(f))
	}
	if left := v.leftOut(); len(left) > 0 {
		notes = append(notes, spelling.LeftOut(left))
	}
	if u.morning.line > 0 && (u.From == "" || u.From == "none") {
		notes = append(notes, u.morning.String()+": the code expires at the start of this day. To include the day, omit the time")
	}
	return notes
}

// pays returns the first currency whose major and minor units differ, or "".
func (v *VoucherCSV) pays() string {
	for i := range v.columns {
		if currency := v.columns[i].pays; v.how.hasUnits(currency) {
			return currency
		}
	}
	return ""
}

// NamesCodes reports whether header has a code column.
func NamesCodes(header []string) bool {
	return slices.ContainsFunc(header, func(name string) bool { return meaningOf(ofCode, name).name == "code" })
}
