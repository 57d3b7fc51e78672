package dialect

import (
	"encoding/csv"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

var update = flag.Bool("update", false, "write what the samples became")

// Without this a shop's cards come in with another balance, its codes without their limits.
// Beside each sample stands what it must become.
func TestSamples(t *testing.T) {
	samples, err := filepath.Glob("testdata/*.csv")
	if err != nil {
		t.Fatal(err)
	}
	shown := map[string]bool{}
	for _, path := range samples {
		rows := sample(t, path)
		o := Recognise(rows[0])
		if o == nil {
			t.Errorf("%s is not recognised", path)
			continue
		}
		shown[o.Name()] = true
		if name := strings.TrimSuffix(filepath.Base(path), ".csv"); !strings.HasPrefix(name, o.Name()) {
			t.Errorf("%s is taken for %s", path, o.Name())
		}
		want := strings.TrimSuffix(path, ".csv") + ".txt"
		got := strings.Join(translate(o, rows[1:]), "\n") + "\n"
		if *update {
			if err := os.WriteFile(want, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if text, err := os.ReadFile(want); err != nil || string(text) != got {
			t.Errorf("%s became\n%s\nand not\n%s%v", path, got, text, err)
		}
	}
	for _, name := range Names() {
		if !shown[name] {
			t.Errorf("no sample in testdata is of %s", name)
		}
	}
}

// Without this a file is read by the places of its columns, or by their spelling.
func TestOrderAndSpellingOfColumnsMeanNothing(t *testing.T) {
	samples, err := filepath.Glob("testdata/*.csv")
	if err != nil {
		t.Fatal(err)
	}
	files := map[string][][]string{}
	for _, path := range samples {
		files[path] = sample(t, path)
	}
	suite.Check(t, func(t *rapid.T) {
		path := rapid.SampledFrom(samples).Draw(t, "file")
		rows := files[path]
		places := make([]int, len(rows[0]))
		for i := range places {
			places[i] = i
		}
		places = rapid.Permutation(places).Draw(t, "places")
		spell := rapid.SliceOfN(rapid.SampledFrom([]func(string) string{strings.ToUpper, strings.ToLower, func(s string) string {
			return strings.NewReplacer("_", " ", " ", "_").Replace(s)
		}}), len(places), len(places)).Draw(t, "spelling")
		moved := make([][]string, len(rows))
		for n, cells := range rows {
			for i, place := range places {
				cell := cells[place]
				if n == 0 {
					cell = spell[i](cell)
				}
				moved[n] = append(moved[n], cell)
			}
		}
		o := Recognise(moved[0])
		if o == nil {
			t.Fatalf("%s is not recognised by %q", path, moved[0])
		}
		want, got := translate(Recognise(rows[0]), rows[1:]), translate(o, moved[1:])
		if !strings.EqualFold(strings.Map(letters, strings.Join(want, "\n")), strings.Map(letters, strings.Join(got, "\n"))) {
			t.Fatalf("%s became\n%s\nand not\n%s", path, strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
		// Without some of its columns it says less, and nothing else.
		cut := rapid.IntRange(1, len(places)).Draw(t, "columns")
		for i := range moved {
			moved[i] = moved[i][:cut]
		}
		fewer := Recognise(moved[0])
		if fewer == nil || fewer.RejectReason() != "" {
			return
		}
		for n, cells := range moved[1:] {
			output, rejection := fewer.Row(cells)
			if all, no := Recognise(rows[0]).Row(rows[n+1]); rejection == "" && no == "" && output[0] != all[0] {
				t.Fatalf("row %d of %s has the code %s, not %s", n+1, path, output[0], all[0])
			}
		}
	})
}

// letters leaves out what the names of metadata are spelt with.
func letters(c rune) rune {
	if strings.ContainsRune("_ ", c) {
		return -1
	}
	return c
}

func sample(t *testing.T, path string) [][]string {
	t.Helper()
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	rows, err := csv.NewReader(file).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	return rows
}

// translate writes each row as its filled columns, then what is lost.
func translate(o *Origin, rows [][]string) (lines []string) {
	if why := o.RejectReason(); why != "" {
		return []string{"refused: " + why}
	}
	for _, cells := range rows {
		output, rejection := o.Row(cells)
		if rejection != "" {
			lines = append(lines, o.row.code()+" refused: "+rejection)
			continue
		}
		var input []string
		for i, cell := range output {
			if cell != "" {
				input = append(input, o.Columns()[i]+"="+cell)
			}
		}
		slices.SortFunc(input, func(a, b string) int { return strings.Compare(fold(a), fold(b)) })
		lines = append(lines, strings.Join(input, "; "))
	}
	lost := o.Lost()
	slices.SortFunc(lost, func(a, b Loss) int { return strings.Compare(fold(a.Column), fold(b.Column)) })
	for _, l := range lost {
		lines = append(lines, fmt.Sprintf("lost: %s, %d of them, first %s: %s", fold(l.Column), l.Rows, l.Code, l.Reason))
	}
	return lines
}

// Without this a list of somebody's own is read in the units of a shop system: 5000 for 50.00
// becomes 5000.00.
func TestGenericFiles(t *testing.T) {
	for _, header := range []string{
		"Code,Voucher Type,Active,Redemption Quantity,Redeemed Quantity,Gift Amount,Gift Balance,Currency,Holder Id,Created At,Discount Type,Value," +
			"Redemption Per Customer,Holder Only,Category,Additional Info,Metadata", // of codes.csv
		"code,voucher_type,value,discount_type,redemption_quantity", "Code,Balance,Website", "Code,Current balance", "Card Code,Card Balance,Currency",
		"Code,Issued value,Balance", "code,balance,to_email,to_name", "code,max_redemptions,times_redeemed,value,discount_type", "Coupon Code,Times Used,Value",
		"code", "value", "Coupon", "Code,Last used", "id,code,percent_off,duration", "post_title,discount_type",
	} {
		if o := Recognise(strings.Split(header, ",")); o != nil {
			t.Errorf("%s is taken for %s", header, o.Name())
		}
	}
}

// Without this --from with a slip reads a file in another way, or says nothing of a column that
// is not there.
func TestNamed(t *testing.T) {
	f := func(name, header, want string) {
		t.Helper()
		o, err := Named(name, strings.Split(header, ","))
		got := fmt.Sprint(err)
		if err == nil {
			got = o.Name()
		}
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s of %s: %s, want %s", name, header, got, want)
		}
	}
	f("WooCommerce", "post_title,discount_type", "woocommerce")
	f("woocommerce", "Code,Issued value,Order item ID", "woocommerce-gift-cards")
	f("talon one", "value", "talon-one")
	f("woocomerce", "code", `unknown system "woocomerce"; valid values: voucherify, shopify,`)
	f("talon-one", "code,limit", "the code column of Talon.One coupons (value) is missing from the header: code, limit")
}

// Without this the codes of a file without their limits work once, and nobody is told.
func TestMissingLimits(t *testing.T) {
	f := func(header string, want bool) {
		t.Helper()
		if got := strings.Contains(strings.Join(Recognise(strings.Split(header, ",")).Notes(), ";"), "are single-use"); got != want {
			t.Errorf("%s: told is %t", header, got)
		}
	}
	f("post_title,coupon_amount", true)
	f("post_title,coupon_amount,usage_limit", false)
	f("code,voucher_type,redemption_limit", false)
	f("gan", false)
}

// Without this a column that one code loses takes the minimum away from all others.
func TestOnlyWhatCannotBeCarriedOverIsDropped(t *testing.T) {
	rows := [][]string{{"Name", "Value", "Value Type", "Minimum Purchase Requirements", "Times Used In Total"},
		{"SPRING5", "-5.0", "fixed_amount", "30.0", "12"}, {"TWO", "-5.0", "fixed_amount", "2", "12"}}
	o := Recognise(rows[0])
	o.Drop(3)
	got := strings.Join(translate(o, rows[1:]), "\n")
	const rest = "Redeemed Quantity=12; Value=5; Voucher Type=DISCOUNT_VOUCHER"
	if want := "Code=SPRING5; Discount Type=AMOUNT; Minimum Order Amount=30; " + rest + "\nCode=TWO; Discount Type=AMOUNT; " + rest; got != want {
		t.Errorf("%s\nwant\n%s", got, want)
	}
}

// Without this a card that was overdrawn has money again, and what a spreadsheet made of a file is refused.
func TestAmountsAsSpreadsheetsWriteThem(t *testing.T) {
	f := func(header, row, want string) {
		t.Helper()
		got := strings.Join(translate(Recognise(strings.Split(header, ";")), [][]string{strings.Split(row, ";")}), "\n")
		if !strings.Contains(got, want) {
			t.Errorf("%s became %s, want %s", row, got, want)
		}
	}
	const cards, discounts = "number;balance;expiration_date;recipient_email", "Name;Value;Value Type;Minimum Purchase Requirements;Times Used In Total"
	f(cards, "A;(5.00);;", `refused: balance is "(5.00)": a card balance cannot be negative`)
	f(cards, "A;5,00-;;", "a card balance cannot be negative")
	f(cards, "A;5,00 €;;", "Gift Balance=5€")
	f(discounts, "A;(15.0);percentage;;0", "Value=15;")
	f(discounts, "A;-15,0;percentage;30,0;0", "Minimum Order Amount=30;")
	f(discounts, "A;-15;percentage;30 EUR;0", "Minimum Order Amount=30EUR;")
	f(discounts, "A;-15;percentage;3 items;0", `refused: has the minimum "3 items"`)
	f(cards, "A;１２．５０;;", "Gift Balance=12.5;")
	f(cards, "A;12,5000;;", "Gift Balance=12.5;")
	f(cards, "A;12,500;;", `refused: balance is "12,500": write a number like 1250.00`)
	f(discounts, "A;-15;percentage;;1,250", "Redeemed Quantity=1250;")
	f("value;limitval;discount_limitval;discount_counter", "A;0;50,00;17,50", "Gift Balance=32.5;")
	f(discounts, "A;-15;percentage;;１２", "Redeemed Quantity=12;")
	f(discounts, "A;-15;percentage;;1.5", `refused: Times Used In Total is "1.5": write a whole number like 1250`)
	f(discounts, "A;-15;percentage;3;0", "lost: minimumpurchaserequirements, 1 of them, first A: may be an amount or a number of items")
}

// Without this a card that works is locked, or one ends a day later, since somebody has opened the file in a spreadsheet
// or a program has made fractions of its numbers.
func TestStatesAndDatesAsSpreadsheetsWriteThem(t *testing.T) {
	f := func(header, row, want string) {
		t.Helper()
		got := strings.Join(translate(Recognise(strings.Split(header, ";")), [][]string{strings.Split(row, ";")}), "\n")
		if !strings.Contains("; "+got+";", want) {
			t.Errorf("%s became %s, want %s", row, got, want)
		}
	}
	const cards = "number;balance;expiration_date;recipient_email"
	f(cards, "A;5;46392;", "; Expiration Date=2027-01-05T00:00:00;")
	f(cards, "A;5;05.01.2027;", "; Expiration Date=05.01.2027 00:00:00;")
	f(cards+";Remarks", "A;5;46392.5;;seen", "; Expiration Date=2027-01-05T12:00:00;")
	f("code;reduction_amount;id_cart_rule;id_customer;date_to;active", "A;5;7;31.0;46661;1.0", "Active=true; Code=A; Discount Type=AMOUNT; Expiration Date=2027-10-01T00:00:00; Holder Source Id=31;")
	f("code;reduction_amount;id_cart_rule;active", "A;5;7;WAHR", "Active=true;")
	f("code;reduction_percent;id_cart_rule;free_shipping;active", "A;5;7;FALSCH;ＴＲＵＥ", "Voucher Type=DISCOUNT_VOUCHER;")
	const mageworx = "Card Code;Card Amount;Card Balance;Card Status"
	f(mageworx, "A;5;5;1.0", "; Code=A; Gift Amount=5; Gift Balance=5; Voucher Type")
	f(mageworx, "A;5;5;3", "; Active=false;")
	f(mageworx, "A;5;5;Aktiv", "; Status=Aktiv;")
	f("post_title;coupon_amount;discount_type;post_status", "A;5;percent;publish.", "; Status=publish.;")
	f("ｐｏｓｔ＿ｔｉｔｌｅ;coupon_amount;discount_type;post_status", "A;5;percent;ｐｕｂｌｉｓｈ", "; Code=A; Discount Type=PERCENT; Value=5; Voucher Type")
}

// Without this a least order of 4000 yen is one of 40.00 dollars, codes without any condition are refused for one, and a
// code that is not for some products is for all.
func TestConditionsOfOtherShops(t *testing.T) {
	f := func(header, row, want string) {
		t.Helper()
		got := strings.Join(translate(Recognise(strings.Split(header, ";")), [][]string{strings.Split(row, ";")}), "; ")
		if !strings.Contains("; "+got+";", want) || strings.Contains(got, "lost: ") != strings.Contains(want, "lost: ") {
			t.Errorf("%s became %s, want %s", row, got, want)
		}
	}
	const stripe = "code;times_redeemed;max_redemptions;restrictions"
	f(stripe+".minimum_amount;restrictions.minimum_amount_currency", "A;0;;4000;jpy", "; Minimum Order Amount=4000JPY;")
	f("code;times_redeemed;max_redemptions;minimum_amount_currency;minimum_amount", "A;0;;usd;4000", "; Minimum Order Amount=4000USD;")
	f(stripe+".minimum_amount;restrictions.minimum_amount_currency", "A;0;;4000;5", "refused: has a minimum amount in the currency 5")
	f(stripe+".minimum_amount;restrictions.minimum_amount_currency", "A;0;;;jpy", "; Code=A; Redeemed Quantity=0;")
	f(stripe, `A;0;;{"first_time_transaction": false, "minimum_amount": null}`, "; Code=A;")
	f(stripe, `A;0;;{'first_time_transaction': False, 'minimum_amount': None}`, "; Code=A;")
	f(stripe, `A;0;;{"first_time_transaction": true, "minimum_amount": null}`, "; lost: restrictions,")
	f(stripe, `A;0;;{"first_time_transaction": false, "minimum_amount": 4000}`, "; lost: restrictions,")

	const woo = "post_title;coupon_amount;discount_type;"
	f(woo+"exclude_product_ids", "A;5;fixed_cart;17,18", "; Without Products=17|18;")
	f(woo+"exclude_product_ids", "A;5;percent;17,18", "; lost: excludeproductids,")
	f(woo+"exclude_product_ids", "A;5;fixed_product;17,18", "; lost: excludeproductids,")
	f(woo+"exclude_product_SKUs", "A;5;percent;TEA", "; lost: excludeproductskus,")
	f(woo+"product_SKUs;exclude_product_SKUs", "A;5;fixed_cart;;TEA", "; lost: excludeproductskus,")
}

// Without this the discounts or the balances of a whole file are lost, or each row is refused by itself, since somebody
// left out a column that is often empty. What the other columns say is still there, or one sentence says what lacks.
func TestIgnoredColumns(t *testing.T) {
	samples, err := filepath.Glob("testdata/*.csv")
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range samples {
		rows := sample(t, path)
		name := Recognise(rows[0]).Name()
		for i, column := range rows[0] {
			header := slices.Delete(slices.Clone(rows[0]), i, i+1)
			o, err := Named(name, header)
			if err != nil || o.RejectReason() != "" {
				continue
			}
			for _, cells := range rows[1:] {
				if len(cells) != len(rows[0]) {
					continue
				}
				if _, rejection := o.Row(slices.Delete(slices.Clone(cells), i, i+1)); rejection != "" {
					continue
				}
				for to := noTarget + 1; to < targetsEnd; to++ {
					if o.row.out[to] != "" && !slices.Contains(o.targets, to) {
						t.Errorf("%s without %s loses %s %s", path, column, targetNames[to], o.row.out[to])
					}
				}
			}
		}
	}

	f := func(name, header, cells, want string) {
		t.Helper()
		o, err := Named(name, strings.Split(header, ","))
		if err != nil {
			t.Fatal(err)
		}
		got := o.RejectReason()
		if got == "" {
			got = translate(o, [][]string{strings.Split(cells, ",")})[0]
		}
		if got != want {
			t.Errorf("%s of %s:\n got %s\nwant %s", name, header, got, want)
		}
	}
	f("stripe-coupons", "id,amount_off,currency,max_redemptions,times_redeemed", "TEN,1000,eur,5,1",
		"Code=TEN; Currency=eur; Discount Type=AMOUNT; Redeemed Quantity=1; Redemption Quantity=5; Value=1000; Voucher Type=DISCOUNT_VOUCHER")
	f("stripe-coupons", "id,percent_off,max_redemptions,times_redeemed", "TEN,10,5,1",
		"Code=TEN; Discount Type=PERCENT; Redeemed Quantity=1; Redemption Quantity=5; Value=10; Voucher Type=DISCOUNT_VOUCHER")
	f("stripe-coupons", "id,currency,max_redemptions,times_redeemed", "TEN,eur,5,1", "the file has no column percent_off or amount_off: include it in the export")
	if o := Recognise([]string{"id", "currency", "max_redemptions", "times_redeemed", "valid"}); o == nil || o.RejectReason() == "" {
		t.Errorf("a file of coupons without what they give is read as %+v", o)
	}
	f("prestashop", "id_cart_rule,code,reduction_amount", "1,TEN,10.00", "Code=TEN; Discount Type=AMOUNT; Value=10; Voucher Type=DISCOUNT_VOUCHER")
	f("shopify-gift-cards", "Code,Last Characters,Initial Value,Currency", "ABCD,abcd,50,EUR", "the file has no column Balance: include it in the export")
	f("talon-one", "value,limitval,discount_limitval,recipientintegrationid", "ABCD,1,50,ann",
		"ABCD refused: has a balance, but the column discount_counter (amount spent) is missing: include it in the export")
}
