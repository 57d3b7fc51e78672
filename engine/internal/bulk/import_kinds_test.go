package bulk

import (
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// answerAll answers until nothing is open. said has the meanings for a column, for a word of kinds, or else for a kind of
// question; + parts the values of a state. Any other column is a note.
func (w *world) answerAll(file string, input map[string]string) (answers string) {
	w.Helper()
	for range 8 {
		open := w.dry("", file, answers).Questions
		if len(open) == 0 {
			return answers
		}
		for _, q := range open {
			letters := ""
			for _, a := range slices.Concat(q.Answers, q.More) {
				switch {
				case q.Kind == wire.QuestionCommon && input[a.Column] != "",
					q.Kind == wire.QuestionWorth && letters == "" && input[a.Column] == a.Means,
					q.Kind == wire.QuestionKind && input[a.Value] == a.Means,
					q.Kind != wire.QuestionKind && input[q.Kind] == a.Means,
					q.Rows == 0 && input[q.Column] == a.Means,
					a.Means == wire.MeansValues && a.Value != "" && slices.Contains(strings.Split(input[q.Column], "+"), a.Value):
					letters += a.ID
				}
			}
			if letters == "" && (q.Answers[0].Means != wire.MeansNote || input[q.Column] != "") {
				w.Fatalf("no answer to %+v", q)
			} else if letters == "" {
				letters = "a"
			}
			answers += "-" + q.ID + letters
		}
	}
	w.Fatalf("the questions have no end: %s", answers)
	return ""
}

// Without this the list of a till, with kinds of its own and a column for each, comes in only after it was retyped.
func TestPOSTypesAndColumnsAreAnsweredOnce(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code;Type;Txt;Nom Val;Bal Rem;Disc %;Max Red;Times Red\n" +
		"M1-CARD;GV;a;30.00;12.40;;;\nM1-MORE;GV;a;20.00;45.00;;;\nM1-OWED;GV;a;20.00;1.50-;;;\nM1-NOTE;RN;a;7.25;7.25;;;\n" +
		"M1-TEN;PR;a;0.00;;10;0;31\nM1-FOUR;PR;a;4.00;;0;50;48\nM1-POST;FS;a;0.00;;0;9;2\nM1-TEST;TR;a;1.00;;0;1;0\nTOTAL;;;;66.15;;;\n"
	answers := w.answerAll(file, map[string]string{"Nom Val": "gift_amount", "Bal Rem": "gift_balance", "Disc %": wire.MeansPercent, "Max Red": "redemption_quantity",
		"Times Red": "redeemed_quantity", "GV": wire.MeansCard, "RN": wire.MeansCard, "PR": wire.MeansDiscount, "FS": wire.MeansShipping, "TR": wire.MeansSkip,
		wire.QuestionMinus: wire.MeansSpent, wire.QuestionZero: wire.MeansUnlimited, wire.QuestionAmounts: wire.AmountsMajor})
	r := w.dry("", file, answers)
	w.hasAll(r.First[2], `"code":"M1-OWED"`, `"balance":0`)
	w.hasAll(r.Rejects, "is the total of the rows above", `"code":"M1-TEST","reason":"left_out"`)
	w.hasAll(r.Review, `"code":"M1-TEN"`) // which has no limit by an answer alone
	job := w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Answers: answers}}, file)
	done, err := w.AsyncAction(w.Context(), w.Call, job.AsyncActionID)
	w.OK(err)
	w.hasAll(done, `"DONE"`, `"done_count":7`, "left_out")
	w.hasAll(w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV}, strings.ReplaceAll(file, "M1-", "M2-")), `!"questions"`)
	for _, month := range [...]string{"M1-", "M2-"} {
		w.hasAll(w.Voucher(month+"CARD"), `"amount":3000`, `"balance":1240`)
		w.hasAll(w.Voucher(month+"MORE"), `"balance":4500`)
		w.hasAll(w.Voucher(month+"NOTE"), `"balance":725`)
		w.hasAll(w.Voucher(month+"TEN"), `"percent_off":10`, `"quantity":null`, `"redeemed_quantity":31`)
		w.hasAll(w.Voucher(month+"FOUR"), `"amount_off":400`, `"quantity":50`, `"redeemed_quantity":48`)
		w.hasAll(w.Voucher(month+"POST"), `"unit_type":"prod_5h1pp1ng"`, `"quantity":9`)
	}
	again := w.dry("", strings.Replace(file, ";50;48", ";60;48", 1), "")
	w.hasAll(again, `"details":"The code already exists"`, "M1-FOUR: usage limit: 60 in this row, but it remains 50")
	w.hasAll(w.dry("", strings.Replace(file, "RN", "XY", 1), "").Questions, "Type: XY in 1 row")
}

// Without this a column has only the meanings that the rule has guessed, or what people write beside numbers refuses their rows.
func TestHandWrittenFileKeepsValues(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Sort of,Worth,Still there,Min spend,Good until,Goes,So far\n" +
		"H-CARD,Gift voucher,$25.00,used,,01/02/2099,,\nH-SLIP,Return slip,$8.50,$8.50,,31/01/2099,,\nH-EACH,Discount,10%,,,,once per customer,14\n" +
		"H-ONCE,Discount,$5,,,,once,1\nH-TWO,Discount,$3,,over $15,03/04/2099,3,1\nH-CAP,Discount,20% (max $12),,,,unlimited,\n" +
		"H-POST,Discount,free postage,,$25,,unlimited,\nH-SHIP,Discount,carriage paid,,,,5,\nH-OPEN,Discount,5%,,,04/05/2099,,\n"
	answers := w.answerAll(file, map[string]string{"Sort of": "voucher_type", "Still there": "gift_balance", "Goes": "redemption_quantity", "So far": "redeemed_quantity",
		"Return slip": wire.MeansCard, "free postage": wire.MeansShipping, wire.QuestionLimit: wire.MeansUnlimited})
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: wire.ImportHints{Answers: answers, Fix: []string{"H-SHIP:free_shipping"}}}, file)
	for code, parts := range map[string][]string{"H-CARD": {`"balance":0`}, "H-SLIP": {`"balance":850`}, "H-EACH": {`"per_customer":1`, `"quantity":null`},
		"H-ONCE": {`"quantity":1`, `"redeemed_quantity":1`}, "H-TWO": {`"amount_off":300`, `"quantity":3`}, "H-CAP": {`"percent_off":20`, `"amount_limit":1200`},
		"H-POST": {"prod_5h1pp1ng"}, "H-SHIP": {"prod_5h1pp1ng", `"quantity":5`}, "H-OPEN": {`"quantity":null`}} {
		w.hasAll(w.Voucher(code), parts...)
	}
	w.Declined("H-TWO", `,"order":{"amount":1499}`, wire.KeyOrderRulesViolated)
}

// Without this somebody cannot say what a column is, or a sum below refused rows becomes a card.
func TestAnyColumnCanBeGivenAnyMeaning(t *testing.T) {
	w := newWorld(t, 1)
	for _, cells := range [...][2]string{{"yes", "no"}, {"3", "4.50"}, {"2099-01-31", ""}, {"ann@shop.example", ""}, {"once", "7"}} {
		q := w.dry("", "Code,Discount,Max x\nA-1,5%,"+cells[0]+"\nA-2,5%,"+cells[1]+"\n", "").Questions[0]
		w.hasAll(slices.Concat(q.Answers, q.More), "redemption_quantity", "redeemed_quantity", "percent_off", "amount_off", "gift_balance", "gift_amount",
			"minimum_order_amount", "once_per_customer", "start_date", "expiration_date", "voucher_type")
	}
	w.hasAll(w.dry("", "Code,Type,Balance\nB-1,GV,5.50\nTOTAL,,5.50\n", ""), `"codes_count":0`)
	_, r, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Format: jobs.FormatCSV, DryRun: true, ImportHints: wire.ImportHints{Fix: []string{"C-1:on"}}},
		strings.NewReader("Code,Value,Balance,Min spend\nC-1,$25.00,$60.50,\nC-2,5%,,about $9\n"))
	w.OK(err)
	w.hasAll(r.Rejects, "would be 60.50 USD of 25.00 USD", "such as USD", "!another currency")
}
