package bulk

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// ofOneProject is what a copy of a code has of its own: its address, and that its money was brought along.
var ofOneProject = regexp.MustCompile(`,"url":"[^"]*"|,"origin":"BROUGHT_ALONG"`)

// back exports some columns, imports the file into a new project, and exports them there.
func (w *world) back(object, kind string, columns []string, amounts string, sheet bool) {
	w.Helper()
	home, key := w.Call, slices.IndexFunc(columns, func(name string) bool { return name == "code" || name == "source_id" })
	defer func() { w.Call = home }()
	export := func() (string, map[string]string) {
		file := w.export(object, fmt.Sprintf(`"amounts":%q,"parameters":{"fields":%s}`, amounts, jsonOf(w, columns)))
		created, err := w.Exports(w.Context(), w.Call, queries.Page{})
		w.OK(err)
		w.OK(w.DeleteExport(w.Context(), w.Call, created.Data[0].ID))
		rows, err := csv.NewReader(strings.NewReader(file)).ReadAll()
		w.OK(err)
		by := map[string]string{}
		for _, row := range rows[1:] {
			by[row[key]] = ofOneProject.ReplaceAllString(strings.Join(row, " | "), "")
		}
		return file, by
	}
	file, want := export()
	if sheet {
		var changed bytes.Buffer
		_, err := codefile.NewSheetWriter(&changed).Write([]byte(file))
		w.OK(err)
		file = changed.String()
	}
	w.Call = w.Project(fmt.Sprint("copy ", w.Keys.Add(1)), "ADMIN")
	req := &ImportRequest{Kind: kind, Format: jobs.FormatCSV}
	if amounts == wire.AmountsMajor && kind == "" { // 50.00 does not say it
		req.Amounts = amounts
	}
	if r := w.dry(kind, file, ""); len(r.Questions) > 0 && r.Questions[0].Kind == wire.QuestionLimit { // nor does an empty cell
		req.Answers = r.Questions[0].ID + "b"
	}
	accepted, _, err := w.ImportFile(w.Context(), w.Call, req, strings.NewReader(file))
	if err != nil || accepted.Questions != nil {
		w.Errorf("%s: %v %s", columns, err, jsonOf(w, accepted))
		return
	}
	w.awaitJobs()
	_, got := export()
	if len(got) != len(want) {
		w.Errorf("%s: %+v", columns, w.dry(kind, file, "").Rejects)
	}
	for name, row := range got {
		if row != want[name] {
			w.Errorf("%s in %s\n was %s\n is  %s", columns, amounts, want[name], row)
		}
	}
}

// Without this a code has another limit, balance or end after somebody has exported the columns that she needs, and imported them.
func TestChosenColumnsOfCodesAreReadBack(t *testing.T) {
	w, r := newWorld(t, 1), seeded(t)
	w.Create("000123", `{"discount":{"type":"PERCENT","percent_off":12.5,"amount_limit":2000},"redemption":{"quantity":null,"per_customer":2},"category":"=1+1","metadata":{"shop":"007"}}`)
	w.Create("MAR-12", `{"discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":5},"expiration_date":"2099-01-31T10:00:00Z","additional_info":"12/2028"}`)
	w.Create("OFF-1", `{"discount":{"type":"FIXED","fixed_amount":900},"redemption":{"quantity":1},"active":false,"start_date":"2020-02-03T00:00:00Z"}`)
	w.Create("CARD-1", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	w.Create("POINTS-1", `{"type":"LOYALTY_CARD","loyalty_card":{"points":120}}`)
	w.Redeem("MAR-12", order50)
	w.Redeem("CARD-1", `,"order":{"amount":1250}`)
	worths := [][]string{{"voucher_type", "value", "discount_type"}, {"type", "discount", "gift_balance", "loyalty_balance"}, {"type", "discount", "gift", "loyalty_card"},
		{"type", "discount.type", "discount.percent_off", "discount.amount_off", "discount.fixed_amount", "gift.balance", "loyalty_card.balance"}}
	others := []string{"active", "start_date", "expiration_date", "redemption_quantity", "redemption.quantity", "redemption_count", "redemption.redeemed_quantity", "redemption.per_customer",
		"redemption", "category", "additional_info", "metadata", "metadata.shop", "holder_id", "holder_only", "customer_source_id", "is_referral_code", "campaign", "discount_amount_limit", "discount.amount_limit",
		"discount_effect", "gift.amount", "gift.currency", "loyalty_card.points", "object", "status", "redemption.redeemed_amount"}
	others = append(others, "currency,discount_amount_limit")
	for i, other := range others {
		w.back("voucher", "", slices.Concat([]string{"code"}, strings.Split(other, ","), worths[i%len(worths)]), wire.AmountsMinor, true)
	}
	// A field under both of its names must not become metadata.
	for _, pair := range [][]string{
		{"discount_amount_limit", "discount.amount_limit"},
		{"redemption.quantity", "redemption_quantity"},
	} {
		columns := slices.Concat([]string{"code", "metadata", "customer_source_id"}, pair, worths[0])
		w.back("voucher", "", columns, wire.AmountsMajor, false)
	}
	for range 40 {
		columns := append([]string{"code"}, worths[r.IntN(len(worths))]...)
		for _, at := range r.Perm(len(others) - 1)[:r.IntN(8)] {
			columns = append(columns, others[at])
		}
		if slices.Contains(columns, "value") && slices.Contains(columns, "redemption_count") { // else a card that was used is refused
			columns = append(columns, "gift_balance")
		}
		r.Shuffle(len(columns), func(a, b int) { columns[a], columns[b] = columns[b], columns[a] })
		w.back("voucher", "", columns, []string{wire.AmountsMinor, wire.AmountsMajor}[r.IntN(2)], r.IntN(2) == 0)
	}
}

// Without this a customer has another phone or birthday after the same way.
func TestChosenColumnsOfCustomersAreReadBack(t *testing.T) {
	w := newWorld(t, 1)
	w.Customer(`{"source_id":"007","name":"=Ann","email":"ann@shop.example","phone":"+4930123456","birthdate":"1990-05-04","description":"3-4","metadata":{"n":"01"},
		"address":{"city":"Ulm","postal_code":"01234","line_1":"1/2"}}`)
	w.Customer(`{"source_id":"1E5","birthday":"1991-12-31"}`)
	for _, other := range []string{"name", "email", "phone", "birthdate", "birthday", "description", "metadata", "metadata.n", "address", "address.city", "city", "address_postal_code", "address.line_1"} {
		w.back("customer", wire.AsyncCustomersImport, []string{other, "source_id"}, wire.AmountsMinor, true)
	}
}
