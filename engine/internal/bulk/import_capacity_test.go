package bulk

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without it an import is let in that has no room, and stops half-way, or one is refused that has: what a file is
// said to take is a little more than what the memory grows by, whatever its rows hold.
//
//test:norace
func TestImportMemoryEstimate(t *testing.T) {
	const rows = 3000
	w := newWorld(t, 1)
	w.TenPercent("Spring", "", "")
	w.Campaign(`{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	w.Create("THERE-0000", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	f := func(name, campaign, header string, row func(int) string) {
		t.Helper()
		var file strings.Builder
		file.WriteString(header + "\n")
		for i := range rows {
			file.WriteString(row(i) + "\n")
		}
		input, limit := w.saidToTake(campaign, file.String())
		before := w.memory()
		w.importJob(w.Call, &ImportRequest{Campaign: campaign, Format: jobs.FormatCSV}, file.String())
		took := w.memory() - before
		if input < took || input > took+took/12+4096 {
			t.Errorf("%s: said to take %d bytes, took %d", name, input, took)
		}
		if limit < took {
			t.Errorf("%s: takes %d bytes at most, and took %d", name, limit, took)
		}
	}
	f("bare codes", "Spring", "Code", func(i int) string { return fmt.Sprintf("BARE-%06d", i) })
	f("codes that are there", "Spring", "Code", func(i int) string { return fmt.Sprintf("BARE-%06d", i) })
	f("long metadata", "Spring", "Code,Story", func(i int) string { return fmt.Sprintf("LONG-%06d,%s", i, strings.Repeat("story ", 100+i%50)) })
	f("customers who are new", "Spring", "Code,Holder Email", func(i int) string { return fmt.Sprintf("HELD-%06d,guest%d@shop.example", i, i) })
	f("customers who are there", "Spring", "Code,Holder Email", func(i int) string { return fmt.Sprintf("AGAIN-%06d,guest%d@shop.example", i, i) })
	f("one new customer", "Spring", "Code,Holder Source Id", func(i int) string { return fmt.Sprintf("ONE-%06d,the-only-one", i) })
	f("discounts of their own", "", "Code,Discount Type,Value", func(i int) string { return fmt.Sprintf("OWN-%06d,AMOUNT,%d.50", i, i%90+1) })
	f("cards of a campaign", "Cards", "Code", func(i int) string { return fmt.Sprintf("CARD-%06d", i) })
	f("cards with holders", "Cards", "Code,Gift Balance,Holder Email,Expiration Date", func(i int) string {
		return fmt.Sprintf("GIFT-%06d,%d.50,friend%d@shop.example,2031-01-31", i, i%90+1, i)
	})
	f("codes of new campaigns", "", "Code,Campaign,Discount Type,Value", func(i int) string { return fmt.Sprintf("NEW-%06d,New %d,PERCENT,%d", i, i%5, i%5+10) })
	f("codes that were used", "Spring", "Code,Redemption Quantity,Redeemed Quantity,Redemption Per Customer,Redeemed By", func(i int) string {
		return fmt.Sprintf(`USED-%06d,9,2,1,"[{""source_id"":""user%d""},{""source_id"":""other%d""}]"`, i, i, i)
	})
}

// memory is what all shards count.
func (w *world) memory() (bytes int64) {
	for _, g := range w.Core.Shards {
		bytes += g.State.Memory().Logical
	}
	return bytes
}

// saidToTake is what an import is let in by, and the bound that most files are let in by.
func (w *world) saidToTake(campaign, file string) (need, limit int64) {
	w.Helper()
	c := w.Call
	i := &fileImport{req: &ImportRequest{Campaign: campaign, Format: jobs.FormatCSV}, put: &catalog.PutJob{}}
	w.OK(w.Domain.MayEdit(w.Context(), &c))
	var err error
	if campaign != "" {
		i.found, err = w.Vouchers.CampaignForJob(w.Context(), &c, campaign, wire.AsyncCampaignImport)
		w.OK(err)
	}
	i.put.Spool, _, _, err = w.Jobs.Runner.Spool(w.Context(), strings.NewReader(file), coupon.UploadBytesMax)
	w.OK(err)
	defer w.Jobs.Runner.Discard(i.put.Spool)
	i.Studied, err = w.Jobs.Runner.Study(w.Context(), i.put.Spool, w.analysisRequest(w.Context(), &c, i.req, i.found))
	w.OK(err)
	if len(i.Report.Refused) > 0 {
		w.Fatal(i.Report.Refused)
	}
	counted := w.newMemoryEstimate(&c, i)
	w.OK(w.Jobs.Runner.EachCode(w.Context(), i.put.Spool, &i.Params, counted.add))
	return w.withChunks(counted.need, counted.codes, len(i.Campaigns)), maxMemoryBytes(i.Studied)
}
