package codefile

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// saidOf tells of a code all that its row says.
func saidOf(v *wire.VoucherImport) string {
	text := v.Code
	if d := v.Discount; d != nil {
		switch {
		case d.PercentOff.Set:
			text += fmt.Sprintf("-%d%%", d.PercentOff.Value/100)
		case d.AmountOff.Set:
			text += fmt.Sprintf("-%d%s", d.AmountOff.Value, d.Currency)
		}
	}
	if v.Gift != nil {
		text += fmt.Sprintf("=%d%s", v.Gift.Balance.Or(v.Gift.Amount.Or(0)-v.Redemption.RedeemedAmount.Or(0)), v.Gift.Currency)
		if v.Gift.Amount.Set {
			text += fmt.Sprintf("/%d", v.Gift.Amount.Value)
		}
	}
	r := &v.Redemption
	if r.Quantity.Set || r.RedeemedQuantity.Set {
		limit := "∞"
		if n, limited := r.Quantity.Get(); limited {
			limit = fmt.Sprint(n)
		} else if !r.Quantity.Set {
			limit = ""
		}
		text += fmt.Sprintf(" %d/%s", r.RedeemedQuantity.Or(0), limit)
	}
	if r.PerCustomer.Set {
		text += fmt.Sprintf(" each%d", r.PerCustomer.Value)
	}
	for _, at := range []wire.Time{v.StartDate, v.ExpirationDate} {
		if at != 0 {
			text += " " + strings.TrimSuffix(strings.TrimSuffix(at.String(), ":00.000Z"), "T00:00")
		}
	}
	if !v.Active.Or(true) {
		text += " off"
	}
	return text + string(v.Metadata)
}

func utcEuros() wire.ImportReading { return wire.ImportReading{Currency: "EUR", Zone: "UTC"} }

// shopList reads a list and compares what it says. A want that ends with … is the beginning.
func shopList(t *testing.T, file, want string) {
	t.Helper()
	got := understood(t, file, utcEuros(), saidOf)
	if begin, open := strings.CutSuffix(want, "…"); got != want && !(open && strings.HasPrefix(got, begin)) {
		t.Errorf("%q:\n got %s\nwant %s", file, got, want)
	}
}

// Without this a list is refused for what a database, a screen or a person writes where a code has no end, or for
// the month on a card.
func TestExpirationFormats(t *testing.T) {
	for _, none := range []string{`\N`, "(null)", "[NULL]", "<null>", "NaT", "No", "False", "nein", "∞", "ongoing", "kein", "aucune"} {
		shopList(t, "Code,Discount,Expires\nA,10%,"+none+"\n", "A-10%")
	}
	for _, month := range []string{"12/2028", "12.2028", "2028-12", "2028/12", "Dec 2028", "Dezember 2028", "December, 2028", "Dec-28", "dic-28", "Dec '28"} {
		shopList(t, "Code,Discount,Expires\nA,10%,\""+month+"\"\n", "A-10% 2029-01-01")
		shopList(t, "Code,Discount,Valid from\nA,10%,\""+month+"\"\n", "A-10% 2028-12-01")
	}
	for _, moment := range []string{
		"2028-12-31 23:59+00", "2028-12-31 23:59:00+00", "2029-01-01 00:59+01", "31.12.2028 23:59 Uhr", "Dec 31, 2028 at 11:59 pm", "31/12/2028 11:59 p. m.", "31/12/2028 11:59 p.m.",
	} {
		shopList(t, "Code,Discount,Expires\nA,10%,\""+moment+"\"\n", "A-10% 2028-12-31T23:59")
	}
	for _, problems := range []string{"Dec 28", "12/28", "13/2028", "yes", "2028"} {
		shopList(t, "Code,Discount,Expires\nA,10%,"+problems+"\n", fmt.Sprintf(`(Expires is %q, which is not a recognized date…`, problems))
	}
}

// Without this a shop's own names for the kinds of its discounts are refused, or one for some products is for all.
func TestKindsOfDiscountsInWords(t *testing.T) {
	kind := func(words, want string) {
		t.Helper()
		shopList(t, "Code,Type,Amount\nA,"+words+",12.50\n", want)
	}
	for _, words := range []string{"% off", "percent discount", "Percentage off", "Percentage discount", "Percent off entire order", "percent_off", "by_percent", "Prozentual", "Prozentrabatt", "Prozentualer Warenkorbrabatt", "%"} {
		kind(words, "A-12%")
	}
	for _, words := range []string{"€ off", "Fixed discount", "Fixed cart discount", "fixed_cart", "cart_fixed", "Flat", "Flat discount", "Amount off order", "Festbetrag", "Fester Betrag", "Fester Warenkorbrabatt", "Fester Rabatt auf den Warenkorb", "Money off", "fixed amount off", "Montant fixe"} {
		kind(words, "A-1250")
	}
	kind("Gift card", "A=1250/1250")
	kind("Store credit", "A=1250/1250")
	kind("Geschenkkarte", "A=1250/1250")
	for _, words := range []string{"Fixed product discount", "Fester Produktrabatt", "Amount off products", "by_fixed", "Free shipping", "Buy X get Y", "Percentage off shipping", "buy_x_get_y"} {
		kind(words, fmt.Sprintf("(Type has the unknown value %q; valid values: DISCOUNT_VOUCHER…", words))
	}
	shopList(t, "Code,Type,Amount\nA,fixed,5.50\n", "(Type is \"fixed\": use AMOUNT…")
}

// Without this the minus of a discount, or a currency that is said twice, costs the row.
func TestNegativeDiscounts(t *testing.T) {
	shopList(t, "Code,Discount\nA,-10%\nB,−5 €\nC,€12.50 EUR\nD,EUR 3\n", "A-10% B-500 C-1250 D-300")
	shopList(t, "Code,Discount type,Value\nA,percent,-10\nB,amount,-5.50\n", "A-10% B-550")
	shopList(t, "Card,Balance\nA,$25.00 USD\nB,-5.00\nC,$25.00 EUR\n", `A=2500USD (Balance is "-5.00", which must not be negative) (Balance is "$25.00 EUR", which has an unrecognized currency…`)
}

// Without this the list of a small shop is refused, whose columns say Left and Used.
func TestCardBalanceColumns(t *testing.T) {
	shopList(t, "Gift card,Amount,Used,Left\nA,€50,€12.50,€37.50\nB,€50,€0,€50\n", `A=3750/5000{"Used":"€12.50"} B=5000/5000{"Used":"€0"}`)
	shopList(t, "Code,Gift value,Remaining,Spent\nA,50.00,12.50,37.50\nB,50.00,50.00,0.00\n", `A=1250/5000{"Spent":"37.50"} B=5000/5000`)
	shopList(t, "Gift card,Amount,Redeemed\nA,€50,€12.50\nB,€50,€0\n", "A=3750/5000 B=5000/5000")
	shopList(t, "Gift card,Amount,Redeemed\nA,€50,3\n", "refused: Redeemed indicates that the code was used (3)…")
	shopList(t, "Gift Card #,Amt Remaining,Exp\nA,€25.50,12/2028\n", "A=2550 2029-01-01")
	shopList(t, "Number,Balance\nA-1,25.50\n", "A-1=2550")
	shopList(t, "Code,Discount,Limit,Remaining\nA,10%,100,88\nB,10%,1,0\n", "A-10% 12/100 B-10% 1/1")
	shopList(t, "Gift card,Left,Used\nA,25.50,yes\n", `(is marked as used ("yes"), but the remainder is unknown…`)
	if got := codesOf(t, wire.VoucherGift, "Code,Value,Remaining\nA,50.00,12.50\n"); got != "A=1250" {
		t.Error(got)
	}
	shopList(t, "Code,Value,Remaining\nA,50,12.50\n", `refused: Remaining is "12.50", which may mean remaining…`)
}

// Without this a number of cents becomes a hundred times the money.
func TestCentsInTheHeader(t *testing.T) {
	for _, name := range []string{"balance_cents", "Balance (cents)", "Balance in cents", "balanceCents", "Guthaben in Cent"} {
		shopList(t, "Card,"+name+"\nA,5000\nB,1250.0\n", "A=5000 B=1250")
	}
	shopList(t, "Card,Balance_cents,Minimum amount\nA,5000,12.50\n", "A=5000")
	shopList(t, "Code,Type,amount_cents\nA,fixed amount,500\nB,percentage,10\n", "A-500 B-10%")
}

// Without this a code that may be used a hundred times can be used once, since the cell says both numbers.
func TestUsesAndTheirLimitInOneCell(t *testing.T) {
	for _, name := range []string{"Usage", "Used", "Uses", "Usage / Limit", "Times used"} {
		shopList(t, "Code,Discount,"+name+"\nA,10%,3/100\nB,10%,0 / 1\nC,10%,5 of 10\nD,10%,2 / ∞\n", "A-10% 3/100 B-10% 0/1 C-10% 5/10 D-10% 2/∞")
	}
	shopList(t, "Code,Discount,Used,Limit\nA,10%,3/100,100\nB,10%,3/100,50\n", "A-10% 3/100 (has conflicting usage limits…")
}

// Without this the words of shops, screens and databases for the same few columns have to be written anew.
func TestMoreNamesOfColumns(t *testing.T) {
	shopList(t, "Codes,Typ,Wert,Verwendet\nA,Rabattgutschein,10 %,3 von 100\nB,Geschenkgutschein,€50,\n", "A-10% 3/100 B=5000/5000")
	shopList(t, "Code,Percentage,Max usage,Current usage,Uses per customer\nA,10,100,0,1\n", "A-10% 0/100 each1")
	shopList(t, "Code,Prozent,Max antal användningar,Antal använda\nA,10,100,4\n", "A-10% 4/100")
	shopList(t, "Code,Discount Value,Discount type,Total Uses Allowed,Used count\nA,10,percent,100,4\n", "A-10% 4/100")
	shopList(t, "voucher_code,voucher_value,voucher_discount_type,voucher_status,voucher_expiry_date\nA,10,percent,active,2028-12-31\n", "A-10% 2029-01-01")
	shopList(t, "Card number,Card type,Card balance,Card status,Card expiry,Activation Date,Last Activity\nA,Plastic,12.50,active,2028-12-31,2026-01-04,2026-05-01\n",
		`A=1250 2029-01-01{"Activation Date":"2026-01-04","Card type":"Plastic","Last Activity":"2026-05-01"}`)
	shopList(t, "Gutscheinnummer;Restwert;Ausstellungswert;Letzte Buchung\nA;12,50;50,00;04.01.2026\n", "line 1: the header row…")
	shopList(t, "Gutscheinnummer,Restwert,Ausstellungswert,Letzte Buchung\nA,12.50,50.00,04.01.2026\n", `A=1250{"Ausstellungswert":"50.00","Letzte Buchung":"04.01.2026"}`)
	shopList(t, "Code,Discount,Activation date\nA,10%,2028-01-01\n", "refused: the unrecognized column Activation date…")
}

// Without this a code for everybody and everything is refused, as if it were for somebody alone.
func TestColumnsThatLimitNothing(t *testing.T) {
	shopList(t, "Code,Discount,Applies to,Customer eligibility,Countries\nA,10%,All products,Everyone,All\nB,10%,Entire order,All customers,any\n", "A-10%…")
	shopList(t, "Code,Discount,Applies to\nA,10%,Shoes\n", `refused: Applies to is "Shoes"…`)
	shopList(t, "Code,Discount,Product\nA,10%,Shoes\nB,10%,\n", `refused: Product is "Shoes", which may be a product restriction…`)
	shopList(t, "Code,Discount,Product\nA,10%,All products\n", `A-10%{"Product":"All products"}`)
	shopList(t, "Card,Balance,Product\nA,12.50,Gift card S\n", `A=1250{"Product":"Gift card S"}`)
	shopList(t, "Code,Discount,Excluded brands\nA,10%,all\n", `refused: Excluded brands is "all"…`)
	shopList(t, "Code,Discount,Used\nA,10%,all\n", "refused: Used indicates that the code was used (all)…")
}

// Without this a code that is to start later can be used at once, or is off for ever.
func TestCodesThatStartLater(t *testing.T) {
	shopList(t, "Code,Discount,Valid from,Status\nA,10%,2028-01-01,Scheduled\nB,10%,,Upcoming\nC,10%,,Live\nD,10%,,running\nE,10%,,Entwurf\n", "A-10% 2028-01-01 B-10% off C-10% D-10% E-10% off")
}

// Without this a code that was deleted or is over works again, since the way out of the refusal drops the column that says it.
func TestInactiveCodes(t *testing.T) {
	for _, name := range []string{"Deleted", "Expired?", "Archived", "is_deleted", "Inactive", "Gelöscht", "Cancelled"} {
		shopList(t, "Code,Discount,"+name+"\nA,10%,yes\nB,10%,no\nC,10%,\n", "A-10% off B-10% C-10%")
	}
	for _, name := range []string{"Deleted at", "disabled_at", "Cancelled at"} {
		shopList(t, "Code,Discount,"+name+"\nA,10%,2026-01-31\nB,10%,\nC,10%,NULL\n", "A-10% off B-10% C-10%")
	}
	for _, name := range []string{"Valid", "is_valid", "Gültig"} {
		shopList(t, "Code,Discount,"+name+"\nA,10%,false\nB,10%,yes\nC,10%,2028-12-31\n", "A-10% off B-10% C-10% 2029-01-01")
	}
	shopList(t, "Code,Discount,Active,Valid\nA,10%,yes,no\n", "A-10% off")
	shopList(t, "Code,Discount,Expired\nA,10%,2028-12-31\n", "A-10% 2029-01-01")
	for _, period := range []string{"01/01/2028 - 12/31/2028", "1.1.2028–31.12.2028", "2028-01-01 to 2028-12-31", "Jan 1, 2028 - Dec 31, 2028"} {
		shopList(t, "Code,Discount,Validity\nA,10%,\""+period+"\"\n", "A-10% 2028-01-01 2029-01-01")
	}
	shopList(t, "Code,Discount,Validity\nA,10%,30 days\n", `(Validity is "30 days", which is relative to a date that the row lacks: set its start or expiration date)`)
	shopList(t, "Code,Discount,Valid\nA,10%,on Mondays\n", "refused: Valid is \"on Mondays\"…")
}

// Without this 10 is an amount where the next cell says that it is per cent, and a limit in words is none.
func TestUnitsAndLimitsInWords(t *testing.T) {
	for _, name := range []string{"Unit", "Einheit", "Art", "Discount unit"} {
		shopList(t, "Code,Value,"+name+"\nA,10,%\nB,5.50,EUR\nC,7.50,€\nD,20,Prozent\n", "A-10% B-550 C-750 D-20%")
	}
	shopList(t, "Code,Discount,Coupon type\nA,10%,Seasonal\n", `A-10%{"Coupon type":"Seasonal"}`)
	shopList(t, "Coupon,Coupon type,Amount\nA,Percentage discount,10\n", "A-10%")
	shopList(t, "Card,Balance,Art\nA,12.50,Plastik\n", `A=1250{"Art":"Plastik"}`)
	shopList(t, "Code,Discount,Usage limit\nA,10%,one time\nB,10%,Single use\nC,10%,5x\nD,10%,1 per customer\nE,10%,100 uses\n", "A-10% 0/1 B-10% 0/1 C-10% 0/5 D-10% 0/∞ each1 E-10% 0/100")
	shopList(t, "Code,Discount,Usage limit\nA,10%,1 each\nB,10%,1x per klant\nC,10%,eenmalig\nD,10%,onbeperkt\n", "A-10% 0/∞ each1 B-10% 0/∞ each1 C-10% 0/1 D-10% 0/∞")
	shopList(t, "Code,Discount,Usage limit\nA,10%,several\n", `(Usage limit is "several", which is not a usage limit…`)
	for _, name := range []string{"Max. Redemptions per Coupon", "Maximum number of uses", "Number of times this code can be used in total, max"} {
		shopList(t, "Code,Discount,\""+name+"\"\nA,10%,100\n", "A-10% 0/100")
	}
	for _, name := range []string{"Max. Redemptions per Customer", "Uses per user", "Limit of uses per customer"} {
		shopList(t, "Code,Discount,"+name+"\nA,10%,1\n", "A-10% each1")
	}
	shopList(t, "Code,Discount,Limit,Number of times used\nA,10%,100,4\n", "A-10% 4/100")
	shopList(t, "Code,Discount,Number of uses\nA,10%,100\n", "refused: Number of uses is…")
	shopList(t, "Codice buono,Importo,Residuo\nA,50.00,12.50\n", "A=1250/5000")
	shopList(t, "Code,Store credit,Customer email\nA,€25.00,ann@shop.example\n", "A=2500")
}

// Without this the 50 euros of a list that a person wrote are half of one, as they are for a program that counts cents.
func TestInformalIntegers(t *testing.T) {
	shopList(t, "Gift card code,Value\nA,50\nB,25\n", `refused: Value is "50" in line 2, and the unit of amounts is ambiguous…`)
	shopList(t, "Code,Type,Value\nA,Fixed discount,5\n", `refused: Value is "5" in line 2, and the unit of amounts…`)
	for _, code := range []string{"Code", "Coupon code", "promo_code", "card number"} { // as docs/reference/import-formats.md has it
		shopList(t, code+",Type,Value\nA,AMOUNT,500\n", "A-500")
	}
	shopList(t, "Code,Value,Unit\nA,5,EUR\nB,10,%\n", "A-500 B-10%")
	shopList(t, "Code,Type,Value\nA,€ off,5\nB,% off,10\nC,Dollar amount,5\n", `A-500 B-10% (Value is "5", which is not in EUR…`)
	shopList(t, "Code,Discount,Times used,Limit per customer\nA,10%,-,unlimited\nB,10%,n/a,–\n", "A-10% B-10%")
}

// Without this the headers that tills, agencies and programming interfaces write are refused, or a moment in UTC is one of the shop.
func TestHeadersOfPOSAndAPIExports(t *testing.T) {
	shopList(t, "Voucher #,Amount,Redeemed Amount,Outstanding\nA,€100.00,€40.00,€60.00\n", "A=6000/10000")
	shopList(t, "Certificate Number,Face Value,Balance Due\nA,50.00,37.50\n", `A=3750{"Face Value":"50.00"}`)
	shopList(t, "Gift Voucher No,Value\nA,€50\n", "A=5000/5000")
	shopList(t, "Gift Voucher No,Balance,Used (Y/N)\nA,€50,N\n", "A=5000")
	shopList(t, "code,initial_value,current_value,disabled\nA,100.0,40.5,False\n", `A=4050{"initial_value":"100.0"}`)
	shopList(t, "Code,Value Type,Value\nA,percentage,-10.0\n", "A-10%")
	shopList(t, "Code,Amount Type,Amount\nA,percent,10\n", "A-10%")
	shopList(t, "Card number,Balance,Activated\nA,12.50,2026-01-04\nB,12.50,no\nC,12.50,yes\n", `A=1250{"Activated":"2026-01-04"} B=1250 off C=1250`)
	shopList(t, "Code,Discount type,Value\nA,fixed amount,-5.0\n", "refused: Value is \"5.0\" in line 2, and the unit of amounts is ambiguous. Use --amounts major for 5.00 EUR…")
	opts := utcEuros()
	opts.Zone = "Europe/Berlin"
	for _, name := range []string{"Expires (UTC)", "Expires UTC", "Redeem By (GMT)"} {
		if got := understood(t, "Code,Discount,"+name+"\nA,10%,2028-12-31 22:59\nB,10%,2028-12-31T23:59:00+01:00\nC,10%,2028-12-31\n", opts, saidOf); got != "A-10% 2028-12-31T22:59 B-10% 2028-12-31T22:59 C-10% 2028-12-31T23:00" {
			t.Errorf("%s: %s", name, got)
		}
	}
}

// Without this the lists of shops in other countries are refused for the names of dates and states.
func TestDatesAndStatesInOtherLanguages(t *testing.T) {
	for _, names := range []string{
		"Fecha inicio,Fecha fin", "Début,Fin", "Startdatum,Einddatum", "Início,Fim", "Startdato,Udløber", "Attivo dal,Data fine", "Beginnt am,Endet am",
	} {
		shopList(t, "Code,Discount,"+names+"\nA,10%,2028-01-01,2028-12-31\n", "A-10% 2028-01-01 2029-01-01")
	}
	for _, state := range []string{"Annulée", "Expirée", "Scaduta", "Cancelada"} {
		shopList(t, "Carte,Solde,Statut\nA,12.50,"+state+"\n", "A=1250 off")
	}
	shopList(t, "Carte,Solde,Statut\nA,0.00,Épuisée\n", "A=0")
	shopList(t, "Kartennummer,Guthaben,Gesperrt am,Bestellnr.\nA,12.50,01.03.2026,10023\nB,12.50,,\n", `A=1250 off{"Bestellnr.":"10023"} B=1250`)
}

// Without this a code for thirty days works for ever, and who means 10 per cent is asked in which unit money is.
func TestUnderspecifiedColumns(t *testing.T) {
	shopList(t, "Code,Discount,Start,Duration\nA,10%,2028-01-01,30 days\n", `refused: Duration is "30 days", which may affect the code's limits…`)
	shopList(t, "Code,Discount,Limit,Period\nA,10%,1,per month\n", `refused: Period is "per month"…`)
	const what = ", without a unit: write 10 % or 10 EUR, or rename the column to gift_amount for gift cards)"
	shopList(t, "Code,Discount\nA,10\nB,15%\n", `(Discount is "10"`+what+" B-15%")
	shopList(t, "Code,Value,Currency\nA,10,EUR\n", `(Value is "10"`+what)
	shopList(t, "Gift card,Value,Times used\nA,€50,3\n", "A=5000/5000 3/") // which is refused where no balance stands
}

// Without this a limit for each customer is a note, since its name speaks of customers.
func TestBooleanCustomerColumns(t *testing.T) {
	shopList(t, "Code,Discount,Einmalig pro Kunde\nA,10%,ja\n", "A-10% each1")
	shopList(t, "Code,Discount,Stammkunden\nA,10%,nein\n", "refused: the unrecognized column Stammkunden…")
	shopList(t, "Code,Discount,Kunde nur einmal\nA,10%,ja\n", `refused: Kunde nur einmal is "ja", which may affect the code's limits…`)
	shopList(t, "Code,Discount,Kunde nur einmal\nA,10%,nein\n", `A-10%{"Kunde nur einmal":"nein"}`)
	shopList(t, "Code,Discount,Once per customer,Total limit,Uses so far\nA,10%,Yes,500,0\n", "A-10% 0/500 each1")
	shopList(t, "Card no,Denomination,Activated,Balance,PIN\nA,50,Y,12.50,1234\n", `A=1250{"Denomination":"50","PIN":"1234"}`)
	if got := understood(t, "Code,Points balance\nA,120\n", utcEuros(), func(v *wire.VoucherImport) string {
		return fmt.Sprint(v.LoyaltyCard != nil && v.LoyaltyCard.Balance.Value == 120)
	}); got != "true" {
		t.Error(got)
	}
}
