package bulk

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) dry(kind, file, answers string) *wire.ImportReport {
	w.Helper()
	_, r, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Kind: kind, Format: jobs.FormatCSV, DryRun: true, ImportHints: wire.ImportHints{Answers: answers}}, strings.NewReader(file))
	w.OK(err)
	return r
}

// answersTo gives, to one question after the other, the answers whose texts begin so; + parts several. No question may be left.
func (w *world) answersTo(kind, file string, texts ...string) (answers string) {
	w.Helper()
	for _, text := range texts {
		r := w.dry(kind, file, answers)
		if len(r.Questions) == 0 {
			w.Fatalf("%s\nno question for %q: %v", file, text, r.Refused)
		}
		q := r.Questions[0]
		answers += "-" + q.ID
		for item := range strings.SplitSeq(text, "+") {
			at := slices.IndexFunc(q.Answers, func(a wire.ImportChoice) bool { return strings.HasPrefix(a.Text, item) })
			if at < 0 {
				w.Fatalf("no answer %q: %+v", item, q)
			}
			answers += q.Answers[at].ID
		}
	}
	if r := w.dry(kind, file, answers); len(r.Questions) == 1 && r.Questions[0].Kind == wire.QuestionLimit && r.Questions[0].Rows > 0 {
		answers += "-" + r.Questions[0].ID + "a" // once, which most lists of these tests mean
	}
	if r := w.dry(kind, file, answers); len(r.Questions)+len(r.Refused)+len(r.Rejects) > 0 {
		w.Fatalf("%s\nstill open: %+v %v %v", file, r.Questions, r.Refused, r.Rejects)
	}
	return answers
}

func (w *world) importAnswering(kind, file string, texts ...string) *wire.Accepted {
	w.Helper()
	return w.importJob(w.Call, &ImportRequest{Kind: kind, Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Answers: w.answersTo(kind, file, texts...)}}, file)
}

func (w *world) forgetAnswers() {
	w.Helper()
	all, err := w.ImportAnswers(w.Context(), w.Call, queries.Page{Limit: 100})
	w.OK(err)
	for _, answer := range all.Data {
		w.OK(w.DeleteImportAnswer(w.Context(), w.Call, answer.ID))
	}
}

func (w *world) hasAll(v any, parts ...string) {
	w.Helper()
	for _, part := range parts {
		if text, absent := strings.CutPrefix(part, "!"); strings.Contains(jsonOf(w, v), text) == absent {
			w.Errorf("want %s: %s", part, jsonOf(w, v))
		}
	}
}

// Without this unsold stock, used codes and replaced cards pay, or an answer does something else than it says.
func TestAnswersPreserveCodeValues(t *testing.T) {
	w := newWorld(t, 1)
	const on, off = `"active":true`, `"active":false`
	f := func(file, answers string, want map[string][]string) {
		t.Helper()
		w.importAnswering("", file, strings.Split(answers, "|")...)
		for code, parts := range want {
			w.hasAll(w.Voucher(code), parts...)
		}
		w.forgetAnswers()
	}
	type codes = map[string][]string
	f("Card number,Balance,Sold\nSTOCK-1,50.00,no\nSTOCK-2,50.00,yes\n", "yes|50.00", codes{"STOCK-1": {off, `"Sold":"no"`}, "STOCK-2": {on, `"balance":5000`}})
	f("Code,Discount,Done\nDONE-1,10%,x\nDONE-2,10%,\n", "empty", codes{"DONE-1": {off}, "DONE-2": {on}})
	f("Card number,Balance,Replaced by\nOLD-1,50.50,NEW-1\nNEW-1,50.50,\n", "only codes without a value here", codes{"OLD-1": {off}, "NEW-1": {on}})
	f("Card number,Balance,Activated on\nACT-1,5.50,2020-01-31\nACT-2,5.50,\n", "only codes with a value here", codes{"ACT-1": {on}, "ACT-2": {off}})
	f("Code,Discount,Status\nST-1,5%,CanBeUsed\nST-2,5%,Inactive\nST-3,5%,Gone\nST-4,5%,Active\nST-5,5%,Fresh\n", "Fresh+CanBeUsed",
		codes{"ST-1": {on}, "ST-2": {off}, "ST-3": {off}, "ST-4": {on}, "ST-5": {on}})
	f("Card ID,Card Unique Code,Current Balance\n11,6301180000000000011,30.50\n12,6301180000000000012,50.00\n", "Card Unique Code",
		codes{"6301180000000000011": {`"balance":3050`, `"Card ID":"11"`}})
	f("Card ID,Barcode,Balance\n21,4000000000021,30.50\n22,4000000000022,50.00\n", "Barcode", codes{"4000000000022": {`"balance":5000`}})
	f("code,discount_type,discount_value,ticket_type_ids\nTICKET-99,percentage,99,tt_59\n", "the eligible products", codes{"TICKET-99": {`tt_59`, `!"ticket_type_ids"`}})
	f("Code,Discount,Max\nMAX-1,10%,5\nMAX-2,10%,5\n", "the per-customer", codes{"MAX-1": {`"per_customer":5`}})
	f("Code,Discount,Claimed by\nCL-1,10%,ann@shop.example\nCL-2,10%,\n", "all; if a row has a customer", codes{"CL-1": {`"holder_id":"cust_`}, "CL-2": {`!holder_id":"`}})
	f("Korttinumero,Jäljellä,Voimassa\nFI-100001,12.50,2099-01-31\nFI-100002,7.00,2099-02-28\n", "Korttinumero|Jäljellä is the remaining|the expiration date",
		codes{"FI-100001": {`"balance":1250`, `"expiration_date":"2099-02-01`}})
	f("Κωδικός,Έκπτωση,Λήξη\nGR-1,15,01/02/2099\nGR-2,15,01/03/2099\n", "Κωδικός|Έκπτωση is a percentage|the expiration date|2099-02-01", codes{"GR-1": {`"percent_off":15`, `"expiration_date":"2099-02-02`}})
	f("Code,Discount,Occasion,Room\nOC-1,5%,Wedding,\nOC-2,5%,Birthday,\nOC-3,5%,Birthday,\n", "Occasion|Birthday", codes{"OC-1": {off}, "OC-2": {on}})
	f("Code,What,Value\nKIND-1,Gift voucher,$25.00\nKIND-2,Discount,$5.00\n", "the code type", codes{"KIND-1": {`"balance":2500`}, "KIND-2": {`"amount_off":500`}})
	f("Codice;Tipo;Valore;Residuo\nBR-1;Buono regalo;100,00 $;37,50 $\nBR-2;Buono regalo;25,00 $; -   $ \nSC-1;Codice sconto;5,00 $;\n", "the remaining card balance",
		codes{"BR-1": {`"balance":3750`}, "BR-2": {`"balance":0`}, "SC-1": {`"amount_off":500`}})
	f("Code,Value,Balance,Kertaa\nMIX-1,$9.50,$9.50,\nMIX-2,10%,,0\n", "Kertaa|the usage count", codes{"MIX-1": {`"balance":950`}, "MIX-2": {`"percent_off":10`}})
	f("Card number,Balance,Remarks\nREM-1,30.50,refunded in cash\nREM-2,20.50,\n", "import these codes", codes{"REM-1": {off, "refunded in cash"}, "REM-2": {on}})
	f("Card number,Balance,Note\nREM-3,30.50,family\nREM-4,20.50,\n", "treat them as notes", codes{"REM-3": {on, "family"}, "REM-4": {on}})
	f("Card number,Balance,Kz\nKZ-1,5.50,A\nKZ-2,5.50,A\nKZ-3,5.50,S\n", "A", codes{"KZ-1": {on}, "KZ-3": {off}})

	w.Declined("CL-1", order50+`,"customer":{"email":"bob@shop.example"}`, wire.KeyCustomerRulesViolated)
	w.Redeem("CL-1", order50+`,"customer":{"email":"ann@shop.example"}`)
	w.Wants(func() error { _, err := w.Try("", "STOCK-1", order50); return err }(), wire.KeyVoucherDisabled)
	w.Wants(func() error { _, err := w.Try("", "11", order50); return err }(), wire.KeyNotFound)
}

// Without this an answer does not say what follows from it, or says the money of a first reading in the wrong unit.
func TestAnswerShowsAffectedCodes(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Card number,Balance,Sold\nA-1,12.50,yes\nA-2,50.00,no\nA-3,20,Yes\n"
	q := w.dry("", file, "").Questions[0]
	w.hasAll(q, `"Sold: yes 2, no 1. Which of these can be redeemed?"`, `{"value":"no","rows":1,"line":3}`, `"yes: 2 codes, 32.50 `, `The other 1 will be disabled`)
	w.hasAll(w.dry("", file, q.ID+"b"), `"inactive_count":1`, `"inactive":"50.00 `, `!"questions"`)
	for _, wrong := range []string{"0000a", q.ID + "ab", q.ID + "b-" + q.ID + "c", "yes"} {
		w.hasAll(w.dry("", file, wrong).Refused, "belong to other questions")
	}
	_, _, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Answers: q.ID + "b"}}, strings.NewReader("Code,Discount\nB-1,5%\n"))
	w.Wants(err, wire.KeyInvalidPayload)
}

// Without this next month's list is asked again, or its cards pay under a value that nobody has seen.
func TestAnswersAreRememberedWithTheProject(t *testing.T) {
	w := newWorld(t, 1)
	month := func(n int, sold ...string) (file string) {
		for i, cell := range sold {
			file += fmt.Sprintf("M%d-%d,50.00,%s,Ulm\n", n, i, cell)
		}
		return "Card number,Balance,Sold,Occasion\n" + file
	}
	answers := w.answersTo("", month(1, "yes", "no"), "yes", "no, keep", "50.00")
	if len(w.dry("", month(1, "yes", "no"), "").Questions) != 3 {
		t.Error("a dry run has remembered its answers")
	}
	first := &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Answers: answers}}
	w.importJob(w.Keyed("first"), first, month(1, "yes", "no"))
	w.reopen()
	if again := w.importJob(w.Keyed("first"), first, month(1, "yes", "no")); !again.Replayed {
		t.Error("the same request is another import")
	}
	for n, sold := range [][]string{{"no", "no", "YES"}, {"no"}, {"yes"}} {
		w.hasAll(w.importAnswering("", month(2+n, sold...)), `!"questions"`, "applied saved answers from earlier imports: Sold")
		w.hasAll(w.Voucher(fmt.Sprintf("M%d-0", 2+n)), fmt.Sprintf(`"active":%t`, sold[0] == "yes"), `"balance":5000`)
	}

	night := w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ByJob: true}, month(7, "yes", "lost"))
	job, err := w.AsyncAction(w.Context(), w.Call, night.AsyncActionID)
	w.OK(err)
	w.hasAll(job, `"FAILED"`, `{"value":"lost","rows":1,"line":3,"new":true}`)
	w.importAnswering("", month(8, "yes", "lost"), "yes")
	w.importAnswering("", month(9, "lost", "no", "yes"))

	other := w.Project("other", "ADMIN")
	_, r, err := w.ImportFile(w.Context(), other, &ImportRequest{Format: jobs.FormatCSV, DryRun: true}, strings.NewReader(month(1, "yes", "no")))
	if w.OK(err); len(r.Questions) != 3 {
		t.Errorf("another project has the answers: %+v", r.Answered)
	}
	w.forgetAnswers()
	if len(w.dry("", month(1, "yes", "no"), "").Questions) != 3 {
		t.Error("the answers are not forgotten")
	}
}

// Without this a program's nightly list is refused for a new column that is harmless, or passes with one that is not.
func TestOpenQuestionsBlockImport(t *testing.T) {
	w := newWorld(t, 1)
	night := func(file string) *wire.AsyncAction {
		t.Helper()
		job, err := w.AsyncAction(w.Context(), w.Call, w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ByJob: true}, file).AsyncActionID)
		w.OK(err)
		return job
	}
	w.hasAll(night("Code,Discount,Done\nN-3,10%,x\nN-4,10%,\n"), `"FAILED"`, `"done_count":0`, "blocks imports with open questions", `"column":"Done"`)
	w.hasAll(night("Code,Discount,Occasion\nN-5,10%,Wedding\n"), `"DONE"`, `"kind":"common"`)
	_, err := w.ImportRows(w.Context(), w.Call, wire.AsyncProductsImport, jobs.FormatCSV, strings.NewReader("source_id,Hinta\ntea,4.50\n"))
	w.Wants(err, wire.KeyInvalidPayload)
}

// Without this whoever sees a card, a report or a job reads the PIN.
func TestAPINIsNoMetadata(t *testing.T) {
	w := newWorld(t, 1)
	for i, name := range []string{"PIN", "Security code", "Validation code", "One Time PIN", "Senha", "CVV"} {
		file := fmt.Sprintf("Card No,%s,Balance\n8800%d,7788,30.50\n", name, i)
		w.hasAll(w.dry("", file, ""), `"kind":"secret"`, "!7788")
		w.hasAll(w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ByJob: true}, file), "!7788", "!metadata_columns")
		w.importJob(w.Call, mapped("", name+"=ignore"), file)
		w.hasAll(w.Voucher(fmt.Sprintf("8800%d", i)).Metadata, "!7788")
	}
}

// Without this a card whose list has a PIN pays with its number alone, whatever somebody has answered.
func TestImportedPINIsRequired(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Card No,PIN,Balance\n88001,0778,30.50\n88002,,10.00\n"
	answers := w.answersTo("", file, "yes: require it to use the card")
	w.hasAll(w.dry("", file, answers), `"has_pin":true`, "!0778")
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ByJob: true, ImportHints: wire.ImportHints{Answers: answers}}, file)
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ByJob: true}, strings.ReplaceAll(file, "8800", "9900")) // next month
	for code, asks := range map[string]bool{"88001": true, "99001": true, "88002": false} {
		w.hasAll(w.Voucher(code), "!0778")
		if _, err := w.Try(code, code, `,"order":{"amount":100}`); core.IsKey(err, wire.KeyPINRequired) != asks {
			t.Errorf("%s: %v", code, err)
		}
	}
}

// Without this a list of customers in a language that has no names here is all metadata, and its days are refused one by one.
func TestCustomerAndProductFilesPrompt(t *testing.T) {
	w := newWorld(t, 1)
	customer := func(id string) *wire.CustomerAnswer {
		t.Helper()
		c, err := w.Customers.Customer(w.Context(), w.Call, id)
		w.OK(err)
		return c
	}
	const header = "Asiakasnumero;Nimi;Sähköposti;Puhelin;birthdate\n"
	w.importAnswering(wire.AsyncCustomersImport, header+"FI-1;Aino Virta;aino@shop.example;+358401234567;04/05/1990\n", "Asiakasnumero", "Sähköposti", "Puhelin", "Nimi", "1990-05-04")
	w.hasAll(customer("FI-1"), `"name":"Aino Virta"`, `"email":"aino@shop.example"`, `"phone":"+358401234567"`, `"birthdate":"1990-05-04"`, "!Nimi")
	w.importAnswering(wire.AsyncCustomersImport, header+"FI-2;Eero Koski;eero@shop.example;+358401234568;04/05/1990\nFI-3;Ida Aho;ida@shop.example;+358401234569;12/31/1990\n")
	w.hasAll(customer("FI-2"), `"email":"eero@shop.example"`, `"birthdate":"1990-04-05"`)
	w.importAnswering(wire.AsyncProductsImport, "Tuotekoodi,name,Hinta,Paino\nT-1,Tea,4.50,0.25\nT-2,Cup,12.00,0.25\n", "Tuotekoodi", "Hinta")
	tea, err := w.Campaigns.Product(w.Context(), w.Call, "T-1")
	w.OK(err)
	w.hasAll(tea, `"price":450`, `"Paino":"0.25"`)
}

// Without this nobody sees that a card was refunded, a job keeps its code, or a question hides the value that matters.
func TestQuestionsShowWhatMatters(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Card number,Balance,Remarks\nREM-1,30.50,refunded in cash\nREM-2,20.50,\n"
	q := w.dry("", file, "").Questions[0]
	w.hasAll(q, `"values":[{"value":"refunded in cash","rows":1,"line":2,"code":"REM-1"}]`)
	w.hasAll(mapping.ForJob([]wire.ImportQuestion{q}), "!REM-1", "!refunded")
	w.hasAll(w.dry("", file, ""), `"codes_count":2`, `!"refused":[]`, `!"inactive_count"`) // what a program gets
	w.hasAll(w.dry("", file, q.ID+"c"), `"codes_count":1`, "the row is skipped, based on your answer")
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Answers: q.ID + "c"}}, file)
	w.hasAll(w.dry("", "Card number,Balance,Remarks\nREM-3,30.50,stolen\nREM-4,20.50,\n", ""), `"codes_count":1`, `!"questions"`)
	w.hasAll(w.dry("", "Card number,Balance,Comment\nREM-5,30.50,fair\nREM-6,20.50,fair\n", ""), `!"questions"`)
	w.hasAll(w.dry("", "Code,Discount,Occasion\nA-1,5%,Wedding\nA-2,5%,Wedding\nA-3,5%,Easter\nA-4,5%,Birth\nA-5,5%,Stolen\n", ""),
		`"samples":["Wedding","Easter","Birth","Stolen"]`)
}

// Without this a slip of the fingers passes for an answer. A question about a column may have all letters.
func TestUnknownChoiceIsRejected(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Discount\nB-1,5%\n"
	w.hasAll(w.dry("", file, w.dry("", file, "").Questions[0].ID+"z").Refused, "belong to other questions")
}
