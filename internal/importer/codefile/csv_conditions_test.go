package codefile

import (
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this 10 dollars off come in as 10 euros.
func TestCurrencyOfAnImportedDiscount(t *testing.T) {
	const file = "code,discount_type,value,currency\nA,AMOUNT,1000,usd\nB,AMOUNT,1000,eur\nC,AMOUNT,1000,\nD,PERCENT,10,usd\n"
	got := understood(t, file, euros(), func(v *wire.VoucherImport) string { return v.Code + v.Discount.Currency })
	if got != "AUSD B C D" {
		t.Error(got)
	}
}

// Without this a discount for two products is one for all.
func TestProductsOfAnImportedDiscount(t *testing.T) {
	const file = "code,discount_type,value,applicable_to\nA,PERCENT,10,17|18\nB,,,17\nC,PERCENT,10,\n"
	got := understood(t, file, euros(), func(v *wire.VoucherImport) string { return string(v.Discount.AppendJSON(nil)) })
	if !strings.HasPrefix(got, `{"type":"PERCENT","effect":"APPLY_TO_ITEMS","percent_off":10,"applicable_to":[{"source_id":"17"},{"source_id":"18"}]} `+
		"(applicable_to needs a discount_type and a value in the same row) {") {
		t.Error(got)
	}
}

// Without this nobody can bring codes whose users are not in the file, whatever is accepted.
func TestUnknownPastUsers(t *testing.T) {
	const file = "code,discount_type,value,redemption_per_customer,redeemed_quantity\nA,AMOUNT,1000,1,12\nB,AMOUNT,1000,1,0\n"
	users := func(v *wire.VoucherImport) string { return strconv.FormatBool(v.Redemption.RedeemedBy != nil) }
	opts := euros()
	if got := understood(t, file, opts, users); got != "false false" {
		t.Error(got)
	}
	opts.Drop = []string{"redeemed_by"}
	if got := understood(t, file, opts, users); got != "true false" {
		t.Error(got)
	}
	// Who is known stays known.
	const some = "code,discount_type,value,redemption_per_customer,redeemed_quantity,redeemed_by\nA,AMOUNT,1000,1,2,\nB,AMOUNT,1000,1,2,17;18\nC,AMOUNT,1000,1,2,[]]\n"
	if got := understood(t, some, opts, func(v *wire.VoucherImport) string { return strconv.Itoa(len(*v.Redemption.RedeemedBy)) }); got != "0 2 0" {
		t.Error(got)
	}
}
