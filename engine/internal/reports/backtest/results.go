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
)

// resultsWriter writes a CSV row per replayed order. Rows omit the customer, so the file outlives no
// erasure. The stored file is unescaped, as in every release; downloads escape it.
type resultsWriter struct {
	w        *bufio.Writer
	currency string
}

func newResultsWriter(w *bufio.Writer, currency string) *resultsWriter {
	return &resultsWriter{w, currency}
}

func (r *resultsWriter) writeHeader() error {
	_, err := r.w.WriteString("order_id,created_at,currency,amount,discount_amount,net_cost,result\n")
	return err
}

func (r *resultsWriter) write(o *order, result *outcome, net int64) error {
	id := o.SourceID
	if strings.ContainsAny(id, "\",\r\n") {
		id = `"` + strings.ReplaceAll(id, `"`, `""`) + `"`
	}
	row := append(r.w.AvailableBuffer(), id...)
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
	_, err := r.w.Write(append(row, '\n'))
	return err
}

// exportResults copies a stored results file with its formulas escaped. If withhold is set, each row
// keeps its order but loses the outcome, which is in the last columns.
func exportResults(w io.Writer, stored io.Reader, withhold bool) error {
	withheld := []string{"", "", "withheld"} // discount_amount, net_cost and result

	in, out := csv.NewReader(stored), csvout.NewWriter(w)
	in.ReuseRecord = true

	for isHeader := true; ; isHeader = false {
		row, err := in.Read()
		if errors.Is(err, io.EOF) {
			out.Flush()
			return out.Error()
		}
		if err != nil {
			return err
		}

		if withhold && !isHeader {
			copy(row[len(row)-len(withheld):], withheld)
		}
		if err := out.Write(row); err != nil {
			return err
		}
	}
}
