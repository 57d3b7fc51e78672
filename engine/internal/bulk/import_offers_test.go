package bulk

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

func (w *world) dryWith(file string, fixes ...string) *wire.ImportReport {
	w.Helper()
	_, r, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Format: jobs.FormatCSV, DryRun: true, ImportHints: wire.ImportHints{Fix: fixes}}, strings.NewReader(file))
	w.OK(err)
	return r
}

// Without this what plainly takes something off is refused, or a card that owes money becomes a discount.
func TestNegativeAmountNeverCreditsCard(t *testing.T) {
	w := newWorld(t, 1)
	f := func(file, want string) {
		t.Helper()
		w.hasAll(w.dry("", file, ""), want)
	}
	for cell, want := range map[string]string{"-10%": `"percent_off":10`, "10% off everything": `"percent_off":10`, "10% dto.": `"percent_off":10`, "-8 $": `"amount_off":800`,
		"$ -8": `"amount_off":800`, "minus $5": `"amount_off":500`, "save $5": `"amount_off":500`, "2x1": "one free of several", "1 free coffee": "a free item"} {
		f("Code;Value\nM-1;"+cell+"\n", want)
	}
	f("Card number;Value;Balance\nM-1;-8 $;\n", `"amount_off":800`)
	f("Code,Value\nM-1,-5\n", `"codes_count":0`)
	for _, file := range [...]string{"Card number;Value\nM-1;-8 $\n", "Code;Value;Balance\nM-1;-8 $;8 $\n", "Code;Value;Balance\nM-1;8 $;-2 $\n", "Code;Type;Value\nM-1;Gift card;-8 $\n", "Code;Gift amount\nM-1;-8.50\n"} {
		f(file, "must not be negative")
	}
	f("Code;Type;Gift amount\nM-1;Amount off;3.50-\n", `"amount_off":350`)
}

// Without this a list is refused for a column after its last question, or a till's 0 gives a code uses that it does not have.
func TestBlockingColumnRaisesQuestion(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Card number;Client;Value;Balance;Max uses;Times used;Jours\nA-CARD;Test One;50 $;12,50 $;0;;\nA-TEN;Test Two;-10%;;0;7;\nA-FIVE;five@shop.example;-5 $;;3;1;\nA-WEEK;;5%;;9;0;lun-ven\nTotal;;;12,50 $;;8;\n"
	for _, client := range [...]string{wire.MeansNote, "holder_source_id"} {
		for zero, want := range map[string]string{wire.MeansUnlimited: `"quantity":null`, wire.MeansUsedUp: `"quantity":7`} {
			r := w.dry("", file, w.answerAll(file, map[string]string{"Client": client, "Jours": "validity_day_of_week", wire.QuestionZero: zero}))
			w.hasAll(r, `"refused":[]`, `"codes_count":4`, `"code":"Total","reason":"left_out"`)
			if len(r.First) != 4 {
				t.Fatal(r.Rejects)
			}
			w.hasAll(r.First[0], `"balance":1250`, `!"quantity":1`)
			w.hasAll(r.First[1], want, `"redeemed_quantity":7`)
			w.hasAll(r.First[3], `"validity_day_of_week":[1,2,3,4,5]`)
			if held := r.First[2].Holder; (held != nil && held.Email == "five@shop.example") != (client != wire.MeansNote) {
				t.Errorf("%s: held by %v", client, held)
			}
		}
	}
	w.hasAll(w.dry("", "Code,Discount\nS-1,$5.00\nS-2,$7.50\nTOTAL,$12.50\n", ""), `"codes_count":2`, "left_out")
	w.hasAll(w.dry("", "Code,Discount\nS-1,$5.00\nS-2,$7.50\nTOTAL,$3.00\n", ""), `"codes_count":3`)
}

// Without this a correction stays for good, a free coffee has no way in, or next month's list complains of it again.
func TestCorrectionsAddFreeItemsAndOverride(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Value,Max uses\nCOFFEE,free coffee,9\nTWO,2x1,9\nTEN,10%,9\nBLANK,,9\n"
	f := func(want string, fixes ...string) {
		t.Helper()
		w.hasAll(w.dryWith(file, fixes...).First, want)
	}
	f(`!"active":false`, "line 4:off", "TEN:on")
	f(`"active":false`, "line 4:on", "TEN:off")
	f(`"percent_off":10`, "TEN:skip", "line 4:on")
	f(`"percent_off":10`, "TEN:free_shipping", "line 4:undo")
	f(`"percent_off":5`, "TEN:free_shipping", "TEN:value=5%")
	f(`"validity_day_of_week":[2]`, "TEN:validity_day_of_week=weekends", "TEN:validity_day_of_week=Tuesdays only")
	f(`"start_time":"15:00"`, "TEN:validity_hours=3pm-5pm")
	f(`"email":"ten@shop.example"`, "TEN:holder=ten@shop.example")

	const post = "Code,Value,Max uses\nPOST,free postage,9\n"
	hints := wire.ImportHints{Answers: w.answerAll(post, map[string]string{"free postage": wire.MeansShipping}), Fix: []string{"POST:value=4.90 USD"}}
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: hints}, post)
	w.hasAll(w.Voucher("POST"), `"amount_off":490`)

	hints = wire.ImportHints{Fix: []string{"COFFEE:free_item=coffee", "TWO:one_free_of=2", "TWO:applicable_to=coffee", "BLANK:value=5%"}}
	w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: hints}, file)
	cart := func(coffees string) string {
		return `,"order":{"items":[{"source_id":"coffee","related_object":"product","price":350,"quantity":` + coffees + `},{"source_id":"bun","related_object":"product","price":100,"quantity":1}]}`
	}
	w.hasAll(w.Validate("COFFEE", cart("1")), `"total_discount_amount":350`)
	w.hasAll(w.Validate("TWO", cart("2")), `"total_discount_amount":350`)
	w.hasAll(w.Validate("TWO", cart("1")), `"valid":false`)

	const next = file + "NEW,free cake,9\n"
	if r := w.dry("", next, ""); len(r.Review) != 1 || r.Rejects[0].Reason != wire.KeyDuplicateFound || r.Rejects[0].Count != 4 {
		t.Errorf("%+v\n%+v", r.Review, r.Rejects)
	}
	done, err := w.AsyncAction(w.Context(), w.Call, w.importJob(w.Call, &ImportRequest{Format: jobs.FormatCSV}, next).AsyncActionID)
	w.OK(err)
	if text := jsonOf(w, done); strings.Count(text, wire.KeyDuplicateFound) != 4 {
		t.Error(text)
	}
}
