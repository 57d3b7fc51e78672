package bulk

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
)

func TestLabelsInScripsFormatBecomeMetadata(t *testing.T) {
	w := newWorld(t, 1)
	file := func(id int, cells [3]string) string {
		return fmt.Sprintf("code,voucher_type,value,discount_type,redemption_quantity,%s\n"+
			"A-%d,DISCOUNT_VOUCHER,5,PERCENT,1,%s\nB-%d,DISCOUNT_VOUCHER,5,PERCENT,1,%s\n", cells[0], id, cells[1], id, cells[2])
	}

	for i, cells := range [][3]string{
		{"Channel", "web", "shop"},
		{"Channel", "web", ""},
		{"Region", "north", "north"},
		{"Region", "DE", "NO"},
		{"Notes", "for the fair", ""},
		{"Channel,Region,Country,Department,Location", "web,north,DE,toys,Ulm", "shop,south,FR,food,Lyon"},
	} {
		job := w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV}, file(i, cells))
		w.hasAll(job, `"metadata_columns"`, `"questions"`, `!"stops":true`)
		w.hasAll(w.Voucher(fmt.Sprint("A-", i)), `"metadata":{"`+cells[0][:5])
	}

	for _, cells := range [][3]string{{"Sold", "yes", "no"}, {"Done", "x", ""}, {"Cap", "5.50", "7.50"}, {"Quota", "3", "4"}, {"Cutoff", "2099-01-31", ""}} {
		w.hasAll(w.dry("", file(99, cells), "").Refused, "--map", cells[0])
	}

	w.hasAll(w.dry("", "Coupon,Discount,Max uses,Channel\nC-1,5%,1,web\nC-2,5%,1,shop\n", "").Refused, "--map", "Channel")
}
