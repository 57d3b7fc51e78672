package mapping

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/productkeys"
	"github.com/scrip-engine/scrip/wire"
)

// Plan is a promotion plan with its mapping applied. Unlike other files, it is held in memory.
type Plan struct {
	Rows       []planfile.Row
	Unreadable []wire.PlanProblem
	DateOrder  string

	// IsPriceList reports whether the file has no IDs. Its rows without a value are in Blank instead of Rows.
	IsPriceList bool
	Blank       []planfile.Row

	// HasItemNumbers reports whether the products are under a header such as SKU, which is not mapped.
	HasItemNumbers bool

	// Learned holds the mapping to save once the plan is applied.
	Learned map[string]wire.ImportAnswer
}

// PlanOptions determine how a plan is read.
type PlanOptions struct {
	Map      []string
	Saved    map[string]wire.ImportAnswer
	Currency money.Currency
}

type planReader struct {
	Plan
	talk     *Talk
	layout   planLayout
	currency money.Currency

	unused       unusedCells
	roundedLines []int // one for each cell
	hasZeroPrice bool
}

// ReadPlan reads a text file or workbook, and describes it in r. The plan is valid only if r.Refused is
// empty. Its rows may have typed columns, and those of a price list have no ID.
func ReadPlan(file []byte, o PlanOptions, r *wire.ImportReport) *Plan {
	table, t, err := openPlan(file, o)
	if err != nil {
		r.Refused = append(r.Refused, err.Error())
		return new(Plan)
	}

	if key := slices.Index(t.statedFields(), planfile.ID); key >= 0 {
		table.Key(key)
	}

	p := &planReader{talk: t, currency: o.Currency, unused: make(unusedCells, len(t.names))}

	rows, err := p.readRows(table)
	if err != nil {
		r.Refused = append(r.Refused, err.Error())
	}

	var reading wire.ImportReading

	p.layout = newPlanLayout(t, rows)
	t.Bind(p.layout.detected(t.names), nil, &reading)

	if c := p.layout.with(planfile.Products); c != nil {
		p.HasItemNumbers = !c.isMapped && productkeys.IsItemNumberKey(c.header)
	}

	for _, row := range rows {
		p.addRow(row)
	}

	p.IsPriceList = p.layout.isPriceList()
	p.skipTotal(r)
	p.fillConstants()
	p.clearNonValues(r)
	p.separateBlank(r)
	r.Rows, r.Notes = int64(len(p.Rows)+len(p.Unreadable)), append(r.Notes, table.Notes()...)
	noteLines(r, "numbers rounded to the precision of their field: %d, the first in line %d", p.roundedLines)

	p.settleDates(&reading, r)
	p.describe(r)

	r.Mapping = append(sheetRows(table, o.Map), r.Mapping...)

	t.learnInStore()
	p.Learned = t.Learned()

	return &p.Plan
}

// settleDates determines the order of day and month from both date columns, unless it is mapped.
func (p *planReader) settleDates(reading *wire.ImportReading, r *wire.ImportReport) {
	var dates []string

	for _, row := range slices.Concat(p.Rows, p.Blank) {
		dates = append(dates, row.Cells[planfile.Start], row.Cells[planfile.End])
	}

	detected, doubt := codefile.OrderOfDays(planfile.End, slices.DeleteFunc(dates, func(cell string) bool { return cell == "" }))
	p.DateOrder = cmp.Or(reading.Dates, detected)

	if p.DateOrder == "" && doubt != nil {
		p.talk.Doubts([]codefile.Doubt{*doubt}, reading)
		r.Refused = append(r.Refused, "The order of day and month is unclear: select it in the mapping")
	}
}

// checkColumns returns the open rows of the mapping table, with their suggestions. An unknown column stops
// the import, since it may restrict a discount.
func (p *planReader) checkColumns(r *wire.ImportReport) (open map[string]string) {
	t, open := p.talk, map[string]string{}

	for i, c := range t.profile.columns {
		field := t.fields[i]
		first := slices.Index(t.fields, field)

		switch {
		case p.layout[i].question != "":
			open[c.header] = p.layout[i].suggestion
			r.Refused = append(r.Refused, p.layout[i].question)
		case field == "" && c.header != "" && c.filled.rows > 0:
			open[c.header] = ""
			r.Refused = append(r.Refused, "The column "+planfile.Quote(c.header)+" is unknown: map it to a field, or to ignore")
		case field == "" || field == ignore:
		case first != i:
			r.Refused = append(r.Refused, "Duplicate column: "+planfile.Quote(t.names[first])+" and "+planfile.Quote(c.header))
		case field == planfile.Type:
			p.openUnknownTypes(c, open)
		}
	}

	return open
}

const noValues = "The file has no sale price or discount. To withdraw a price, end its promotion"

// checkPriceList rejects a file that has neither IDs nor the columns to create promotions without them.
func (p *planReader) checkPriceList(r *wire.ImportReport) {
	l := p.layout

	// Columns are recognized by their cells, so without a readable row only the cause is known.
	hasOtherCause := len(p.Rows) == 0 && len(r.Refused)+len(p.Unreadable) > 0

	switch {
	case !l.isPriceList(), hasOtherCause:
	case l.omitsProducts():
		r.Refused = append(r.Refused, "The file has no column for IDs or products: map one, or apply every row to all products in the mapping")
	case l.with(planfile.Products) == nil && l.with(planfile.Collections) == nil:
		r.Refused = append(r.Refused, "The file has no column id, which identifies each promotion")
	case len(r.Refused) == 0 && !slices.ContainsFunc(l, (*planColumn).holdsValue):
		r.Refused = append(r.Refused, noValues)
	}
}

// describe adds the mapping table.
func (p *planReader) describe(r *wire.ImportReport) {
	t, open := p.talk, p.checkColumns(r)
	p.checkPriceList(r)

	r.Notes = append(r.Notes, p.unused.notes(t, open)...)

	if p.layout.omitsInStore() {
		r.Notes = append(r.Notes, "new prices apply only online, and not at the point of sale")
	}

	d := Detection{Settings: map[string]string{}, Unconfirmed: open, Value: func(_, cell string) string { return planfile.GuessType(cell) }}
	if p.DateOrder != "" {
		d.Settings[wire.QuestionDates] = p.DateOrder
	}

	if p.hasZeroPrice {
		d.Settings[zeroPrice] = zeroIsRegular
	}

	if p.hasZeroPrice && t.Setting(zeroPrice) == "" {
		open[target{setting: zeroPrice}.String()] = zeroIsRegular
	}

	// Open rows have been reported above, or will be with their lines.
	var table wire.ImportReport
	t.Report(&table, d)

	r.Mapping, r.MappingErrors = append(table.Mapping, p.constantRows()...), table.MappingErrors
	r.Notes, r.Refused = append(r.Notes, table.Notes...), slices.Insert(r.Refused, 0, table.MappingErrors...)
}

func (p *planReader) openUnknownTypes(c *column, open map[string]string) {
	for _, v := range c.values {
		if key := valueTarget(c.header, v.text); planfile.GuessType(v.text) == "" && p.talk.entry(key).means == "" {
			open[key.String()] = ""
		}
	}
}
