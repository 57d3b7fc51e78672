package wire

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// Names of columns that say more than they have to: Card balance, voucher_expiry_date, amount_cents.

const (
	// ofThings are the columns that mean the same behind such a word. A card's type may be plastic, and a discount's
	// limit money.
	ofThings  = " value gift_balance currency expiration_date start_date active blocked status redeemed_quantity redemption_per_customer minimum_order_amount "
	ofCoupons = " discount_type redemption_quantity "
)

// shortHeader finds the column that a longer name means; ok is false where nothing stands beside a name that is known. cents says
// that its money is in the smallest unit.
func shortHeader(header string) (name string, m meaning, cents, ok bool) {
	said, cents := withoutCentWords(words(header))
	if n := len(said); inUTC(header) {
		said = said[:n-1]
	}
	only := false // the name of a coupon's column would mean something else
	for len(said) > 1 && hasWord(vocabulary.ThingWords, said[0]) && !knownAmount(strings.Join(said, "")) {
		only = only || hasWord(vocabulary.CardThingWords, said[0])
		said = said[1:]
	}
	name = strings.Join(said, " ")
	if m = meaningOfColumn(name, false); m.name == "" {
		if own := columnOfFile(foldName(header)); own != "" {
			return name, meaning{name: own}, false, true
		}
		if uses := usesIn(words(header)); uses != "" {
			return name, meaning{name: uses}, false, true
		}
	}
	switch {
	case m.name == "type" && !only && len(said) < len(words(header)): // or where a coupon is for
		return name, meaning{name: "unit"}, false, true
	case cents:
		ok = unitOfMoney(m.name, foldName(name))
	case len(said) == len(words(header)) || name == "limit":
	case m.name == "":
		ok = isName(vocabulary.AmountNames, foldName(name))
	default:
		ok = hasWord(ofThings, m.name) || !only && hasWord(ofCoupons, m.name)
	}
	return name, m, cents, ok
}

// withoutCentWords cuts the last words of a name if they say that its money is in the smallest unit.
func withoutCentWords(said []string) (_ []string, cents bool) {
	n := len(said)
	switch {
	case n < 2 || !hasWord(vocabulary.CentWords, said[n-1]):
		return said, false
	case n > 2 && said[n-2] == "in":
		return said[:n-2], true
	}
	return said[:n-1], true
}

// inUTC reports a column whose moments are in UTC: Expires (UTC).
func inUTC(header string) bool {
	said := words(header)
	return len(said) > 1 && hasWord(" utc gmt ", said[len(said)-1])
}

// usesIn finds the column that a sentence means: Maximum number of uses per customer.
func usesIn(said []string) string {
	const limit, use, past, persons, others = vocabulary.UsesLimitWords, vocabulary.UsesWords, vocabulary.UsesPastWords, vocabulary.UsesPersonWords, vocabulary.UsesOtherWords
	has := func(list string) bool {
		return slices.ContainsFunc(said, func(word string) bool { return hasWord(list, word) })
	}
	if slices.ContainsFunc(said, func(word string) bool { return !hasWord(limit+use+past+persons+others, word) }) {
		return ""
	}
	switch each := has(" per each every ") && has(persons); {
	case each && (has(limit) || has(use)) && !has(past):
		return "redemption_per_customer"
	case has(persons):
	case has(limit) && (has(use) || has(past)):
		return "redemption_quantity"
	case has(past) && has(" number count times often "), has(use) && has(" count current far "):
		return "redeemed_quantity"
	}
	return ""
}

// columnsOfFiles are names that mean something above cells, and nothing as a field of JSON.
var columnsOfFiles = map[string]string{
	"unit":         vocabulary.UnitNames,
	"valid":        vocabulary.ValidNames,
	"gift_balance": vocabulary.CreditNames,
	"usable":       vocabulary.UsableNames,
}

// columnOfFile finds the column of columnsOfFiles; "" for none.
func columnOfFile(folded string) string {
	for name, others := range columnsOfFiles {
		if isName(others, folded) {
			return name
		}
	}
	return ""
}

// knownAmount reports a name that needs no shorter one.
func knownAmount(folded string) bool {
	return isName(vocabulary.DiscountNames, folded) || meaningOf(ofCode, folded).name != ""
}

const (
	// cardColumns are those that cards alone have.
	cardColumns = " gift_amount gift_balance began "
)

// isDiscount reports a column of what a code takes off.
func (c *csvColumn) isDiscount() bool {
	return c.name == "discount" || c.name == "discount_type" || isName(vocabulary.DiscountNames, foldName(c.plain))
}

// settleLeft finds what Left and Used say: of cards it is money.
func (v *VoucherCSV) settleLeft() {
	off := slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.isDiscount() })
	amount := v.how.Type != VoucherDiscount && slices.ContainsFunc(v.columns, func(c csvColumn) bool { return isName(vocabulary.AmountNames, foldName(c.plain)) })
	left := slices.IndexFunc(v.columns, func(c csvColumn) bool { return c.name == "" && isName(vocabulary.LeftNames, foldName(c.plain)) })
	cards := !off && (v.how.Type == VoucherGift || v.how.ofCards || v.has(cardColumns) || amount && left >= 0)
	if !cards && !off || v.how.Type == VoucherLoyalty {
		return
	}
	to := "gift_balance"
	if off {
		to = "uses_left"
	}
	if left >= 0 && !v.has(" gift_balance uses_left ") {
		c := &v.columns[left]
		c.name, c.set, c.needed = to, setterOf(to), to == "uses_left"
	}
	if !cards {
		return
	}
	for i := range v.columns {
		switch c := &v.columns[i]; {
		case c.name == "spent":
			c.set = csvSpentOf(v.has(" gift_balance "))
		case c.name == "" && c.set == nil && isName(vocabulary.ActivatedNames, foldName(c.plain)):
			c.name, c.set = "activated", csvActivated
		case c.name == "" && c.set == nil && isName(vocabulary.LoadedNames, foldName(c.plain)):
			c.name = "kept"
		}
	}
}

// csvActivated is for a column that says of a card whether it works, or since when.
func csvActivated(row *csvRow, cell string) *FieldError {
	if row.isDay(cell) {
		row.metadata = append(row.metadata, csvMember{row.column.key, cell})
		return nil
	}
	return row.flag(cell, func(r *csvRow) *Opt[bool] { return &r.out.Active })
}

// csvSpentOf is csvSpent for cards. Where the file says what they have left, it is a note; for a discount among them
// see settleSpent.
func csvSpentOf(told bool) func(*csvRow, string) *FieldError {
	spent := csvMoneyIn(func(r *csvRow) *Opt[int64] { return &r.out.Redemption.RedeemedAmount })
	return func(row *csvRow, cell string) *FieldError {
		if saysNothing(cell, true) || row.saysUsed(cell) {
			return nil
		}
		if told {
			row.spent, row.spentIn = cell, row.column
			row.metadata = append(row.metadata, csvMember{row.column.key, cell})
			return nil
		}
		if f, wrong := parseFigure(cell); wrong == "" && (f.currency != "" || f.marked) {
			return spent(row, cell)
		}
		return csvSpent(row, cell)
	}
}
