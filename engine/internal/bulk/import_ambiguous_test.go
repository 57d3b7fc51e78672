package bulk

import (
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

func TestAmbiguousMoneyStopsAnImport(t *testing.T) {
	w := newWorld(t, 1)
	for _, c := range []struct{ file, kind, means, want string }{
		{"code,discount_type,discount_value,usage_limit\nFIVE,FIXED,5.50,100\n", wire.QuestionKind, wire.MeansAmount, `"amount_off":550`},
		{"code,type,value,usage_limit\nFIVE,FIXED,5.50,100\n", wire.QuestionKind, wire.MeansFixedPrice, `"fixed_amount":550`},
		{"code,discount,usage_limit\nTEN,10%,n/a\n", wire.QuestionLimit, wire.MeansOnce, `"quantity":1`},
		{"code,discount,usage_limit\nTEN,10%,k.A.\n", wire.QuestionLimit, wire.MeansUnlimited, `"quantity":null`},
		{"code,discount,usage_limit\nTEN,10%,-1\n", wire.QuestionLimit, wire.MeansOnce, `"quantity":1`},
		{"code,discount,usage_limit\nTEN,10%,-1\n", wire.QuestionLimit, wire.MeansUnlimited, `"quantity":null`},
		{"Name,Value,Value Type,Times Used In Total,Usage Limit Per Code\nTEN,-10.0,percentage,0,-1\n", wire.QuestionLimit, wire.MeansUnlimited, `"quantity":null`},
		{"code,discount,uses left\nTEN,10%,N/A\n", wire.QuestionLimit, wire.MeansOnce, `"quantity":1`},
	} {
		r := w.dry("", c.file, "")
		if len(r.Questions) != 1 || r.Questions[0].Kind != c.kind || len(r.Refused) == 0 {
			t.Errorf("%swant a blocking question about the %s: %s", c.file, c.kind, jsonOf(t, r))
			continue
		}
		q := r.Questions[0]
		w.hasAll(w.dry("", c.file, q.ID+"?"), `!"refused":[]`)
		at := slices.IndexFunc(q.Answers, func(a wire.ImportChoice) bool { return a.Means == c.means })
		w.hasAll(w.dry("", c.file, q.ID+q.Answers[at].ID), c.want, `"refused":[]`)
	}
	const voucherify = "Code,Voucher Type,Value,Discount Type,Redemption Limit\nFIVE,DISCOUNT_VOUCHER,5.50,FIXED,1\n"
	w.hasAll(w.dry("", voucherify, ""), `"fixed_amount":550`, `"refused":[]`, "costs 5.50 USD")
}

func TestAmbiguousLimitStopsAnImport(t *testing.T) {
	w := newWorld(t, 1)

	for _, file := range []string{
		"code,discount,Total usage\nTEN,10%,57\n",
		"code,discount,max uses,max uses per customer\nTEN,10%,100,-1\n",
	} {
		w.hasAll(w.dry("", file, ""), `!"refused":[]`)
	}
}

func TestNewProjectImportsNothingWhileQuestionsAreOpen(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Card ID,Card Unique Code,Current Balance,Sold\n11,6301180000000000011,$30.00,yes\n12,6301180000000000012,$50.00,no\n"
	_, _, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Format: jobs.FormatCSV}, strings.NewReader(file))
	w.Wants(err, wire.KeyInvalidPayload)
}

func TestColumnOfCurrenciesIsTheCurrency(t *testing.T) {
	w := newWorld(t, 1)
	for _, c := range []struct{ header, cell, want string }{
		{"currency_id", "CZK", "249.50 CZK"},
		{"iso", "czk", "249.50 CZK"},
		{"currency_id", "TRY", "249.50 TRY"},
		{"Batch", "TOP", "249.50 USD"},
	} {
		w.hasAll(w.dry("", "code,discount_type,discount_value,max_uses,"+c.header+"\nCDA2DAXQ,amount,249.50,1,"+c.cell+"\n", ""), `"largest":"`+c.want)
	}
}

func TestProductDiscountWarnsUntilProductsAreNamed(t *testing.T) {
	w := newWorld(t, 1)
	const file = "Code,Discount,Max uses,Type,applicable_to\nHAT50,50%,100,Product discount,\n"
	q := w.dry("", file, "").Questions[0]
	for fix, want := range map[string]string{"HAT50:expiration_date=2099-12-31": `"doubt"`, "HAT50:applicable_to=hat1": `!"doubt"`} {
		req := &ImportRequest{Format: jobs.FormatCSV, DryRun: true, ImportHints: wire.ImportHints{Answers: q.ID + "c", Fix: []string{fix}}}
		_, r, err := w.ImportFile(w.Context(), w.Call, req, strings.NewReader(file))
		w.OK(err)
		w.hasAll(r, want, `"codes_count":1`)
	}
}

func TestHistoryReportsAnOrderWithTooManyLines(t *testing.T) {
	w := newWorld(t, 1)
	order := func(number string, lines int) string {
		return number + ",a@x.example,paid,USD,600.00,2025-03-01 09:00:00 +0000,1,Cup,1.00\n" + strings.Repeat(number+",,,,,,1,Cup,1.00\n", lines-1)
	}
	const header = "Name,Email,Financial Status,Currency,Total,Created at,Lineitem quantity,Lineitem name,Lineitem price\n"
	got := w.history(header + order("1", coupon.OrderItemsMax) + order("2", coupon.OrderItemsMax+1))
	if !slices.Equal(got, []string{"2 invalid_order"}) || len(w.pastOrder("1").Items) != coupon.OrderItemsMax || w.pastOrder("2").Amount != 60000 {
		t.Errorf("reported %v, want only order 2, with both orders imported", got)
	}
}
