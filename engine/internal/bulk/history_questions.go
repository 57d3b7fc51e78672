package bulk

import (
	"errors"
	"io"

	"github.com/scrip-engine/scrip/internal/pastorders"
	"github.com/scrip-engine/scrip/internal/questions"
	"github.com/scrip-engine/scrip/internal/table"
	"github.com/scrip-engine/scrip/wire"
)

// listOfOrders is wire.ImportAnswer.List of what is answered about past orders.
const listOfOrders = "orders"

// openAsking opens a file of orders by what is asked and answered about it. The talk is there also with an error, unless the file
// is no table.
func openAsking(open func() (*table.Table, error), o pastorders.Options, answers string, memory map[string]wire.ImportAnswer) (*pastorders.File, *questions.Talk, error) {
	rows, err := open()
	if err != nil {
		return nil, nil, err
	}
	talk := questions.NewTalk(listOfOrders, rows.Header(), answers, memory)
	if fields := pastorders.FieldsOfList(rows.Header()); fields != nil {
		list := questions.OfOrders(rows.Header(), fields)
		if err := addRows(rows, &list.Survey); err != nil {
			return nil, talk, err
		}
		list.Ask(talk)
	}
	how := wire.ImportReading{ImportHints: wire.ImportHints{Dates: o.Dates}}
	talk.Read(&how)
	for {
		o.Dates, o.Amounts, o.Meanings = how.Dates, how.Amounts, how.Meanings
		if file, err := pastorders.Open(open, o); err == nil || !talk.Doubts(file.Doubts(), &how) {
			return file, talk, err
		}
	}
}

// addRows gives a survey all rows that can be read.
func addRows(rows *table.Table, to *questions.Survey) error {
	for {
		cells, err := rows.Read()
		var bad *table.RowError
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
