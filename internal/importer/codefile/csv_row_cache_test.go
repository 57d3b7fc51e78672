package codefile

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/wire"
)

// told reads a file once, and tells all that can be known of it, and how many rows were like an earlier one.
// Without alike, each row is understood alone.
func told(t *testing.T, file string, study, alike bool) (all []string, met int) {
	t.Helper()
	rows := csvrows.New(strings.NewReader(file), csvrows.Options{})
	header, err := rows.Read()
	if err != nil {
		t.Fatal(err)
	}
	opts := euros()
	if !study {
		opts.Amounts, opts.Decimal = wire.AmountsMajor, "."
	}
	v, err := ReadVouchers(append([]string{}, header...), rows, opts, study)
	if err != nil {
		t.Fatal(err)
	}
	if !alike {
		v.cache = nil
	}
	for {
		row, err := v.Read()
		var bad *CSVError
		if errors.As(err, &bad) {
			all = append(all, bad.Error()+" "+bad.Code)
			continue
		}
		var what any
		if errors.Is(err, io.EOF) {
			opts, again, problems := v.Understood()
			what = []any{opts, again, problems, v.Notes(), v.Columns()}
		} else {
			what = []any{row, row.Written, row.Conditions, row.CampaignText}
		}
		text, bug := json.Marshal(what)
		if bug != nil {
			t.Fatal(bug)
		}
		if all = append(all, string(text)); err != nil {
			if v.cache != nil {
				met = v.cache.hits
			}
			return all, met
		}
	}
}

// Without this a row would have what another one says, or a file would be refused for another reason, since rows
// that differ by their codes are understood once.
func TestRowCacheMatchesUncachedParsing(t *testing.T) {
	codes := strings.Fields("SAVE-1234 save1 'A-1' total TOTAL: 12-Mar 1.5E+12 null #N/A 601234567 ABCDEFGHIJK '0012 code Zwischensumme ß-1 x")
	files := map[string][]string{
		"code,discount_type,value,expiration_date,channel": {"%s,PERCENT,10,2027-01-31,mail", "%s,AMOUNT,12.50,01/02/2027,7", "%s,AMOUNT,5,,", "%s,,,,",
			"%s,PERCENT,10,31/01/2027,mail", "%s,PERCENT,x,,", "%s,AMOUNT,1.250,2027-01-31,3"},
		"gift_balance,code,currency,active,used,customer": {"12.50,%s,,yes,,", "0,%s,EUR,no,yes,", ",%s,,,,", "50,%s,USD,,no,ann@example.com", "25,%s,,maybe,,"},
		"code":                     {"%s"},
		"code,value,voucher_code":  {"%s,10 %%,", "%s,10 %%,B-1"},
		"code,redemption_quantity": {"%s,5", "%s,unlimited", "%s,0", "%s,7"},
		"code,type,loyalty_points,tier,minimum_order_amount": {"%s,LOYALTY_CARD,100,gold,", "%s,LOYALTY_CARD,100,,", "%s,DISCOUNT_VOUCHER,,,20.00"},
	}
	seed := suite.Seed(t)
	random, all := rand.New(rand.NewPCG(seed, 0)), 0
	for header, rows := range files {
		for range 100 {
			file := header + "\n"
			for range 30 {
				code := codes[random.IntN(len(codes))]
				if random.IntN(2) == 0 {
					code = fmt.Sprintf("GIFT-%06d", random.IntN(1e6))
				}
				file += fmt.Sprintf(rows[random.IntN(len(rows))], code) + "\n"
			}
			for _, study := range [...]bool{true, false} {
				want, _ := told(t, file, study, false)
				got, met := told(t, file, study, true)
				all += met
				for i := range want {
					if len(got) != len(want) || got[i] != want[i] {
						t.Fatalf("seed %d, study %v, row %d of\n%s\n got %s\nwant %s", seed, study, i+1, file, got[i], want[i])
					}
				}
			}
		}
	}
	if all == 0 {
		t.Error("no row was like another one")
	}
}

// Without this a file in which each row is another one would fill the memory, or cost a search for each.
func TestDistinctRowsAreNotCached(t *testing.T) {
	file := strings.Builder{}
	file.WriteString("code,redemption_quantity,channel\n")
	for i := range 3 * rowCacheMax {
		fmt.Fprintf(&file, "GIFT-%06d,%d,mail\n", i, i+1)
	}
	rows := csvrows.New(strings.NewReader(file.String()), csvrows.Options{})
	header, _ := rows.Read()
	v, err := ReadVouchers(append([]string{}, header...), rows, euros(), false)
	if err != nil {
		t.Fatal(err)
	}
	for i := range 3 * rowCacheMax {
		row, err := v.Read()
		if err != nil || row.Redemption.Quantity.Value != int64(i)+1 {
			t.Fatal(i, row, err)
		}
	}
	long := strings.Repeat("x", rowCacheKeyBytesMax+1)
	if len(v.cache.rows) != rowCacheMax || v.cache.cacheable {
		t.Errorf("%d rows are remembered", len(v.cache.rows))
	}
	short := new(rowCache)
	if short.find([]string{"A", long}, 0); short.cacheable {
		t.Error("a long row would be remembered")
	}
}
