package wire

import (
	"cmp"
	"math"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// numeral is a number as a person or a program wrote it: 1250, 12,5, $1,000.00, 10 %. Which of its
// marks begins the fraction may be open: 1,250 is a thousand or one and a quarter.
type numeral struct {
	point, comma decimal // what it is if the fraction begins with a point, or with a comma
	currency     string  // its sign or letters; "" for none
	percent      bool
	marked       bool // it has a mark, if only before zeros
	cents        bool // its column says that it is in the smallest unit
	major        bool // it is money as people write it, whatever the file has
	price        bool // it says that it has no cents: 50,-
	byPeople     bool // the row has words that no program writes: its unit may be either
}

// decimal is digits / 10^places. ok is false where a text cannot mean it.
type decimal struct {
	digits int64
	places int
	ok     bool
}

// fraction reports digits after the mark that are not zero.
func (d decimal) fraction() bool {
	return d.places > 0 && d.digits%pow10(d.places) != 0
}

func (d decimal) same(o decimal) bool {
	for ; d.places > 0 && d.digits%10 == 0; d.places-- {
		d.digits /= 10
	}
	for ; o.places > 0 && o.digits%10 == 0; o.places-- {
		o.digits /= 10
	}
	return d.digits == o.digits && d.places == o.places
}

// scaled is the number times 10^digits, if that is whole.
func (d decimal) scaled(digits int) (int64, bool) {
	for ; d.places > digits; d.places-- {
		if d.digits%10 != 0 {
			return 0, false
		}
		d.digits /= 10
	}
	by := pow10(digits - d.places)
	return d.digits * by, d.digits <= coupon.AmountMax/by
}

// placesMax is how many digits a fraction may have: some databases write 50.000000.
const placesMax = 9

func pow10(n int) (p int64) {
	for p = 1; n > 0; n-- {
		p *= 10
	}
	return p
}

const (
	noNumber    = "is not a recognized number: write it like 1250 or 12.50"
	notNegative = "must not be negative"
)

// parseFigure reads a number. wrong says why there is none.
func parseFigure(cell string) (f numeral, wrong string) {
	text := strings.TrimFunc(cell, unicode.IsSpace)
	if f, ok := usualFigure(text); ok { // nearly all
		return f, ""
	}
	if text = spelling.ASCII(text); text != cell {
		text = strings.TrimFunc(text, unicode.IsSpace)
		if f, ok := wholeFigure(text); ok {
			return f, ""
		}
	}
	if strings.ContainsAny(text, "eE") {
		d, cut := parseScientific(text)
		if cut {
			return f, "was truncated by a spreadsheet: format the column as a number without decimals and save again"
		}
		if d.ok {
			return numeral{point: d, comma: d, marked: true}, ""
		}
	}
	if cents, cut := strings.CutPrefix(text, "."); cut && len(cents) == 2 && strings.Trim(cents, digits) == "" { // as a till writes 0.75
		text = "0" + text
	}
	behind := text != "" && text[0] >= '0' && text[0] <= '9' // C1042 is a customer
	text, f.currency, f.percent, f.price = withoutUnit(text)
	if strings.HasPrefix(text, "-") || strings.HasSuffix(text, "-") || strings.HasPrefix(text, "−") || strings.HasPrefix(text, "(") {
		return f, notNegative
	}
	text = strings.TrimPrefix(text, "+")
	if small := smallSigns[strings.ToLower(f.currency)]; small != "" && behind {
		f.currency = small
	}
	f.point, f.comma = decimalOf(text, '.'), decimalOf(text, ',')
	if !f.point.ok && !f.comma.ok {
		return f, noNumber
	}
	f.marked = strings.Trim(text, digits) != ""
	return f, ""
}

// usualFigure reads the forms that nearly all cells have: 1250, 10% and 12.50.
func usualFigure(text string) (f numeral, ok bool) {
	if strings.IndexByte(text, '-') >= 0 {
		return f, false
	}
	if whole, percent := strings.CutSuffix(text, "%"); percent {
		f, ok = wholeFigure(whole)
		f.percent = ok
		return f, ok
	}
	for _, places := range [...]int{1, 2} { // 1.250 may be a thousand
		at := len(text) - places - 1
		if at < 1 || text[at] != '.' && text[at] != ',' || len(text) > 15 {
			continue
		}
		whole, ok := plainDigits([]byte(text[:at]))
		part, also := plainDigits([]byte(text[at+1:]))
		if !ok || !also {
			return f, false
		}
		f.marked = true
		if d := (decimal{digits: whole*pow10(places) + part, places: places, ok: true}); text[at] == '.' {
			f.point = d
		} else {
			f.comma = d
		}
		return f, true
	}
	return wholeFigure(text)
}

// wholeFigure reads digits and nothing else.
func wholeFigure(text string) (f numeral, ok bool) {
	v, ok := plainDigits([]byte(text))
	if !ok || len(text) > 15 || v < 0 {
		return f, false
	}
	d := decimal{digits: v, ok: true}
	return numeral{point: d, comma: d}, true
}

// withoutUnit takes a currency or a per cent sign from either end.
func withoutUnit(text string) (number, currency string, percent, price bool) {
	figures := func(c rune) bool { return c >= '0' && c <= '9' || strings.ContainsRune("+-−(", c) }
	begin := strings.IndexFunc(text, figures)
	end := strings.LastIndexAny(text, digits)
	if begin < 0 || end < begin {
		return text, "", false, false
	}
	before, after := text[:begin], text[end+1:]
	number = text[begin : end+1]
	if strings.HasPrefix(strings.TrimLeftFunc(after, unicode.IsSpace), "-") { // 10,00- or 10,-
		after = strings.TrimLeftFunc(after, unicode.IsSpace)[1:]
		number += "-"
	}
	if rest, ok := noCents(after); ok {
		number, after, price = number+after[:1]+"00", rest, true
	}
	after = withoutOff(after)
	unit := strings.Trim(strings.TrimFunc(before, unicode.IsSpace)+strings.TrimFunc(after, unicode.IsSpace), ")")
	if unit == "%" || hasWord(vocabulary.PercentUnits, strings.ToLower(unit)) {
		return number, "", true, price
	}
	return number, unit, false, price
}

// withoutOff cuts the words that say what a number is that a code takes off: 10% off, 5 € Rabatt.
func withoutOff(after string) string {
	cells := strings.Fields(after)
	for len(cells) > 0 && hasWord(vocabulary.OffWords, strings.ToLower(strings.TrimSuffix(cells[len(cells)-1], "."))) {
		cells = cells[:len(cells)-1]
	}
	return strings.Join(cells, "")
}

// noCents cuts ,- and its like, by which a price has no cents.
func noCents(after string) (rest string, ok bool) {
	rest = strings.TrimLeft(after, ",.")
	dashes := strings.TrimLeft(rest, "-–—")
	return dashes, len(after)-len(rest) == 1 && len(dashes) < len(rest)
}

// in leaves one meaning of 5.125 in a currency that has so many decimals.
func (f *numeral) in(currency string) {
	if f.comma.ok && f.comma.places == 0 && f.point.places == 3 && exponent(currency) == 3 {
		f.comma.ok = false
	}
}

// decimalOf reads digits with thousands marks, where mark begins the fraction.
func decimalOf(text string, mark rune) (d decimal) {
	whole, fraction, has := strings.Cut(text, string(mark))
	if has && (strings.Trim(fraction, digits) != "" || fraction == "" || len(fraction) > placesMax) {
		return d
	}
	if whole == "" && fraction == "" || whole != "" && !thousands(whole) {
		return d
	}
	for _, c := range whole + fraction {
		if c < '0' || c > '9' {
			continue
		}
		if d.digits > (math.MaxInt64-9)/10 {
			return decimal{}
		}
		d.digits = d.digits*10 + int64(c-'0')
	}
	d.places, d.ok = len(fraction), true
	return d
}

// thousands reports digits alone, or in groups of three with one kind of mark between them. In
// India the groups above the last have two.
func thousands(whole string) bool {
	group, groups, mark := 0, 0, rune(0)
	for i, c := range whole {
		if c >= '0' && c <= '9' {
			group++
			continue
		}
		if !strings.ContainsRune(".,'’ \u00a0\u202f\u2009", c) || mark != 0 && c != mark || whole[0] == '0' ||
			groups == 0 && (i == 0 || group > 3) || groups > 0 && group != 3 && group != 2 {
			return false
		}
		mark, group = c, 0
		groups++
	}
	return group > 0 && (groups == 0 || group == 3)
}

// smallSigns are what amounts in the smallest unit are written with, and their sign among currencySigns: 50p.
var smallSigns = map[string]string{"p": "pence", "pence": "pence", "¢": "¢", "c": "¢", "ct": "¢", "ct.": "¢", "cent": "¢", "cents": "¢"}

// isSmall reports an amount that says itself that it is in the smallest unit.
func (f *numeral) isSmall() bool { return f.currency == "pence" || f.currency == "¢" }

// currencySigns are what amounts are written with, and the currencies that it may be.
var currencySigns = map[string]string{
	"€": "EUR", "euro": "EUR", "euros": "EUR", "£": "GBP EGP", "pound": "GBP EGP", "pounds": "GBP EGP", "¥": "JPY CNY", "￥": "JPY CNY", "円": "JPY", "元": "CNY", "zł": "PLN", "₹": "INR", "rs": "INR PKR LKR",
	"rs.": "INR PKR LKR", "r$": "BRL", "kč": "CZK", "korun": "CZK", "ft": "HUF", "forint": "HUF", "złotych": "PLN", "kronor": "SEK", "fr.": "CHF", "fr": "CHF", "sfr.": "CHF", "kr": "SEK NOK DKK ISK", "kr.": "SEK NOK DKK ISK", "₽": "RUB",
	"₺": "TRY", "tl": "TRY", "₴": "UAH", "₩": "KRW", "₪": "ILS", "₫": "VND", "฿": "THB", "₱": "PHP", "₦": "NGN", "lei": "RON", "leu": "RON", "лв": "BGN", "лв.": "BGN", "us$": "USD", "ca$": "CAD", "c$": "CAD", "a$": "AUD",
	"au$": "AUD", "nz$": "NZD", "hk$": "HKD", "s$": "SGD", "mx$": "MXN", "r": "ZAR", "$": "USD CAD AUD NZD HKD SGD MXN ARS CLP COP TWD",
	"pence": "GBP GIP", "¢": "EUR USD CAD AUD NZD HKD SGD ZAR",
}

// currenciesOf returns the currencies that a sign may mean, parted by blanks; "" for none.
func currenciesOf(sign string) string {
	if c, err := coupon.ParseCurrency(sign); err == nil {
		return c.String()
	}
	if all := currencySigns[strings.ToLower(sign)]; all != "" {
		return all
	}
	const code = len("USD")
	if n := len(sign); n > code { // $25.00 USD says it twice
		return cmp.Or(bothOf(sign[n-code:], sign[:n-code]), bothOf(sign[:code], sign[code:]))
	}
	return ""
}

// bothOf is the currency with a code, if a sign may mean it.
func bothOf(code, sign string) string {
	c, err := coupon.ParseCurrency(code)
	if err != nil || !hasWord(currenciesOf(strings.TrimSpace(sign)), c.String()) {
		return ""
	}
	return c.String()
}

// isZeroInCurrency reports 0 as a spreadsheet shows money to accountants: a dash beside a currency.
func isZeroInCurrency(cell string) bool {
	before, after, found := strings.Cut(cell, "-")
	if !found {
		return false
	}
	before, after = strings.TrimSpace(before), strings.TrimSpace(after)
	return (before == "") != (after == "") && currenciesOf(before+after) != ""
}

// bounds are the columns of money that a code may be without.
const bounds = " minimum_order_amount maximum_order_amount discount_amount_limit "

// isNoBound reports a word that says so.
func isNoBound(cell string) bool {
	return !strings.ContainsAny(cell, digits) && (isName(vocabulary.NoneCells, foldName(cell)) || isUnlimited(cell))
}
