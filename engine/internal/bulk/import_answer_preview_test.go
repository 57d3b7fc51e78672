package bulk

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) drySaying(file string, hints wire.ImportHints) *wire.ImportReport {
	w.Helper()
	_, r, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Format: jobs.FormatCSV, DryRun: true, ImportHints: hints}, strings.NewReader(file))
	w.OK(err)
	return r
}

// question returns the one of a kind, open or answered.
func (w *world) question(r *wire.ImportReport, kind string) wire.ImportQuestion {
	w.Helper()
	all := slices.Concat(r.Questions, r.Answered)
	at := slices.IndexFunc(all, func(q wire.ImportQuestion) bool { return q.Kind == kind })
	if at < 0 {
		w.Fatalf("no question %s: %s", kind, jsonOf(w, r))
	}
	return all[at]
}

// Without this somebody answers without knowing what the shop will owe, or reads a sum in a unit that nobody has chosen.
func TestAnswerShowsSpendableBalance(t *testing.T) {
	w := newWorld(t, 1)
	file := "Kartennummer;Betrag;verkauft;Rubbelfeld\n"
	for i := range 20 {
		file += fmt.Sprintf("20994410%04d;25;%s;%d\n", i, []string{"ja", "ja", "ja", "nein"}[i%4], 1000+i*7919%9000)
	}
	r := w.dry("", file, "")
	worth := w.question(r, wire.QuestionWorth)
	w.hasAll(worth, "!Rubbelfeld", `"spendable":["500.00 USD","5.00 USD"]`, `"spendable":["0.00 USD"]`)
	w.hasAll(r.Columns, `"example":"ja"`)
	w.hasAll(r, `!"example":"1000"`)
	w.question(r, wire.QuestionSecret)
	r = w.dry("", file, worth.ID+"a")
	w.hasAll(w.question(r, wire.QuestionState), `"spendable":["375.00 USD","3.75 USD"]`, `"spendable":["125.00 USD","1.25 USD"]`)
	unit := w.question(r, wire.QuestionAmounts)
	w.hasAll(unit.Answers[0], `"spendable":["500.00 USD"]`)
	w.hasAll(w.question(w.dry("", file, worth.ID+"a-"+unit.ID+"a"), wire.QuestionState), `"spendable":["375.00 USD"]`, `"money":"375.00 USD"`, `"money":"125.00 USD"`)
	w.hasAll(w.dry("", "Code,Discount,Sold\nA-1,5%,yes\nA-2,5%,no\n", ""), "!spendable")
}

// Without this codes never end, since their last day was one column among many in the common question.
func TestFutureDatesAlwaysPrompt(t *testing.T) {
	w := newWorld(t, 1)
	for _, second := range [...]string{"2099-02-28", "12 meses"} {
		r := w.dry("", "Code,Discount,Vendido,Pagado,Enviado,Marca,Vigente hasta\nA-1,5%,yes,no,yes,x,2099-01-31\nA-2,5%,no,yes,no,,"+second+"\n", "")
		w.hasAll(w.question(r, wire.QuestionDay), `"column":"Vigente hasta"`, "expiration_date")
	}
}

// Without this a card with a limit of uses pays its whole amount at each of them, or the answer about other rows makes a discount a card.
func TestAmountWithLimitPrompts(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Value,Max uses\nMANY-1,$25.00,10\nONCE-1,$5.00,1\nOPEN-1,$30.00,\n"
	w.hasAll(w.question(w.dry("", file, ""), wire.QuestionLimited), `"rows":1,`, "MANY-1", "!ONCE-1")
	f := func(limited, gives, many, open string) {
		t.Helper()
		r := w.dry("", file, w.answerAll(file, map[string]string{wire.QuestionLimited: limited, wire.QuestionGives: gives, wire.QuestionLimit: wire.MeansOnce}))
		w.hasAll(r.First[0], many)
		w.hasAll(r.First[2], open)
	}
	f(wire.MeansCard, wire.MeansDiscount, `"gift":{"amount":2500`, `"amount_off":3000`)
	f(wire.MeansDiscount, wire.MeansCard, `"amount_off":2500`, `"gift":{"amount":3000`)
}

// Without this what a list says was spent of a card is paid once more, and nobody is told.
func TestSpentCardAmountIsDeductedOrReported(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Type,Value,Balance,Used?\nU-1,Gift card,$60.00,,$22.00\nU-2,Gift card,$60.00,,$22 used 3/10\nU-3,Gift card,$25.00,$25.00,refunded\n" +
		"U-4,Gift card,$50.00,$17.50,part\nDISCOUNT CODES,,,,\nU-5,Discount,10%,,2\n,TOTAL OWED,,$80.50,\n"
	hints := wire.ImportHints{Fix: []string{"U-5:redemption_per_customer=1"},
		Answers: w.answerAll(file, map[string]string{wire.QuestionBalance: wire.MeansFull, wire.QuestionLimit: wire.MeansOnce})}
	r := w.drySaying(file, hints)
	w.hasAll(r.First[0], `"balance":3800`)
	w.hasAll(r.Rejects, "does not give the amount spent", `"code":"DISCOUNT CODES","reason":"left_out"`, "is the total of the rows above", "!redeemed_by")
	w.hasAll(r.Review, `Used? is \"refunded\", but the card keeps its balance`, "!U-4", `"per_customer":1`, `"redeemed_quantity":2`)
}

// Without this an answer about last month's rows makes 50 a half of each order, for anybody, and nobody sees the row.
func TestNewRowsThatRestOnAnEarlierAnswerAreShown(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Value,Customer\nOLD-1,10,\nOLD-2,5%,\n"
	answers := w.answerAll(file, map[string]string{wire.QuestionGives: wire.MeansPercent, wire.QuestionLimit: wire.MeansUnlimited})
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Answers: answers}}, file)
	w.hasAll(w.dry("", file+"NEW-1,50,\nNEW-2,5%,\n", "").Review, "!OLD-", "its value is based on a saved answer", "it is unlimited, based on a saved answer")
	const personal = "Code,Discount,Max uses,Customer\nHIS-1,5%,1,luca@shop.example\nANY-1,5%,1,\n"
	w.hasAll(w.dry("", personal, w.answerAll(personal, nil)).Review, "HIS-1", "Customer names a customer, but anyone can use the code", "!ANY-1")
	// Beside cards nobody is asked about addresses. None may be 0, so no answer fills that card.
	const mixed = "Code,Value,Balance,Max uses,CustEmail\nHERS-1,5%,,1,meg@shop.example\nNONE-1,$25.00,none,,\nFULL-1,$25.00,,,\nCARD-1,$9.00,$9.00,,\n"
	w.hasAll(w.dry("", mixed, w.answerAll(mixed, map[string]string{wire.QuestionBalance: wire.MeansFull, wire.QuestionGives: wire.MeansCard})).Review,
		"HERS-1", "CustEmail names a customer", "NONE-1", `Balance is \"none\"`, "!FULL-1")
}

// Without this a used code that is once for each customer is refused for not naming them, or an answer that calls codes cards is lost.
func TestAnswersApplyInAnyOrder(t *testing.T) {
	w := newWorld(t, 1)
	const used = "Code,Discount,Goes,Times used\nEACH-1,10%,1 per customer,14\nMANY-1,10%,50,3\n"
	w.hasAll(w.dry("", used, w.answerAll(used, map[string]string{"Goes": "redemption_quantity"})), `"rejected_count":0`, `"per_customer":1`, `"redeemed_quantity":14`)
	const inWords = "Code,Discount,Goes\nA-1,5%,unlimited\nA-2,5%,one use\nA-3,5%,1 each\nA-4,5%,first 50\nA-5,5%,lots\n"
	if request := w.dry("", inWords, "").Questions; !slices.ContainsFunc(request, func(q wire.ImportQuestion) bool { return q.Column == "Goes" && q.Kind == wire.QuestionNumber }) {
		t.Errorf("limits in words are not asked about as limits: %+v", request)
	}
	const cards = "Code,Value,Max x\nCARD-1,$25.50,3\nCARD-2,$10.00,5\n"
	answers := w.answerAll(cards, map[string]string{"Max x": "redemption_quantity", wire.QuestionGives: wire.MeansCard, wire.QuestionLimited: wire.MeansCard})
	w.hasAll(w.dry("", cards, answers), `"sum":"35.50 USD"`, "!amount_off\":")
}

// Without this a code for some products is one for the whole order, or takes nothing off for a slip in the name of a collection.
func TestCorrectionsSupplyMissingTerms(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Name,Value,Value Type,Type,Discount Class,Times Used In Total,Usage Limit Per Code,Status,Start,End\n" +
		"HATS50,-50.0,percentage,Amount Off,product,0,100,Active,2026-03-01 00:00:00 +0100,\n"
	f := func(skip []string, fix string, want ...string) {
		t.Helper()
		w.hasAll(w.drySaying(file, wire.ImportHints{Skip: skip, Fix: []string{fix}}), want...)
	}
	class := []string{"Discount Class"}
	w.hasAll(w.dry("", file, "").Review, "HATS50", "which the file does not list")
	f(nil, "line 2:applicable_to=hat-1", `"refused":[]`, `"source_id":"hat-1"`, `!"doubt"`)
	f(nil, "line 2:applicable_to=Wool hat", `"doubt":"the project has no products yet`)
	f(class, "HATS50:applicable_to=hat-1", `"refused":[]`, `"codes_count":1`, `"source_id":"hat-1"`)
	f(class, "HATS50:expiration_date=2099-01-31", `"refused":[]`, `"codes_count":0`)
	f(nil, "HATS50:collections=Hats", `the import creates the collection Hats, which has no products yet`)
	_, err := w.Campaigns.CreateProductCollection(w.Context(), w.Call, &wire.ProductCollectionCreate{Name: "Hats", Type: "STATIC"})
	w.OK(err)
	f(nil, "HATS50:collections=Hats", `"refused":[]`, `"id":"Hats"`, `!the import creates the`)

	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Fix: []string{"HATS50:applicable_to=hat-1"}}}, file)
	w.hasAll(w.Voucher("HATS50"), `"source_id":"hat-1"`)
	days := w.drySaying("Code,Discount,Expires\nD-1,5%,31/01/2099\nD-2,5%,03/02/2099\nD-3,5%,30/01/2099\n", wire.ImportHints{Fix: []string{"D-1:expiration_date=02/07/2099"}})
	w.hasAll(days.Review, `"last_day":"2099-07-02"`)
}

// Without this the coupons of a till are rejected, since their columns are notes once that of the balance is chosen.
func TestRemainingValueColumnsPromptNext(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Type,CURR_BAL,DISC_PCT,DISC_AMT,Max uses,CUST_NO,Expires\nT-1,GC,12.37,0.00,0.00,0,10442,\nT-2,GC,.75,0.00,0.00,0,0,\n" +
		"T-3,CPN,0.00,12.50,0.00,9,,\nT-4,CPN,0.00,0.00,5.00,9,,\nT-5,GC,35.00,0.00,0.00,0,,01/01/1900\nRECORD COUNT: 5\n"
	r := w.dry("", file, w.answerAll(file, map[string]string{"CURR_BAL": "gift_balance", "DISC_PCT": wire.MeansPercent, "DISC_AMT": wire.MeansAmount, "CUST_NO": "holder_source_id",
		"GC": wire.MeansCard, "CPN": wire.MeansDiscount, wire.QuestionZero: wire.MeansUnlimited}))
	w.hasAll(r.First, `"balance":1237`, `"source_id":"10442"`, `"balance":75`, `!"source_id":"0"`, `"percent_off":12.5`, `"amount_off":500`)
	w.hasAll(r.First, `"balance":3500`, `!"expiration_date":"`)
	w.hasAll(r.Rejects, `"code":"RECORD COUNT: 5","reason":"left_out"`)
}

// Without this one answer makes per cent of two kinds that nobody knows, and a discount for some products is one for all.
func TestEachUnknownDiscountTypePrompts(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code;Gutscheinart;Betrag;Nutzungslimit\nALLE;Prozentualer Rabatt;25;1\nTIPP;Prozentaler Rabat;5;1\nSOCKE;Fester Produktrabatt;2,50;1\n"
	answers := w.answerAll(file, map[string]string{"Prozentaler Rabat": wire.MeansPercent, "Fester Produktrabatt": wire.MeansAmount})
	r := w.dry("", file, answers)
	w.hasAll(r.First, `"percent_off":5`, `"amount_off":250`)
	w.hasAll(r.Review, "SOCKE", "applies to the whole order", "!ALLE")
	accepted, _, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Answers: answers}}, strings.NewReader(file))
	w.OK(err)
	w.hasAll(accepted.Notes, "Fester Produktrabatt", "applies to the whole order")
}

// Without this who sends the rows that were left out is asked about their reasons as if those were codes.
func TestRejectListIsRejectedWithoutQuestion(t *testing.T) {
	w := newWorld(t, 1)
	w.hasAll(w.dry("", "line,code,reason,details\n4,GK-1004,invalid_payload,no number\n", ""), "in the original file and import it again", `!"questions"`)
}

// Without this whoever is asked about a secret has nothing to go by, or reads it.
func TestSecretShowsOnlyLength(t *testing.T) {
	w := newWorld(t, 1)
	f := func(last, want string) {
		t.Helper()
		w.hasAll(w.question(w.dry("", "Code,Balance,Secret\nC-1,$5.00,4471\nC-2,$6.00,0926\nC-3,$7.00,"+last+"\n", ""), wire.QuestionSecret), want, "!4471")
	}
	f("7318", `"digits":4`)
	f("73185", `!"digits"`)
}
