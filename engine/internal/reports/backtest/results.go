package backtest

import (
	"bufio"
	"encoding/csv"
	"errors"
	"io"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/csvout"
	"github.com/scrip-engine/scrip/internal/money"
)

// The columns of the results. A stored file has the last one only if the backtest had competitors and
// feature.BacktestCompetitors.
const (
	columnOrder = iota
	columnTime
	columnCurrency
	columnAmount
	columnDiscount
	columnNetCost
	columnResult
	columnCompetitors
)

var resultsHeader = []string{"order_id", "created_at", "currency", "amount", "discount_amount", "net_cost", "result", "competitors"}

// resultsWriter writes a CSV row per replayed order. Rows omit the customer, so the file outlives no
// erasure. The stored file is unescaped, as in every release; downloads escape it.
type resultsWriter struct {
	w                *bufio.Writer
	currency         string
	namesCompetitors bool
}

func (r *resultsWriter) writeHeader() error {
	header := resultsHeader
	if !r.namesCompetitors {
		header = header[:columnCompetitors]
	}

	_, err := r.w.WriteString(strings.Join(header, ",") + "\n")

	return err
}

func (r *resultsWriter) write(o *order, result *outcome, net int64, competitors []string) error {
	row := appendCell(r.w.AvailableBuffer(), o.SourceID)
	row = coupon.AppendInstant(append(row, ','), o.At)
	row = append(append(row, ','), r.currency...)

	for _, amount := range [...]int64{o.Amount.Value, result.Discount, net} {
		row = strconv.AppendInt(append(row, ','), amount, 10)
	}

	switch {
	case result.Applied:
		row = append(row, ",applied"...)
	case result.offered:
		row = append(append(row, ','), result.key()...)
	default:
		row = append(row, ",not_entered"...)
	}

	if r.namesCompetitors {
		row = appendCell(append(row, ','), strings.Join(competitors, "|"))
	}

	_, err := r.w.Write(append(row, '\n'))

	return err
}

func appendCell(row []byte, text string) []byte {
	if strings.ContainsAny(text, "\",\r\n") {
		text = `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}

	return append(row, text...)
}

// resultsExport selects how a stored results file is downloaded.
type resultsExport struct {
	// withhold keeps each row's order, but not its outcome.
	withhold bool
	// inMajorUnits writes 12.50 instead of 1250.
	inMajorUnits bool
}

// copy writes a stored results file with its formulas escaped.
func (e resultsExport) copy(w io.Writer, stored io.Reader) error {
	in, out := csv.NewReader(stored), csvout.NewWriter(w)
	in.ReuseRecord = true

	if _, err := in.Read(); err != nil {
		return err
	}

	if err := out.Write(resultsHeader); err != nil {
		return err
	}

	row := make([]string, len(resultsHeader))

	for {
		cells, err := in.Read()
		if errors.Is(err, io.EOF) {
			out.Flush()
			return out.Error()
		}
		if err != nil {
			return err
		}

		copy(row, cells)

		if err := e.convert(row); err != nil {
			return err
		}

		if err := out.Write(row); err != nil {
			return err
		}
	}
}

func (e resultsExport) convert(row []string) error {
	if e.inMajorUnits {
		currency, err := money.ParseCurrency(row[columnCurrency])
		if err != nil {
			return err
		}

		for column := columnAmount; column <= columnNetCost; column++ {
			minor, err := strconv.ParseInt(row[column], 10, 64)
			if err != nil {
				return err
			}

			row[column] = currency.Decimal(minor)
		}
	}

	if e.withhold {
		row[columnDiscount], row[columnNetCost], row[columnResult], row[columnCompetitors] = "", "", "withheld", ""
	}

	return nil
}
