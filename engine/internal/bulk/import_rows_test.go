package bulk

import (
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a list that somebody keeps by hand comes in right only after it was edited.
func TestEmptyCellsAndDuplicatesRaiseQuestions(t *testing.T) {
	w := newWorld(t, 1)
	type codes = map[string][]string
	f := func(file, answer string, want codes) {
		t.Helper()
		request := w.dry("", file, "").Questions
		if len(request) != 1 {
			t.Fatalf("%s\nasks %+v", file, request)
		}
		at := slices.IndexFunc(request[0].Answers, func(a wire.ImportChoice) bool { return a.Means == answer })
		w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Answers: request[0].ID + request[0].Answers[at].ID}}, file)
		for code, parts := range want {
			w.hasAll(w.Voucher(code), parts...)
		}
		if again := w.dry("", file, "").Questions; again != nil {
			t.Errorf("%s\nasks again: %+v", file, again)
		}
		w.forgetAnswers()
	}
	const cards = "Code,Value,Amount used,Balance,Status\n"
	f(cards+"FULL-1,$25.00,,,\nFULL-2,$25.00,$10.00,-,\nFULL-3,$25.00,,,used\nFULL-4,$9.00,,$9.00,\n", wire.MeansFull,
		codes{"FULL-1": {`"balance":2500`}, "FULL-2": {`"balance":1500`}, "FULL-3": {`"balance":0`}, "FULL-4": {`"balance":900`}})
	f(cards+"NIL-1,$25.00,,nil,\nNIL-2,$25.00,,,\n", wire.MeansFull, codes{"NIL-1": {`"balance":0`}, "NIL-2": {`"balance":2500`}})
	f(cards+"GONE-1,$25.00,$10.00,,\nGONE-2,$9.00,,$9.00,\n", wire.MeansSpent, codes{"GONE-1": {`"balance":0`}, "GONE-2": {`"balance":900`}})
	f("Voucher,Value\nPAPER-1,$25.00\n", wire.MeansCard, codes{"PAPER-1": {`"balance":2500`}})
	f("Code,Value,Max uses\nBARE-1,25,3\nBARE-2,$5.00,1\n", wire.MeansPercent, codes{"BARE-1": {`"percent_off":25`}, "BARE-2": {`"amount_off":500`}})
	f("Code;Gutscheinart;Betrag;Nutzungslimit\nPROZENT25;Prozentualer Rabatt;25;9\nFEST10;Fester Rabatt;10;9\n", wire.AmountsMajor, codes{"PROZENT25": {`"percent_off":25`}, "FEST10": {`"amount_off":1000`}})
	const uses = "Code,Discount,Max uses,Times used,Status\n"
	f(uses+"OPEN10,10%,,57,active\nOPEN20,20%,9,3,active\nOPEN30,5%,,,used\nOPEN40,5%,,4,used\n", wire.MeansUnlimited, codes{"OPEN10": {`"quantity":null`, `"redeemed_quantity":57`},
		"OPEN20": {`"quantity":9`}, "OPEN30": {`"quantity":1`, `"redeemed_quantity":1`}, "OPEN40": {`"quantity":4`, `"redeemed_quantity":4`}})
	f(uses+"EACH10,10%,,12,active\n", wire.MeansOnceEach, codes{"EACH10": {`"quantity":null`, `"per_customer":1`}})
	f("Code,Discount\nWELCOME,10%\nSTUDENTS,15%\n", wire.MeansOnce, codes{"WELCOME": {`"quantity":1`}})
	f("Card number,Balance\nTWICE-1,16.50\nTWICE-2,5.50\ntwice-1,12.00\nTWICE-1,9.00\n", wire.MeansLast, codes{"TWICE-1": {`"balance":900`}, "TWICE-2": {`"balance":550`}})
	f("Card number,Balance\nTWICE-3,16.50\nTWICE-3,9.00\n", wire.MeansFirst, codes{"TWICE-3": {`"balance":1650`}})

	for _, file := range [...]string{"code,discount_type,value\nPLAIN-1,PERCENT,10\n", "Card number,Balance\nSAME-1,5.50\nSAME-1,5.50\n"} {
		if request := w.dry("", file, "").Questions; request != nil {
			t.Errorf("%s\nasks %+v", file, request)
		}
	}
}

// Without this a remark like "min spend 20" has no way into its code, or a correction changes how other rows are read.
func TestSingleRowsAreCorrectedBesideTheFile(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Value,Balance,Max uses,Times used,Expires,Status,Remarks\n" +
		"FIVER,$5 off,,9,,Dec-99,,min spend 20\nAMICA,10%,,,12,,,one each\nCOFFEE,free coffee,,9,,,,\nCARD-1,$30.00,$30.00,,,,,refunded\n" +
		"CARD-2,$30.00,$30.00,,,2020-01-31,blocked,extended\nCARD-3,$30.00,$30.00,,,,,\n1.2E+11,$30.00,$30.00,,,,,\nCARD-4,$30.00,$30.00,,,,,\n"
	try := func(fixes ...string) *wire.ImportReport {
		_, r, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Format: jobs.FormatCSV, DryRun: true, ImportHints: wire.ImportHints{Fix: fixes}}, strings.NewReader(file))
		w.OK(err)
		return r
	}
	var lines []int
	for _, row := range try().Review {
		lines = append(lines, row.Line)
	}
	if !slices.Equal(lines, []int{2, 3, 4, 5, 6, 8}) {
		t.Errorf("rows to look at: %v", lines)
	}
	for fix, want := range map[string]string{"FIVER": "is invalid", "FIVER:maybe": "is invalid", "TENNER:off": "matches no row", "FIVER:colour=red": "has an unknown column"} {
		w.hasAll(try(fix).Refused, want)
	}
	w.hasAll(try("FIVER:Expires=01/02/2099").Review[0], "is an ambiguous date")
	w.hasAll(try("line 9:skip"), `"code":"CARD-4","rejected":"line 9: is skipped by your correction"`)

	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Map: []string{"Remarks=metadata"}, Fix: []string{"fiver:min spend=10", "FIVER:minimum_order_amount=60", "AMICA:redemption_per_customer=1",
		"COFFEE:Value=3.20 USD", "CARD-1:off", "line 6:on", "CARD-2:expiration_date=31/01/2099", "line 8:code=120000000017"}}}, file)
	w.hasAll(w.Voucher("FIVER"), `"expiration_date":"2100-01-01`)
	w.Declined("FIVER", order50, wire.KeyOrderRulesViolated)
	w.hasAll(w.Voucher("AMICA"), `"per_customer":1`, `"quantity":null`, `"redeemed_quantity":12`)
	w.hasAll(w.Voucher("COFFEE"), `"amount_off":320`)
	w.hasAll(w.Voucher("CARD-1"), `"active":false`)
	w.hasAll(w.Voucher("CARD-2"), `"active":true`, `"expiration_date":"2099-02-01`)
	w.hasAll(w.Voucher("CARD-3"), `"active":true`, `"balance":3000`) // which was like CARD-1 but for its remark
	w.hasAll(w.Voucher("120000000017"), `"balance":3000`)

	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Fix: []string{"CENTS-1:gift_balance=12.50"}}}, "code,gift_balance\nCENTS-1,1000\nCENTS-2,1000\n")
	w.hasAll(w.Voucher("CENTS-1"), `"balance":1250`)
	w.hasAll(w.Voucher("CENTS-2"), `"balance":1000`)
}
