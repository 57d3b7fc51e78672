package codefile

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Row corrections, sent with the file in ImportHints.Fix. Their amounts are in major units, and
// their dates must be unambiguous or follow the file's order. They do not affect format inference.

// fix is one correction.
type fix struct {
	text    string
	action  string    // FixOn, FixOff, FixSkip, FixShipping or FixUndo; "" if it sets a cell
	column  csvColumn // parses the cell
	at      int       // file column to overwrite instead, or -1
	cell    string
	matched bool
	active  bool // not superseded
	index   int  // position in the request
}

type fixes struct {
	all     []*fix
	invalid []string          // messages for invalid corrections
	byRow   map[string][]*fix // keyed by FixOfLine or lowercase code
	current []*fix
}

// readFixes parses the corrections and enforces their limits. Invalid ones reject the file only
// after the last row, so that all questions are collected.
func (v *VoucherCSV) readFixes() (bad string) {
	inputs := v.analyzer.Fix
	if len(inputs) > wire.FixesMax || len(strings.Join(inputs, "")) > wire.FixBytesMax {
		return fmt.Sprintf("an import accepts at most %d corrections totaling %d bytes: make the others in the file", wire.FixesMax, wire.FixBytesMax)
	}
	for place, text := range inputs {
		row, name, cell, sets := cutFix(text)
		f := &fix{text: text, at: -1, cell: strings.TrimSpace(cell), index: place}
		switch {
		case row == "", !sets && !slices.Contains([]string{wire.FixOn, wire.FixOff, wire.FixSkip, wire.FixShipping, wire.FixUndo}, name):
			v.fixes.invalid = append(v.fixes.invalid, fmt.Sprintf("the correction %q is invalid: use CODE:column=value, CODE:off, CODE:on or CODE:skip", spelling.Truncate(text)))
			continue
		case !sets:
			f.action = name
		case !v.placeFix(f, name):
			v.fixes.invalid = append(v.fixes.invalid, fmt.Sprintf("the correction %q has an unknown column: use one from the file, or a supported name such as minimum_order_amount", spelling.Truncate(text)))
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

// FixWithProducts returns the correction with each product mapped through id.
func FixWithProducts(text string, id func(product string) string) string {
	_, name, cell, _ := cutFix(text)
	if c, _ := newColumn(name, false); !vocabulary.Has(" except free_item ", name) && !vocabulary.Has(" applicable_to with_products without_products ", c.name) {
		return text
	}
	products := strings.Split(cell, "|")
	for i, item := range products {
		if item = strings.TrimSpace(item); item != "" {
			products[i] = id(item)
		}
	}
	return strings.TrimSuffix(text, cell) + strings.Join(products, "|")
}

// placeFix finds the column that a correction names.
func (v *VoucherCSV) placeFix(f *fix, name string) bool {
	if set := offerSetterOf(name); set != nil {
		f.column = csvColumn{header: name, name: name, set: set, fromFix: true}
		return true
	}
	c, _ := newColumn(name, false) // a rejected column has no name
	at := slices.IndexFunc(v.columns, func(c csvColumn) bool { return spelling.Fold(c.header) == spelling.Fold(name) })
	if at >= 0 {
		c = v.columns[at]
	} else if c.name == "code" {
		at = v.code
	}
	switch {
	case spelling.Fold(name) == "", c.name == wire.MeansPIN: // the job would store the PIN
		return false
	case at >= 0 && (c.set == nil || c.name == "" || c.name == "code"):
		f.at = at
	case c.set == nil || c.name == "":
		return false
	}
	c.fromFix, c.cents = true, false
	f.column = c
	return true
}

// corrected looks up the row's corrections and returns its cells with the replaced ones removed.
func (v *VoucherCSV) corrected(cells []string) []string {
	if v.fixes.byRow == nil {
		return cells
	}
	if v.fixes.current = v.fixes.lookup(v.codeText, v.rows.Line()); len(v.fixes.current) == 0 {
		return cells
	}
	v.recordUncorrectedTypes(cells)
	own := make([]string, max(len(cells), len(v.columns)))
	copy(own, cells)
	for _, f := range v.fixes.current {
		for i := range v.columns {
			if f.at == i {
				own[i] = f.cell
			} else if v.columns[i].header == "" { // a margin note, which the correction's author has seen
				own[i] = ""
			} else if kind := v.analyzer.kindOf(&v.columns[i], own[i]); kind != wire.MeansCard && kind != wire.MeansDiscount && f.replaces(&v.columns[i], own[i]) {
				own[i] = ""
			}
		}
	}
	v.codeText = own[v.code]
	return own
}

// lookup returns the corrections for a code or line that have not been superseded.
func (s *fixes) lookup(code string, line int) (now []*fix) {
	if s.byRow == nil {
		return nil
	}
	all := slices.Concat(s.byRow[strings.ToLower(strings.TrimSpace(FromSheet(code)))+":"], s.byRow[wire.FixOfLine(line)])
	slices.SortFunc(all, func(a, b *fix) int { return a.index - b.index })
	for _, f := range all {
		f.matched = true
		now = slices.DeleteFunc(now, func(before *fix) bool {
			return f.action == wire.FixUndo || before.action == wire.FixSkip || before.topic() == f.topic()
		})
		if f.action != wire.FixUndo {
			now = append(now, f)
		}
	}
	for _, f := range now {
		f.active = true
	}
	return now
}

// Corrects reports whether a correction skips the row or sets one of the space-separated columns.
func (v *VoucherCSV) Corrects(code string, line int, columns string) bool {
	return slices.ContainsFunc(v.fixes.lookup(code, line), func(f *fix) bool {
		return f.action == wire.FixSkip || f.cell != "" && slices.Contains(strings.Fields(columns), f.column.name)
	})
}

// topic returns a key shared by corrections that supersede each other.
func (f *fix) topic() string {
	switch {
	case f.action == wire.FixOn, f.action == wire.FixOff:
		return wire.FixOn
	case f.setsDiscount(), f.column.name == "value":
		return "value"
	case f.at >= 0:
		return strconv.Itoa(f.at)
	}
	return f.action + f.column.name
}

func (f *fix) setsDiscount() bool {
	return f.action == wire.FixShipping || f.cell != "" && vocabulary.Has(" free_item one_free_of one_free_in_every ", f.column.name) || f.column.name == "discount" && strings.HasPrefix(f.cell, "{")
}

// replaces reports whether f overrides the cell. Values such as 10 % and 5 EUR also override the
// discount type.
func (f *fix) replaces(c *csvColumn, cell string) bool {
	if f.setsDiscount() {
		return vocabulary.Has(" value discount discount_type voucher_type type unit ", c.name)
	}
	if f.action != "" || f.at >= 0 {
		return false
	}
	if f.column.name == "value" && vocabulary.Has(" discount_type type unit ", c.name) && kindOfCode(cell) == "" {
		number, _ := withoutMinus(f.cell)
		figure, problem := parseNumeral(number)
		return problem == "" && (figure.percent || figure.currency != "")
	}
	if vocabulary.Has(" holder segments ", f.column.name) && (strings.HasPrefix(c.name, "holder_") && c.name != "holder_only" || c.name == wire.MeansAddressed) {
		return true
	}
	// otherwise a code corrected to one product would still cover its collection
	const targets = " applicable_to collections "
	return c.name == f.column.name || vocabulary.Has(targets, c.name) && vocabulary.Has(targets, f.column.name)
}

func (v *VoucherCSV) applyFixes(row *csvRow) (failed string) {
	for _, f := range v.fixes.current {
		switch {
		case f.action == wire.FixOn:
			row.disabled, row.notYet, row.out.Active = false, false, wire.Opt[bool]{}
		case f.action == wire.FixOff:
			row.disabled = true
		case f.action == wire.FixShipping:
			row.kind = wire.MeansShipping
		case f.action != "", f.at >= 0, f.cell == "":
		default:
			if row.column = &f.column; f.column.name == "value" && row.kind == wire.MeansShipping {
				row.kind = ""
			}
			if bad := f.column.set(row, f.cell); bad != nil {
				failed = cmp.Or(failed, wire.PrefixField(f.column.header, bad).Error())
			}
			row.forEach = row.forEach || f.column.name == "redemption_per_customer" || row.once.Value && f.column.name == "once_per_customer"
		}
	}
	return failed
}

// userSkipReason returns why the user skipped the row, or "".
func (v *VoucherCSV) userSkipReason() string {
	switch {
	case v.Struck():
		return "is skipped by your correction"
	case v.analyzer != nil && slices.Contains(v.analyzer.Outdated, v.rows.Line()):
		return "has the same code as another row and is skipped, based on your answer"
	}
	return ""
}

// Struck reports whether a correction skips the last row read.
func (v *VoucherCSV) Struck() bool {
	return slices.ContainsFunc(v.fixes.current, func(f *fix) bool { return f.action == wire.FixSkip })
}

// Declined reports whether the last rejected row was skipped by an answer.
func (v *VoucherCSV) Declined() bool {
	missing := v.result.gap == gapOfMoney || v.result.gap == gapOfKind
	return v.result.skipped || missing && v.analyzer != nil && v.analyzer.NoBalance == wire.MeansSkip
}

// Corrected reports whether the last row read has corrections.
func (v *VoucherCSV) Corrected() bool { return len(v.fixes.current) > 0 }

// fixErrors returns messages for invalid or unmatched corrections. Call it after the last row.
func (v *VoucherCSV) fixErrors() (problems []string) {
	problems = slices.Clone(v.fixes.invalid)
	for _, f := range v.fixes.all {
		if !f.matched {
			problems = append(problems, fmt.Sprintf("the correction %q matches no row: start it with the code as written in the file, or with line and the line number", spelling.Truncate(f.text)))
		}
	}
	return problems
}

func (a *analyzer) parseFixDate(cell string, end bool) (t wire.Time, problem string) {
	w, none, problem := datetext.Parse(cell)
	order := datetext.OrderOf(a.Dates)
	for _, f := range a.Forms {
		if f.Sign[0] == w.Separator {
			order |= datetext.OrderOf(f.Order)
		}
	}
	switch {
	case none || problem != "":
		return 0, problem
	case w.Ambiguous() && !w.MaybeYearFirst && order&(order-1) == 0 && order&w.Orders != 0:
		return wire.Time(w.At(order, a.zone, end)), ""
	case w.Ambiguous() || w.MaybeYearFirst:
		return 0, msgAmbiguousDate
	}
	return wire.Time(w.At(0, a.zone, end)), ""
}
