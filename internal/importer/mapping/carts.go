package mapping

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// decimalSetting is the setting that only files of carts have.
var decimalSetting = setting{"decimal", orderFile, "point comma"}

// Carts is the mapping of an order file that is replayed rather than imported. It neither uses nor
// changes the project's saved mappings.
type Carts struct {
	talk    *Talk
	open    TableOpener
	options orders.Options
	format  string // title of the export format, if any
}

// TableOpener opens a file from its beginning, and passes its rows through rewrite.
type TableOpener func(rewrite func(cells []string) []string) (*spreadsheet.Table, error)

// OfCarts reads a file's header and applies mapping entries to it.
func OfCarts(open TableOpener, entries []string, o orders.Options) (*Carts, error) {
	table, err := open(Rewriter(nil, nil))
	if err != nil {
		return nil, err
	}

	t := NewTalk(orderFile, table.Header(), "", nil)
	t.columnOptions = slices.Insert(t.columnOptions, slices.Index(t.columnOptions, "discount_amount"), orders.CartFields()...)
	t.settings = append(t.settings, decimalSetting)
	t.Map(entries)

	o.Carts = true
	o.Generic = t.Setting("format") != ""
	o.SumLines = t.Setting("total") != "zero"
	o.Decimal = t.Setting(decimalSetting.name)

	o.Detection, err = orders.Detect(func() (*spreadsheet.Table, error) { return open(Rewriter(nil, nil)) }, o)
	if err != nil {
		return nil, err
	}

	var reading wire.ImportReading
	t.Bind(o.Detection.Fields, nil, &reading)
	o.Dates, o.Amounts, o.Meanings = cmp.Or(reading.Dates, o.Dates), reading.Amounts, reading.Meanings

	return &Carts{talk: t, open: open, options: o, format: o.Detection.Format}, nil
}

// Open returns the mapped file. It fails like orders.Open, and also if an entry is invalid.
func (c *Carts) Open() (*orders.File, error) {
	if len(c.talk.invalid) > 0 {
		return nil, &spreadsheet.FileError{Message: strings.Join(c.talk.invalid, "; ")}
	}

	return orders.Open(func() (*spreadsheet.Table, error) { return c.open(c.talk.rewrite) }, c.options)
}

// Describe adds the mapping table to a report, and returns the error of Open.
func (c *Carts) Describe(r *wire.ImportReport) error {
	t := c.talk
	if err := c.profile(); err != nil {
		return err
	}
	if c.format == "" {
		c.askForColumns()
	}

	file, err := c.Open()
	t.Doubts(file.Ambiguities(), new(wire.ImportReading))

	d := Detection{Settings: file.Settings(), Value: func(_, cell string) string { return file.StatusOf(cell) }}
	if c.format != "" {
		d.Settings["format"] = c.format
	}

	// An unknown status only skips its orders, so the table's own refusals do not apply.
	var table wire.ImportReport
	t.Report(&table, d)
	r.Rows, r.Mapping, r.MappingErrors = t.profile.rows, table.Mapping, table.MappingErrors

	return err
}

// profile records the values of all well-formed rows.
func (c *Carts) profile() error {
	table, err := c.open(c.talk.Observe)
	for err == nil {
		_, err = table.Read()
		if bad := (*spreadsheet.RowError)(nil); errors.As(err, &bad) {
			err = nil
		}
	}

	if errors.Is(err, io.EOF) {
		return nil
	}

	return err
}

// askForColumns opens the rows of the columns that could be a required field.
func (c *Carts) askForColumns() {
	t := c.talk
	has := func(fields ...string) bool {
		return slices.ContainsFunc(t.fields, func(field string) bool { return slices.Contains(fields, field) })
	}
	ask := func(field string, fits func(*value) bool) {
		candidates := slices.DeleteFunc(slices.Clone(t.profile.columns), func(c *column) bool {
			return t.fields[c.index] != "" || c.filled.rows == 0 || !c.mostly(fits)
		})
		if !has(field) && len(candidates) > 0 {
			t.raiseChoice(newColumnQuestion(field, candidates, false))
		}
	}

	ask("created_at", isDate)
	ask("source_id", isIdentifier)

	switch {
	case has("total_amount", "amount", "goods_amount", "items.amount"):
	case has("items.price"):
		ask("items.quantity", isNumber)
	case has("items.quantity", "items.source_id"):
		ask("items.amount", isNumber)
	default:
		ask("total_amount", isNumber)
	}
}
