package bulk

import (
	"bytes"
	"context"
	"encoding/binary"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// tableOf is the export of a campaign, or with "" of all codes, as a table in the order of their texts,
// without what another server cannot have.
func (w *world) tableOf(of string) (file string, rows [][]string) {
	w.Helper()
	w.awaitJobs()
	var out bytes.Buffer
	w.OK(w.ExportCSV(context.Background(), w.Call, of, &out))
	rows, err := csv.NewReader(bytes.NewReader(out.Bytes())).ReadAll()
	w.OK(err)
	at := func(name string) int { return slices.Index(rows[0], name) }
	id, created, origin := at("Holder Id"), at("Created At"), at("Money Origin")
	for _, row := range rows[1:] {
		if row[id], row[created] = "", ""; row[origin] == "" && row[1] == wire.VoucherGift {
			row[origin] = wire.OriginBrought // to the books of the other server
		}
	}
	slices.SortFunc(rows[1:], func(a, b []string) int { return strings.Compare(a[0], b[0]) })
	return out.String(), rows
}

// campaignsIn takes the campaigns out of a table. They stand beside the first code of each.
func campaignsIn(rows [][]string) map[string]string {
	campaigns, n := map[string]string{}, slices.Index(rows[0], "Campaign Terms")+1
	for _, row := range rows[1:] {
		if row[n-1] != "" {
			campaigns[row[n-2]], row[n-1] = row[n-1], ""
		}
	}
	return campaigns
}

// reshaped writes a table with its columns in another order, in other spellings, with another sign
// between them, in another encoding, and as a spreadsheet gets it.
func reshaped(rng *rand.Rand, file string) string {
	if rng.IntN(2) == 0 {
		var sheet bytes.Buffer
		if _, err := codefile.NewSheetWriter(&sheet).Write([]byte(file)); err != nil {
			panic(err)
		}
		file = strings.TrimPrefix(sheet.String(), "\ufeff")
	}
	rows, err := csv.NewReader(strings.NewReader(file)).ReadAll()
	if err != nil {
		panic(err)
	}
	spell := []func(string) string{strings.ToLower, strings.ToUpper, func(s string) string { return strings.ReplaceAll(s, " ", "_") }, func(s string) string { return s }}
	order := rng.Perm(len(rows[0]))
	rng.Shuffle(len(rows)-1, func(i, k int) { rows[i+1], rows[k+1] = rows[k+1], rows[i+1] })
	var out bytes.Buffer
	to := csv.NewWriter(&out)
	to.Comma, to.UseCRLF = []rune{',', ';', '\t'}[rng.IntN(3)], rng.IntN(2) == 0
	for i, row := range rows {
		cells := make([]string, len(row))
		for k, from := range order {
			if cells[k] = row[from]; i == 0 {
				cells[k] = spell[rng.IntN(len(spell))](row[from])
			}
		}
		if err := to.Write(cells); err != nil {
			panic(err)
		}
	}
	to.Flush()
	return encoded(rng, out.String())
}

func encoded(rng *rand.Rand, text string) string {
	switch rng.IntN(4) {
	case 0:
		return "\ufeff" + text
	case 1:
		out := []byte{0xff, 0xfe}
		for _, unit := range utf16.Encode([]rune(text)) {
			out = binary.LittleEndian.AppendUint16(out, unit)
		}
		return string(out)
	case 2: // Windows-1252, whose letters up to 0xff are those of Unicode
		var out []byte
		for _, c := range text {
			out = append(out, byte(c))
		}
		return string(out)
	}
	return text
}

// Without this money that was spent comes back when a shop moves, who had the one use of a code gets
// another, and a campaign has no limit any more.
func TestCodesMigrateUnchanged(t *testing.T) {
	rng := seeded(t)
	w := newWorld(t, 1)
	w.fillShop(rng)
	file, want := w.tableOf("")
	campaigns := campaignsIn(want)
	if !slices.ContainsFunc(want[1:], func(row []string) bool { return row[4] != "0" }) {
		t.Fatal("no code was used")
	}
	for range 3 {
		other, moved := newWorld(t, 1), reshaped(rng, file)
		if got := other.imported("", jobs.FormatCSV, moved); !strings.HasPrefix(got, fmt.Sprintf("%d created", len(want)-1)) {
			t.Fatalf("%s\n%s", got, moved)
		}
		_, got := other.tableOf("")
		created := campaignsIn(got)
		for i := range want {
			if !slices.Equal(got[i], want[i]) {
				t.Errorf("exported\n%q\ncame back as\n%q", want[i], got[i])
			}
		}
		if !maps.Equal(created, campaigns) {
			t.Errorf("campaigns\n%q\ncame back as\n%q", campaigns, created)
		}
	}
	w.movesAsList(t)
}

// fillShop makes codes of every kind and redeems some of them.
func (w *world) fillShop(rng *rand.Rand) {
	w.Helper()
	gives := map[string][]string{
		"offers": {`{}`, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":12.5,"amount_limit":700}}`,
			`{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":300}}`, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":300,"effect":"APPLY_TO_ITEMS","aggregated_amount_limit":900}}`,
			`{"type":"DISCOUNT_VOUCHER","discount":{"type":"FIXED","fixed_amount":900}}`, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"UNIT","unit_off":1,"unit_type":"mug","effect":"ADD_NEW_ITEMS"}}`},
		"cards":  {`{}`, `{"gift":{"amount":1234}}`, `{"gift":{"amount":9000}}`},
		"points": {`{}`, `{"loyalty_card":{"points":70}}`},
	}
	gives[""] = append(gives["offers"][1:], `{"type":"GIFT_VOUCHER","gift":{"amount":4200}}`)
	w.Campaign(`{"name":"offers","expiration_date":"2198-01-01T00:00:00Z","metadata":{"by":"März"},"limits":[{"scope":"per_campaign","redemptions":700},
		{"scope":"per_customer_per_campaign","redemptions":50,"period":"day"},{"scope":"per_code","discount_amount":90000}],"time_zone":"Asia/Tokyo",
		"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":4}}}`)
	w.Campaign(`{"name":"cards","category":"=money","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	w.Campaign(`{"name":"points","campaign_type":"LOYALTY_PROGRAM","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":100}}}`)
	people := []string{`{"source_id":"=ann"}`, `{"email":"bert@example.com"}`, `{"phone":"+49 151 555"}`, `{"source_id":"007"}`}
	terms := []string{`"active":true`, `"redemption":{"quantity":null}`, `"redemption":{"quantity":9,"per_customer":1}`, `"validity_day_of_week":[0,1,2,3,4,5,6]`,
		`"redemption":{"quantity":3},"active":false,"category":"=1+1","metadata":{"a":"b;c","n":1.5}`, `"additional_info":"Grüße, \"x\"\n12.5","start_date":"2001-01-01T10:00:00Z"`}
	for k, campaign := range []string{"offers", "cards", "points", ""} {
		for i := range 15 {
			customer := people[rng.IntN(len(people))]
			more := append([]string{`"holder":` + customer + `,"expiration_date":"2197-01-01T10:00:00Z"`}, terms...)[rng.IntN(len(terms)+1)]
			body := gives[campaign][rng.IntN(len(gives[campaign]))]
			body = strings.Replace(body[:len(body)-1]+","+more+"}", "{,", "{", 1)
			code := []string{fmt.Sprintf("%s%d-%d", campaign, i, rng.IntN(1000)), fmt.Sprintf("00%d%d%d", k, 10+i, 100+rng.IntN(900)), fmt.Sprintf("MAR-%d%d", k, 10+i)}[rng.IntN(3)]
			if campaign == "" {
				w.Create(code, body)
			} else {
				w.Add(campaign, code, body)
			}
			for range rng.IntN(3) {
				_, _ = w.Try("", code, `,"order":{"amount":`+fmt.Sprint(100+rng.IntN(3000))+`},"customer":`+people[rng.IntN(len(people))]) // may be refused
			}
		}
	}
	for _, code := range oddCodes {
		w.Create(code, gives["offers"][1])
	}
	w.Add("cards", "FALSE", `{}`)
}

// oddCodes look like no codes, and are some.
var oddCodes = []string{"TRUE", "n/a", "'quoted'", `=HYPERLINK("http://x","y")`, "-", "#7", "a, \"b", "1.2E+15x"}

// movesAsList moves cards by what a list shows.
func (w *world) movesAsList(t *testing.T) {
	w.Helper()
	third := newWorld(t, 1)
	list, err := w.Vouchers.Vouchers(context.Background(), w.Call, queries.VoucherQuery{Campaign: "cards"})
	w.OK(err)
	items, err := json.Marshal(list.Data)
	w.OK(err)
	if got := third.imported("", jobs.FormatJSON, string(items)); !strings.HasPrefix(got, fmt.Sprint(len(list.Data), " created")) {
		w.Fatalf("%s\n%s", got, items)
	}
	for _, v := range list.Data {
		is := third.Voucher(v.Code)
		if is.Gift.Balance != v.Gift.Balance || is.Gift.Amount != v.Gift.Amount || is.Redemption.RedeemedQuantity != v.Redemption.RedeemedQuantity || is.Campaign != "cards" {
			w.Errorf("%s: %+v came back as %+v", v.Code, v.Gift, is.Gift)
		}
	}
}
