package bulk

import (
	"cmp"
	"errors"
	"io"

	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// listOfOrders is the wire.ImportAnswer.List of order history files.
const listOfOrders = "orders"

// openOrders opens a file of orders with its mapping and answers, and adds the mapping table and the
// questions to the report, even if the file is rejected. learned is for the project to save.
func openOrders(open func() (*spreadsheet.Table, error), o orders.Options, hints wire.ImportHints, memory map[string]wire.ImportAnswer, report *wire.ImportReport) (file *orders.File, learned map[string]wire.ImportAnswer, err error) {
	rows, err := open()
	if err != nil {
		return nil, nil, err
	}
	session := mapping.NewTalk(listOfOrders, rows.Header(), hints.Answers, memory)
	session.Map(hints.Map)
	o.Generic = session.Setting("format") != ""
	if o.Detection, err = orders.Detect(open, o); err != nil {
		return nil, nil, err
	}

	fields, format, total := o.Detection.Fields, o.Detection.Format, session.Setting("total")
	if o.Detection.ItemSales {
		total = cmp.Or(total, "lines")
	}
	o.SumLines = total == "lines"

	opts := wire.ImportReading{ImportHints: wire.ImportHints{Dates: hints.Dates}}
	session.Bind(fields, nil, &opts)
	rows.Rewrite(session.Observe)
	list := mapping.OfOrders(rows.Header(), session.Fields())
	if err := addRows(rows, &list.Survey); err != nil {
		return nil, nil, err
	}
	if format == "" {
		list.Ask(session)
	}
	session.Read(&opts)
	rewritten := func() (*spreadsheet.Table, error) {
		t, err := open()
		if err == nil {
			t.Rewrite(mapping.Rewriter(t.Header(), opts.Map))
		}
		return t, err
	}
	for reparse := true; reparse; reparse = err != nil && session.Doubts(file.Ambiguities(), &opts) {
		o.Dates, o.Amounts, o.Meanings = opts.Dates, opts.Amounts, opts.Meanings
		file, err = orders.Open(rewritten, o)
	}
	d := mapping.Detection{Settings: file.Settings(), Value: func(_, cell string) string { return file.StatusOf(cell) }}
	if format != "" {
		d.Settings["format"] = format
	}
	if total == "" {
		d.Unconfirmed = map[string]string{"@total": "lines"}
	}
	jobs.TellQuestions(session, report)
	session.Report(report, d)
	return file, session.Learned(), err
}

// addRows skips malformed rows.
func addRows(rows *spreadsheet.Table, to *mapping.Survey) error {
	for {
		cells, err := rows.Read()
		var bad *spreadsheet.RowError
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case err == nil:
			to.Add(cells, rows.Line())
		case !errors.As(err, &bad):
			return err
		}
	}
}
