package backtest

import (
	"bufio"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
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
