package codefile

import (
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Header and cell inference, exposed for callers that generate import questions.

// HeaderSense is the column mapping inferred from a header.
type HeaderSense struct {
	// Fields holds each column's documented name, or "" if it is unrecognized.
	Fields []string
	Cards  bool // the codes are gift cards or loyalty cards
	Mixed  bool // some may be gift cards, and others discounts
	Export bool // the file is a Scrip export
	// Unlimited reports that an empty limit cell means unlimited.
	Unlimited bool

	v *VoucherCSV
}

// SenseOf maps a header as ReadVouchers does, even one that ReadVouchers rejects.
func SenseOf(header []string, opts wire.ImportReading) (*HeaderSense, error) {
	u, err := newAnalyzer(opts, false)
	if err != nil {
		return nil, err
	}
	v := &VoucherCSV{code: -1, zone: u.zone, analyzer: u}
	v.readHeader(header) // errors are reported when rows are read
	off := slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.isDiscount() || spelling.Fold(c.plain) == "discount" })
	s := &HeaderSense{v: v, Export: v.export, Unlimited: v.unlimited, Cards: u.Type == wire.VoucherGift || u.Type == wire.VoucherLoyalty ||
		u.Type == "" && !off && (u.cardFile || v.has(cardColumns) || v.has(" loyalty_balance loyalty_points "))}
	s.Mixed = u.Type == "" && (v.has(" voucher_type type ") || v.has(" value ") && !off || off && v.has(cardColumns))
	for i := range v.columns {
		c := &v.columns[i]
		field := c.name
		switch {
		case c.header == "" || c.key != c.header || u.dropped(c.header) || u.Skips(c.header):
			field = "said"
		case field == "kept" || isDeferredColumn(field):
			field = ""
		}
		s.Fields = append(s.Fields, field)
	}
	return s, nil
}

// Reads reports whether a column's cells are parsed or rejected rather than stored as metadata.
func (s *HeaderSense) Reads(column int) bool { return s.v.columns[column].set != nil }

// NamesPeople reports whether a column's header suggests people.
func (s *HeaderSense) NamesPeople(column int) bool {
	return s.v.columns[column].name == personColumn || s.v.columns[column].personal
}

// Refuses reports whether cell may cause its row or file to be rejected until the column is mapped.
func (s *HeaderSense) Refuses(column int, cell string) bool {
	c := &s.v.columns[column]
	switch {
	case c.misspelt:
		return true
	case c.set != nil:
		bad := c.set(&csvRow{out: new(wire.VoucherImport), analyzer: s.v.analyzer, zone: s.v.zone, column: c}, cell)
		return bad != nil && (bad.Key == wire.KeyNotSupported || c.name == "status")
	case isDeferredColumn(c.name):
		applies := !s.Cards || c.limits
		if c.name == tierColumn {
			applies = s.v.analyzer.Type == wire.VoucherLoyalty || s.v.has(" loyalty_balance loyalty_points ")
		}
		return applies && !spelling.IsNeutral(cell, true) && !isUnrestricted(cell)
	case c.name != "":
		return false
	}
	var item columnStats
	item.count(cell)
	return item.isSignificant(c)
}

// CellForm describes the possible interpretations of a cell.
type CellForm struct {
	Day      wire.Time // latest possible date, or 0
	Number   bool
	Fraction bool // has decimals or a currency
	Percent  bool
	Kind     string // VoucherGift or VoucherDiscount, if the cell names one
	End      bool   // expiration phrase: until 31 March 2027, 12 months
	Weekdays bool   // it names days of the week
	All      bool   // means all customers or products
	UsedOf   bool   // usage count and limit: 3/100
}

// FormOf classifies a cell. Plain digits may be both a number and a date.
func FormOf(cell string) (form CellForm) {
	const earliest, latest = 1e12, 4e12 // 2001 to 2096; other values are IDs
	if isZeroInCurrency(cell) {
		return CellForm{Number: true, Fraction: true}
	}
	form.All, form.Kind = isUnrestricted(cell), kindOfCode(cell)
	if len(cell) > 2 && !form.All && !strings.ContainsAny(cell, digits) {
		_, form.Weekdays = parseDays(cell)
	}
	if w, none, problem := datetext.Parse(cell); !none && problem == "" {
		for _, o := range [...]datetext.Order{datetext.YearMonthDay, datetext.DayMonthYear, datetext.MonthDayYear} {
			form.Day = max(form.Day, wire.Time(w.At(o, time.UTC, false)))
		}
		if strings.Trim(cell, digits) != "" {
			return form
		}
		if form.Day < earliest || form.Day > latest {
			form.Day = 0
		}
	}
	form.End, form.UsedOf = isExpiryPhrase(cell), looksUsedOf(cell)
	if strings.HasPrefix(cell, "(") && isBelowZero(cell) {
		cell = "-" + unsigned(cell)
	}
	cell, minus := withoutMinus(cell)
	if f, problem := parseNumeral(cell); problem == "" && (f.currency == "" || currenciesOf(f.currency) != "") && (!minus || f.percent || f.hasSeparator || f.currency != "") {
		form.Number, form.Fraction, form.Percent = true, f.hasSeparator || f.currency != "", f.percent
	}
	return form
}

// Doubt is an ambiguity in a file's amounts, dates or individual rows.
type Doubt struct {
	Kind         string // question kind
	Column, Cell string
	Line         int
	// Ways lists the choices. Means is the ImportHints value, and Value the resulting reading of
	// Cell.
	Ways []wire.ImportChoice
	// Rows counts the affected rows and Values samples the first. Lines lists the lines each choice
	// skips.
	Rows   int64
	Values []wire.ImportValue
	Lines  map[string][]int
	// Costly reports that, without an answer, the codes may have another value than the file intends.
	Costly bool
}

// Doubts returns one ambiguity of each kind reported by Understood, then unrecognized types and
// gaps.
func (v *VoucherCSV) Doubts() (doubts []Doubt) {
	all := slices.Clone(v.analyzer.questions)
	slices.SortFunc(all, func(a, b Doubt) int { return strings.Compare(a.Kind+a.Column, b.Kind+b.Column) })
	return slices.Concat(slices.CompactFunc(all, func(a, b Doubt) bool { return a.Kind == b.Kind }), v.kindQuestions(), v.gapQuestions())
}

// Lost returns the columns that Understood rejected because their data would be lost.
func (v *VoucherCSV) Lost() (headers []string) {
	for _, l := range v.analyzer.lost {
		headers = append(headers, l.column)
	}
	return headers
}
