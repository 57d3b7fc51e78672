package codefile

import (
	"cmp"
	"math"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// numeral is a parsed number such as 1250, 12,5, $1,000.00 or 10 %. Its decimal separator may be
// ambiguous, as in 1,250.
type numeral struct {
	point, comma decimal // value under each decimal separator
	currency     string  // symbol or code, or ""
	percent      bool
	hasSeparator bool // has a separator, even if only zeros follow
	cents        bool // the header specifies minor units
	major        bool // major units regardless of the file
	price        bool // whole-price notation: 50,-
	handwritten  bool // the row looks handwritten, so either unit is possible
}

// decimal is digits / 10^places. ok is false for an impossible reading.
type decimal struct {
	digits int64
	places int
	ok     bool
}

func (d decimal) hasFraction() bool {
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

// scaled returns d × 10^digits and whether that is an integer within range.
func (d decimal) scaled(digits int) (int64, bool) {
	for ; d.places > digits; d.places-- {
		if d.digits%10 != 0 {
			return 0, false
		}
		d.digits /= 10
	}
	by := pow10(digits - d.places)
	return d.digits * by, d.digits <= money.AmountMax/by
}

// placesMax limits decimal places. Some databases write 50.000000.
const placesMax = 9

func pow10(n int) (p int64) {
	for p = 1; n > 0; n-- {
		p *= 10
	}
	return p
}

const (
	msgInvalidNumber = "is not a recognized number: write it like 1250 or 12.50"
	msgNegative      = "must not be negative"
)

// parseNumeral parses a number, or returns why it is invalid.
func parseNumeral(cell string) (f numeral, problem string) {
	text := strings.TrimFunc(cell, unicode.IsSpace)
	if f, ok := parseSimpleNumeral(text); ok { // fast path
		return f, ""
	}
	if text = spelling.ASCII(text); text != cell {
		text = strings.TrimFunc(text, unicode.IsSpace)
		if f, ok := parseIntegerNumeral(text); ok {
			return f, ""
		}
	}
	if strings.ContainsAny(text, "eE") {
		d, cut := parseScientific(text)
		if cut {
			return f, "was truncated by a spreadsheet: format the column as a number without decimals and save again"
		}
		if d.ok {
			return numeral{point: d, comma: d, hasSeparator: true}, ""
		}
	}
	// POS systems write .75
	if cents, cut := strings.CutPrefix(text, "."); cut && len(cents) == 2 && strings.Trim(cents, digits) == "" {
		text = "0" + text
	}
	behind := text != "" && text[0] >= '0' && text[0] <= '9' // C1042 is a customer
	text, f.currency, f.percent, f.price = withoutUnit(text)
	if strings.HasPrefix(text, "-") || strings.HasSuffix(text, "-") || strings.HasPrefix(text, "−") || strings.HasPrefix(text, "(") {
		return f, msgNegative
	}
	text = strings.TrimPrefix(text, "+")
	if small := minorUnitSymbols[strings.ToLower(f.currency)]; small != "" && behind {
		f.currency = small
	}
	f.point, f.comma = decimalOf(text, '.'), decimalOf(text, ',')
	if !f.point.ok && !f.comma.ok {
		return f, msgInvalidNumber
	}
	f.hasSeparator = strings.Trim(text, digits) != ""
	return f, ""
}

// parseSimpleNumeral parses the common forms 1250, 10% and 12.50.
func parseSimpleNumeral(text string) (f numeral, ok bool) {
	if strings.IndexByte(text, '-') >= 0 {
		return f, false
	}
	if whole, percent := strings.CutSuffix(text, "%"); percent {
		f, ok = parseIntegerNumeral(whole)
		f.percent = ok
		return f, ok
	}
	for _, places := range [...]int{1, 2} { // 1.250 may be a thousand
		at := len(text) - places - 1
		if at < 1 || text[at] != '.' && text[at] != ',' || len(text) > 15 {
			continue
		}
		whole, ok := spelling.PlainDigits([]byte(text[:at]))
		part, also := spelling.PlainDigits([]byte(text[at+1:]))
		if !ok || !also {
			return f, false
		}
		f.hasSeparator = true
		if d := (decimal{digits: whole*pow10(places) + part, places: places, ok: true}); text[at] == '.' {
			f.point = d
		} else {
			f.comma = d
		}
		return f, true
	}
	return parseIntegerNumeral(text)
}

func parseIntegerNumeral(text string) (f numeral, ok bool) {
	v, ok := spelling.PlainDigits([]byte(text))
	if !ok || len(text) > 15 || v < 0 {
		return f, false
	}
	d := decimal{digits: v, ok: true}
	return numeral{point: d, comma: d}, true
}

// withoutUnit strips a currency or percent sign from either end.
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
	if unit == "%" || vocabulary.Has(vocabulary.PercentUnits, strings.ToLower(unit)) {
		return number, "", true, price
	}
	return number, unit, false, price
}

// withoutOff strips the trailing words in "10% off" or "5 € Rabatt".
func withoutOff(after string) string {
	cells := strings.Fields(after)
	for len(cells) > 0 && vocabulary.Has(vocabulary.OffWords, strings.ToLower(strings.TrimSuffix(cells[len(cells)-1], "."))) {
		cells = cells[:len(cells)-1]
	}
	return strings.Join(cells, "")
}

// noCents strips whole-price notation such as ",-".
func noCents(after string) (rest string, ok bool) {
	rest = strings.TrimLeft(after, ",.")
	dashes := strings.TrimLeft(rest, "-–—")
	return dashes, len(after)-len(rest) == 1 && len(dashes) < len(rest)
}

// applyCurrency disambiguates 5.125 for currencies with three decimals.
func (f *numeral) applyCurrency(currency string) {
	if f.comma.ok && f.comma.places == 0 && f.point.places == 3 && exponent(currency) == 3 {
		f.comma.ok = false
	}
}

// decimalOf parses grouped digits, using mark as the decimal separator.
func decimalOf(text string, mark rune) (d decimal) {
	whole, fraction, has := strings.Cut(text, string(mark))
	if has && (strings.Trim(fraction, digits) != "" || fraction == "" || len(fraction) > placesMax) {
		return d
	}
	if whole == "" && fraction == "" || whole != "" && !validGrouping(whole) {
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

// validGrouping reports whether digits are ungrouped or in threes with one kind of separator. Indian
// grouping by twos is also valid.
func validGrouping(whole string) bool {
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

// minorUnitSymbols maps minor unit symbols, as in 50p, to keys of currencySymbols.
var minorUnitSymbols = map[string]string{"p": "pence", "pence": "pence", "¢": "¢", "c": "¢", "ct": "¢", "ct.": "¢", "cent": "¢", "cents": "¢"}

func (f *numeral) hasMinorSymbol() bool { return f.currency == "pence" || f.currency == "¢" }

// currencySymbols maps symbols to candidate currencies.
var currencySymbols = map[string]string{
	"€": "EUR", "euro": "EUR", "euros": "EUR", "£": "GBP EGP", "pound": "GBP EGP", "pounds": "GBP EGP", "¥": "JPY CNY", "￥": "JPY CNY", "円": "JPY", "元": "CNY", "zł": "PLN", "₹": "INR", "rs": "INR PKR LKR",
	"rs.": "INR PKR LKR", "r$": "BRL", "kč": "CZK", "korun": "CZK", "ft": "HUF", "forint": "HUF", "złotych": "PLN", "kronor": "SEK", "fr.": "CHF", "fr": "CHF", "sfr.": "CHF", "kr": "SEK NOK DKK ISK", "kr.": "SEK NOK DKK ISK", "₽": "RUB",
	"₺": "TRY", "tl": "TRY", "₴": "UAH", "₩": "KRW", "₪": "ILS", "₫": "VND", "฿": "THB", "₱": "PHP", "₦": "NGN", "lei": "RON", "leu": "RON", "лв": "BGN", "лв.": "BGN", "us$": "USD", "ca$": "CAD", "c$": "CAD", "a$": "AUD",
	"au$": "AUD", "nz$": "NZD", "hk$": "HKD", "s$": "SGD", "mx$": "MXN", "r": "ZAR", "$": "USD CAD AUD NZD HKD SGD MXN ARS CLP COP TWD",
	"pence": "GBP GIP", "¢": "EUR USD CAD AUD NZD HKD SGD ZAR",
}

// currenciesOf returns the space-separated candidate currencies for a symbol, or "".
func currenciesOf(sign string) string {
	if c, err := money.ParseCurrency(sign); err == nil {
		return c.String()
	}
	if all := currencySymbols[strings.ToLower(sign)]; all != "" {
		return all
	}
	const code = len("USD")
	if n := len(sign); n > code { // both symbol and code: $25.00 USD
		return cmp.Or(matchCurrency(sign[n-code:], sign[:n-code]), matchCurrency(sign[:code], sign[code:]))
	}
	return ""
}

// matchCurrency returns the currency code if it agrees with the symbol.
func matchCurrency(code, sign string) string {
	c, err := money.ParseCurrency(code)
	if err != nil || !vocabulary.Has(currenciesOf(strings.TrimSpace(sign)), c.String()) {
		return ""
	}
	return c.String()
}

// isZeroInCurrency matches the accounting format for zero: a dash next to a currency.
func isZeroInCurrency(cell string) bool {
	before, after, found := strings.Cut(cell, "-")
	if !found {
		return false
	}
	before, after = strings.TrimSpace(before), strings.TrimSpace(after)
	return (before == "") != (after == "") && currenciesOf(before+after) != ""
}

const optionalAmountColumns = " minimum_order_amount maximum_order_amount discount_amount_limit "

func isNoBound(cell string) bool {
	return !strings.ContainsAny(cell, digits) && (vocabulary.IsName(vocabulary.NoneCells, spelling.Fold(cell)) || isUnlimited(cell))
}
