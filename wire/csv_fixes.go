package wire

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Corrections of single rows, which a request brings beside the file (ImportHints.Fix). What they say is read by itself:
// money as people write it, and a day where it can be no other, or in the order of the file's days. They tell nothing about the cells of the file.

// What a correction says in place of a column and its cell.
const (
	FixOn   = "on"   // the code works, whatever its row says
	FixOff  = "off"  // it is switched off
	FixSkip = "skip" // the row is left out
	FixUndo = "undo" // the row's corrections before this one are taken back
	// FixShipping makes it a code for free shipping.
	FixShipping = MeansShipping
)

// FixesMax bounds the corrections of a request, and FixBytesMax all of them together: they stand in its query, and its job keeps them.
const (
	FixesMax    = 200
	FixBytesMax = 4000
)

// FixOfLine is what a correction of a line begins with.
func FixOfLine(line int) string { return "line " + strconv.Itoa(line) + ":" }

// fix is one correction.
type fix struct {
	text   string
	does   string    // FixOn, FixOff, FixSkip, FixShipping or FixUndo; "" for one that has a cell
	column csvColumn // that reads the cell
	at     int       // the column of the file into which it is written instead; -1 for none
	cell   string
	met    bool
	holds  bool // no later one has replaced it
	place  int  // among those of the request
}

// fixes are those of a file.
type fixes struct {
	all   []*fix
	wrong []string          // why others are not understood
	byRow map[string][]*fix // by FixOfLine, or by the code in small letters
	now   []*fix            // of the row that is being read
}

// readFixes refuses too many. Those that cannot be understood refuse the file after its last row, when all its questions are put.
func (v *VoucherCSV) readFixes() (bad string) {
	said := v.how.Fix
	if len(said) > FixesMax || len(strings.Join(said, "")) > FixBytesMax {
		return fmt.Sprintf("an import accepts at most %d corrections totaling %d bytes: make the others in the file", FixesMax, FixBytesMax)
	}
	for place, text := range said {
		row, name, cell, sets := cutFix(text)
		f := &fix{text: text, at: -1, cell: strings.TrimSpace(cell), place: place}
		switch {
		case row == "", !sets && !slices.Contains([]string{FixOn, FixOff, FixSkip, FixShipping, FixUndo}, name):
			v.fixes.wrong = append(v.fixes.wrong, fmt.Sprintf("the correction %q is invalid: use CODE:column=value, CODE:off, CODE:on or CODE:skip", shown(text)))
			continue
		case !sets:
			f.does = name
		case !v.placeFix(f, name):
			v.fixes.wrong = append(v.fixes.wrong, fmt.Sprintf("the correction %q has an unknown column: use one from the file, or a supported name such as minimum_order_amount", shown(text)))
			continue
		}
		if v.fixes.byRow == nil {
			v.fixes.byRow = map[string][]*fix{}
		}
		v.fixes.all, v.fixes.byRow[row+":"] = append(v.fixes.all, f), append(v.fixes.byRow[row+":"], f)
	}
	return ""
}

func cutFix(text string) (row, name, cell string, sets bool) {
	where, cell, sets := strings.Cut(text, "=")
	colon := strings.LastIndexByte(where, ':')
	return strings.ToLower(strings.TrimSpace(where[:max(colon, 0)])), strings.TrimSpace(where[colon+1:]), cell, sets
}

// FixWithProducts returns a correction with what id makes of each product that it names.
func FixWithProducts(text string, id func(said string) string) string {
	_, name, cell, _ := cutFix(text)
	if c, _ := newColumn(name, false); !hasWord(" except free_item ", name) && !hasWord(" applicable_to with_products without_products ", c.name) {
		return text
	}
	products := strings.Split(cell, "|")
	for i, one := range products {
		if one = strings.TrimSpace(one); one != "" {
			products[i] = id(one)
		}
	}
	return strings.TrimSuffix(text, cell) + strings.Join(products, "|")
}

// placeFix finds the column that a correction names.
func (v *VoucherCSV) placeFix(f *fix, name string) bool {
	if set := offerSetterOf(name); set != nil {
		f.column = csvColumn{header: name, name: name, set: set, fixed: true}
		return true
	}
	c, _ := newColumn(name, false) // one that is refused has no name
	at := slices.IndexFunc(v.columns, func(c csvColumn) bool { return foldName(c.header) == foldName(name) })
	if at >= 0 {
		c = v.columns[at]
	} else if c.name == "code" {
		at = v.code
	}
	switch {
	case foldName(name) == "", c.name == MeansPIN: // a job would keep it
		return false
	case at >= 0 && (c.set == nil || c.name == "" || c.name == "code"):
		f.at = at
	case c.set == nil || c.name == "":
		return false
	}
	c.fixed, c.cents = true, false
	f.column = c
	return true
}

// corrected finds the corrections of a row, and returns its cells without those that they replace.
func (v *VoucherCSV) corrected(cells []string) []string {
	if v.fixes.byRow == nil {
		return cells
	}
	if v.fixes.now = v.fixes.of(v.codeText, v.rows.Line()); len(v.fixes.now) == 0 {
		return cells
	}
	v.noteStrangeAsWritten(cells)
	own := make([]string, max(len(cells), len(v.columns)))
	copy(own, cells)
	for _, f := range v.fixes.now {
		for i := range v.columns {
			if f.at == i {
				own[i] = f.cell
			} else if v.columns[i].header == "" { // a remark beside the table, which whoever corrects the row has seen
				own[i] = ""
			} else if kind := v.how.kindOf(&v.columns[i], own[i]); kind != MeansCard && kind != MeansDiscount && f.replaces(&v.columns[i], own[i]) {
				own[i] = ""
			}
		}
	}
	v.codeText = own[v.code]
	return own
}

// of returns those of a row's corrections that no later one has replaced, whether they name its code or its line.
func (s *fixes) of(code string, line int) (now []*fix) {
	if s.byRow == nil {
		return nil
	}
	all := slices.Concat(s.byRow[strings.ToLower(strings.TrimSpace(FromSheet(code)))+":"], s.byRow[FixOfLine(line)])
	slices.SortFunc(all, func(a, b *fix) int { return a.place - b.place })
	for _, f := range all {
		f.met = true
		now = slices.DeleteFunc(now, func(before *fix) bool {
			return f.does == FixUndo || before.does == FixSkip || before.topic() == f.topic()
		})
		if f.does != FixUndo {
			now = append(now, f)
		}
	}
	for _, f := range now {
		f.holds = true
	}
	return now
}

// Corrects reports a row that a correction leaves out, or gives one of some columns, which have blanks between them.
func (v *VoucherCSV) Corrects(code string, line int, columns string) bool {
	return slices.ContainsFunc(v.fixes.of(code, line), func(f *fix) bool {
		return f.does == FixSkip || f.cell != "" && slices.Contains(strings.Fields(columns), f.column.name)
	})
}

// topic is what a correction is about.
func (f *fix) topic() string {
	switch {
	case f.does == FixOn, f.does == FixOff:
		return FixOn
	case f.givesThing(), f.column.name == "value":
		return "value"
	case f.at >= 0:
		return strconv.Itoa(f.at)
	}
	return f.does + f.column.name
}

func (f *fix) givesThing() bool {
	return f.does == FixShipping || f.cell != "" && hasWord(" free_item one_free_of one_free_in_every ", f.column.name) || f.column.name == "discount" && strings.HasPrefix(f.cell, "{")
}

// replaces reports a cell that says the same thing. 10 % and 5 EUR say the type of the discount, too.
func (f *fix) replaces(c *csvColumn, cell string) bool {
	if f.givesThing() {
		return hasWord(" value discount discount_type voucher_type type unit ", c.name)
	}
	if f.does != "" || f.at >= 0 {
		return false
	}
	if f.column.name == "value" && hasWord(" discount_type type unit ", c.name) && kindOfCode(cell) == "" {
		number, _ := withoutMinus(f.cell)
		figure, wrong := parseFigure(number)
		return wrong == "" && (figure.percent || figure.currency != "")
	}
	if hasWord(" holder segments ", f.column.name) && (strings.HasPrefix(c.name, "holder_") && c.name != "holder_only" || c.name == MeansAddressed) {
		return true
	}
	const targets = " applicable_to collections " // else a code for one product of a department would be for all of it, too
	return c.name == f.column.name || hasWord(targets, c.name) && hasWord(targets, f.column.name)
}

// applyFixes reads the cells of the row's corrections.
func (v *VoucherCSV) applyFixes(row *csvRow) (failed string) {
	for _, f := range v.fixes.now {
		switch {
		case f.does == FixOn:
			row.off, row.notYet, row.out.Active = false, false, Opt[bool]{}
		case f.does == FixOff:
			row.off = true
		case f.does == FixShipping:
			row.kind = MeansShipping
		case f.does != "", f.at >= 0, f.cell == "":
		default:
			if row.column = &f.column; f.column.name == "value" && row.kind == MeansShipping {
				row.kind = ""
			}
			if bad := f.column.set(row, f.cell); bad != nil {
				failed = cmp.Or(failed, under(f.column.header, bad).Error())
			}
			row.forEach = row.forEach || f.column.name == "redemption_per_customer" || row.once.Value && f.column.name == "once_per_customer"
		}
	}
	return failed
}

// leftOutByHand says why a row is not read at all; "" for one that is.
func (v *VoucherCSV) leftOutByHand() string {
	switch {
	case v.Struck():
		return "is skipped by your correction"
	case v.how != nil && slices.Contains(v.how.Outdated, v.rows.Line()):
		return "has the same code as another row and is skipped, based on your answer"
	}
	return ""
}

// Struck reports that a correction leaves out the row which was read last.
func (v *VoucherCSV) Struck() bool {
	return slices.ContainsFunc(v.fixes.now, func(f *fix) bool { return f.does == FixSkip })
}

// Declined reports that the row which was refused last is one of those whose codes an answer leaves out.
func (v *VoucherCSV) Declined() bool {
	lacks := v.says.gap == gapOfMoney || v.says.gap == gapOfKind
	return v.says.leftOut || lacks && v.how != nil && v.how.NoBalance == MeansSkip
}

// Corrected reports that the row which was read last has corrections.
func (v *VoucherCSV) Corrected() bool { return len(v.fixes.now) > 0 }

// strayFixes refuses corrections that belong to no row, after the last one.
func (v *VoucherCSV) strayFixes() (unclear []string) {
	unclear = slices.Clone(v.fixes.wrong)
	for _, f := range v.fixes.all {
		if !f.met {
			unclear = append(unclear, fmt.Sprintf("the correction %q matches no row: start it with the code as written in the file, or with line and the line number", shown(f.text)))
		}
	}
	return unclear
}

// fixedDate reads the day of a correction.
func (u *understanding) fixedDate(cell string, end bool) (t Time, wrong string) {
	w, none, wrong := parseDate(cell)
	order := orderOf(u.Dates)
	for _, f := range u.Forms {
		if f.Sign[0] == w.sign {
			order |= orderOf(f.Order)
		}
	}
	switch {
	case none || wrong != "":
		return 0, wrong
	case w.several() && !w.turned && order&(order-1) == 0 && order&w.orders != 0:
		return w.at(order, u.zone, end), ""
	case w.several() || w.turned:
		return 0, twoDays
	}
	return w.at(0, u.zone, end), ""
}
