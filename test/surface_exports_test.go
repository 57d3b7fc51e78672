//go:build e2e

package test

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellExports writes a file and loads it: with the key, by its link alone, and the second half
// of it.
func tellExports(s *surface) {
	s.voucher("X-1", func(v *wire.VoucherCreate) {
		*v = wire.VoucherCreate{Type: wire.VoucherGift, Gift: &wire.Gift{Amount: wire.Some[int64](700)}, Category: "exported"}
	})
	load := func(x *wire.Export, err error) (string, *wire.Export) {
		s.Helper()
		s.ok(err)
		x, err = s.c.WaitExport(s.ctx, x.ID)
		s.ok(err)
		var file strings.Builder
		s.ok(s.c.Download(s.ctx, x, &file))
		return file.String(), x
	}
	file, x := load(s.c.CreateExport(s.ctx, &wire.ExportCreate{ExportedObject: "voucher", Parameters: wire.ExportParameters{
		Fields: []string{"code", "gift_balance"}, Filters: wire.Raw(`{"category":{"conditions":{"$is":["exported"]}}}`)}}))
	if file != "code,gift_balance\nX-1,700\n" || x.Rows != 1 {
		s.Errorf("%q %+v", file, x)
	}
	for bytes, want := range map[string]string{"": file, "bytes=18-": file[18:], "bytes=0-3": "code", "bytes=-4": "700\n"} {
		r, err := http.NewRequestWithContext(s.ctx, http.MethodGet, x.Result.URL, nil)
		s.ok(err)
		if bytes != "" {
			r.Header.Set("Range", bytes)
		}
		answer, err := s.raw.Do(r)
		s.ok(err)
		got, err := io.ReadAll(answer.Body)
		s.ok(err)
		s.ok(answer.Body.Close())
		if string(got) != want || (answer.StatusCode == http.StatusPartialContent) != (bytes != "") {
			s.Errorf("%s: %d %q; want %q", bytes, answer.StatusCode, got, want)
		}
	}
	var all strings.Builder
	s.ok(s.c.ExportCSV(s.ctx, "", &all))
	if !strings.Contains(all.String(), "\nX-1,") {
		s.Errorf("a code is missing in\n%s", all.String())
	}
	ledger, _ := load(s.c.ExportTransactions(s.ctx, "X-1", &wire.ExportCreate{Parameters: wire.ExportParameters{Fields: []string{"amount"}}}))
	if ledger != "amount\n700\n" {
		s.Errorf("the ledger of a card: %q", ledger)
	}
	_, err := s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "without cards", Voucher: &wire.CampaignVoucher{
		Type: wire.VoucherGift, Gift: &wire.Gift{Amount: wire.Some[int64](100)}}})
	s.ok(err)
	none, _ := load(s.c.ExportCampaignTransactions(s.ctx, "without cards", &wire.ExportCreate{Parameters: wire.ExportParameters{Fields: []string{"amount"}}}))
	if none != "amount\n" {
		s.Errorf("a campaign without cards: %q", none)
	}
	_, err = s.c.PutOrder(s.ctx, &wire.OrderPut{Order: wire.Order{SourceID: "X-order", Amount: wire.Some[int64](4200)}})
	s.ok(err)
	status, answer := s.send(http.MethodPost, "/v1/orders/export", "application/json", `{"parameters":{"fields":["source_id","amount"],"filters":{"source_id":{"conditions":{"$is":["X-order"]}}}}}`)
	var orders wire.Export
	if err := json.Unmarshal([]byte(answer), &orders); status != 200 || err != nil {
		s.Fatalf("%d %s", status, answer)
	}
	if file, _ := load(&orders, nil); file != "source_id,amount\nX-order,4200\n" {
		s.Errorf("orders: %q", file)
	}
	list, err := s.c.Exports(s.ctx, client.Page{Limit: 100})
	if err != nil || len(list.Data) != 4 {
		s.Errorf("%+v %v", list, err)
	}
	s.ok(s.c.DeleteExport(s.ctx, x.ID))
	_, err = s.c.Export(s.ctx, x.ID)
	s.refused(err, wire.KeyNotFound)
}
