package bulk

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this the number of a card is not found as its owner types it, or a card that is there gets its money twice.
func TestCardsAreFoundAsTheirOwnersTypeThem(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("7012 3456 7890 1234", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`) // as an earlier version took it from a file
	got := w.imported("", jobs.FormatCSV, "Card number,Balance\n6012 3456 7890 1234,12.50\nA\u20111,7.50\n7012 3456 7890 1234,50.00\n")
	if !strings.HasPrefix(got, "2 created\n") || !strings.Contains(got, "3,7012345678901234,"+string(wire.KeyDuplicateFound)) {
		t.Error(got)
	}
	for code, want := range map[string]int64{"6012345678901234": 1250, "6012 3456 7890 1234": 1250, "a-1": 750, "A\u20111": 750, "7012 3456 7890 1234": 5000} {
		if v := w.Voucher(code); v.Gift == nil || v.Gift.Balance.Value != want {
			t.Errorf("%s: %+v", code, v.Gift)
		}
	}
	w.Redeem("6012 3456 7890 1234", `,"order":{"amount":250}`)
	if _, err := w.update("6012 3456 7890 1234", `{"category":"cards"}`); err != nil {
		t.Errorf("a change does not find the card: %v", err)
	}
}

// Without this nobody gets told that codes which have ended, or were used up, work again after an export for which nobody
// chose columns; or who writes these four by hand gets no codes.
func TestDefaultExportColumnsOmitTerms(t *testing.T) {
	w := newWorld(t, 1)
	const file = "code,voucher_type,value,discount_type\nA-1,DISCOUNT_VOUCHER,10,PERCENT\n"
	job, _, err := w.ImportFile(t.Context(), w.Call, &ImportRequest{Format: jobs.FormatCSV}, strings.NewReader(file))
	if w.OK(err); job.Notes == nil || !strings.Contains(strings.Join(*job.Notes, "; "), "all codes are imported as new") {
		t.Errorf("%+v", job)
	}
	w.awaitJobs()
	w.Redeem("A-1", order100)
}

// Without this an import of every night stops at a column that was metadata.
func TestFiguresOfHarmlessNamesAreMetadata(t *testing.T) {
	w := newWorld(t, 1)
	const header, row = "code,voucher_type,value,discount_type,redemption_quantity,", ",DISCOUNT_VOUCHER,10,PERCENT,1,2027\n"
	for i, name := range []string{"Season", "Wave", "Size", "Priority", "Shelf No", "Week", "Year", "Edition", "Druckauflage", "Saison"} {
		code := fmt.Sprint("M-", i)
		if got := w.imported("", jobs.FormatCSV, header+name+"\n"+code+row); !strings.HasPrefix(got, "1 created") {
			t.Errorf("%s: %s", name, got)
		} else if v := w.Voucher(code); string(v.Metadata) != `{"`+name+`":"2027"}` {
			t.Errorf("%s: %s", name, v.Metadata)
		}
	}
	for _, name := range []string{"Max", "Budget", "To", "Anzahl", "Höchstbetrag", "Plafond", "Σύνολο"} {
		if got := w.imported("", jobs.FormatCSV, header+name+"\nN-1"+row); strings.HasPrefix(got, "1 created") {
			t.Errorf("%s: %s", name, got)
		}
	}
}
