package wire

import (
	"slices"
	"strings"
	"time"
)

// What the reader makes of a header and of a cell by itself, for who asks about the rest.

// HeaderSense is how a header is understood.
type HeaderSense struct {
	// Fields has what each column is in the docs; "" for one that is a note, or refused, for lack of a better meaning.
	Fields []string
	Cards  bool // the codes are gift cards or loyalty cards
	Mixed  bool // some may be gift cards, and others discounts
	Export bool // Scrip has written the file
	// Unlimited says that an empty cell is known to be no limit of uses.
	Unlimited bool

	v *VoucherCSV
}

// SenseOf reads a header as ReadVouchers does, also one that is refused there.
func SenseOf(header []string, how ImportReading) (*HeaderSense, error) {
	u, err := newUnderstanding(how, false)
	if err != nil {
		return nil, err
	}
	v := &VoucherCSV{code: -1, zone: u.zone, how: u}
	v.readHeader(header) // what is wrong with it is told where the rows are read
	off := slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.isDiscount() || foldName(c.plain) == "discount" })
	s := &HeaderSense{v: v, Export: v.export, Unlimited: v.unlimited, Cards: u.Type == VoucherGift || u.Type == VoucherLoyalty ||
		u.Type == "" && !off && (u.ofCards || v.has(cardColumns) || v.has(" loyalty_balance loyalty_points "))}
	s.Mixed = u.Type == "" && (v.has(" voucher_type type ") || v.has(" value ") && !off || off && v.has(cardColumns))
	for i := range v.columns {
		c := &v.columns[i]
		field := c.name
		switch {
		case c.header == "" || c.key != c.header || u.dropped(c.header) || u.Skips(c.header):
			field = "said"
		case field == "kept" || isAside(field):
			field = ""
		}
		s.Fields = append(s.Fields, field)
	}
	return s, nil
}

// Reads reports a column that is no note, whatever stands in it: each of its cells is understood, or refused.
func (s *HeaderSense) Reads(column int) bool { return s.v.columns[column].set != nil }

// NamesPeople reports a column that has persons, by its name.
func (s *HeaderSense) NamesPeople(column int) bool {
	return s.v.columns[column].name == personColumn || s.v.columns[column].somebody
}

// Refuses reports a cell for which the file, or its row, may be refused until somebody says what the column means.
func (s *HeaderSense) Refuses(column int, cell string) bool {
	c := &s.v.columns[column]
	switch {
	case c.misspelt:
		return true
	case c.set != nil:
		bad := c.set(&csvRow{out: new(VoucherImport), how: s.v.how, zone: s.v.zone, column: c}, cell)
		return bad != nil && (bad.Key == KeyNotSupported || c.name == "status")
	case isAside(c.name):
		applies := !s.Cards || c.limits
		if c.name == tierColumn {
			applies = s.v.how.Type == VoucherLoyalty || s.v.has(" loyalty_balance loyalty_points ")
		}
		return applies && !saysNothing(cell, true) && !limitsNothing(cell)
	case c.name != "":
		return false
	}
	var one figures
	one.count(cell)
	return one.weigh(c)
}

// CellForm is what a cell looks like.
type CellForm struct {
	Day      Time // the latest that it may be; 0 for no day
	Number   bool
	Fraction bool // it has one, or a currency
	Percent  bool
	Kind     string // VoucherGift or VoucherDiscount, where it is a word for one
	End      bool   // it is an end in words: until 31 March 2027, 12 months
	Weekdays bool   // it names days of the week
	All      bool   // it says that a code is for everybody, or for everything
	UsedOf   bool   // it may say how often a code was used and can be: 3/100
}

// FormOf looks at a cell. Digits alone may be a number and a day.
func FormOf(cell string) (form CellForm) {
	const earliest, latest = 1e12, 4e12 // 2001 to 2096: other digits are the number of something
	if isZeroInCurrency(cell) {
		return CellForm{Number: true, Fraction: true}
	}
	form.All, form.Kind = limitsNothing(cell), kindOfCode(cell)
	if len(cell) > 2 && !form.All && !strings.ContainsAny(cell, digits) {
		_, form.Weekdays = parseDays(cell)
	}
	if w, none, wrong := parseDate(cell); !none && wrong == "" {
		for _, o := range [...]dateOrder{yearMonthDay, dayMonthYear, monthDayYear} {
			form.Day = max(form.Day, w.at(o, time.UTC, false))
		}
		if strings.Trim(cell, digits) != "" {
			return form
		}
		if form.Day < earliest || form.Day > latest {
			form.Day = 0
		}
	}
	form.End, form.UsedOf = saysEnd(cell), looksUsedOf(cell)
	if strings.HasPrefix(cell, "(") && isBelowZero(cell) {
		cell = "-" + unsigned(cell)
	}
	cell, minus := withoutMinus(cell)
	if f, wrong := parseFigure(cell); wrong == "" && (f.currency == "" || currenciesOf(f.currency) != "") && (!minus || f.percent || f.marked || f.currency != "") {
		form.Number, form.Fraction, form.Percent = true, f.marked || f.currency != "", f.percent
	}
	return form
}

// Doubt is what the rows of a file leave open about all of its money, all of its days, or some of its rows.
type Doubt struct {
	Kind         string // of its question
	Column, Cell string
	Line         int
	// Ways have the word for ImportHints in Means, and what the cell is by it in Value.
	Ways []ImportChoice
	// Rows is how many leave it open, and Values has the first of them. Lines are those that each way leaves out.
	Rows   int64
	Values []ImportValue
	Lines  map[string][]int
	// Costly reports that, without an answer, the codes may be worth more than the file intends.
	Costly bool
}

// Doubts are those for which Understood has refused the file, one of each kind, its words for kinds of codes, and the gaps of its rows.
func (v *VoucherCSV) Doubts() (doubts []Doubt) {
	all := slices.Clone(v.how.doubts)
	slices.SortFunc(all, func(a, b Doubt) int { return strings.Compare(a.Kind+a.Column, b.Kind+b.Column) })
	return slices.Concat(slices.CompactFunc(all, func(a, b Doubt) bool { return a.Kind == b.Kind }), v.kindDoubts(), v.gapDoubts())
}

// Lost names the columns for which Understood has refused the file, since codes would lose what they say.
func (v *VoucherCSV) Lost() (headers []string) {
	for _, l := range v.how.lost {
		headers = append(headers, l.column)
	}
	return headers
}
