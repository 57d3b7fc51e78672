package codefile

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/columnname"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Headers with redundant words: Card balance, voucher_expiry_date, amount_cents.

const (
	// prefixableColumns lists columns whose meaning survives a prefix such as "card". Others do not: a
	// card's type may be "plastic", and a discount's limit an amount.
	prefixableColumns       = " value gift_balance currency expiration_date start_date active blocked status redeemed_quantity redemption_per_customer minimum_order_amount "
	prefixableCouponColumns = " discount_type redemption_quantity "
)

// shortHeader maps a header that extends a known name; ok is false otherwise. cents reports minor
// units.
func shortHeader(header string) (name string, m columnname.Meaning, cents, ok bool) {
	tokens, cents := withoutCentWords(vocabulary.Words(header))
	if n := len(tokens); inUTC(header) {
		tokens = tokens[:n-1]
	}
	only := false // coupon-only columns do not apply
	for len(tokens) > 1 && vocabulary.Has(vocabulary.ThingWords, tokens[0]) && !knownAmount(strings.Join(tokens, "")) {
		only = only || vocabulary.Has(vocabulary.CardThingWords, tokens[0])
		tokens = tokens[1:]
	}
	name = strings.Join(tokens, " ")
	if m = columnname.OfHeader(name, false); m.Name == "" {
		if own := lookupHeaderAlias(spelling.Fold(header)); own != "" {
			return name, columnname.Meaning{Name: own}, false, true
		}
		if uses := usageColumnOf(vocabulary.Words(header)); uses != "" {
			return name, columnname.Meaning{Name: uses}, false, true
		}
	}
	switch {
	case m.Name == "type" && !only && len(tokens) < len(vocabulary.Words(header)): // or the coupon's scope
		return name, columnname.Meaning{Name: "unit"}, false, true
	case cents:
		ok = isAmountColumn(m.Name, spelling.Fold(name))
	case len(tokens) == len(vocabulary.Words(header)) || name == "limit":
	case m.Name == "":
		ok = vocabulary.IsName(vocabulary.AmountNames, spelling.Fold(name))
	default:
		ok = vocabulary.Has(prefixableColumns, m.Name) || !only && vocabulary.Has(prefixableCouponColumns, m.Name)
	}
	return name, m, cents, ok
}

// withoutCentWords strips a suffix such as "in cents".
func withoutCentWords(tokens []string) (_ []string, cents bool) {
	n := len(tokens)
	switch {
	case n < 2 || !vocabulary.Has(vocabulary.CentWords, tokens[n-1]):
		return tokens, false
	case n > 2 && tokens[n-2] == "in":
		return tokens[:n-2], true
	}
	return tokens[:n-1], true
}

// inUTC matches headers such as "Expires (UTC)".
func inUTC(header string) bool {
	tokens := vocabulary.Words(header)
	return len(tokens) > 1 && vocabulary.Has(" utc gmt ", tokens[len(tokens)-1])
}

// usageColumnOf maps a phrase such as "Maximum number of uses per customer" to a column.
func usageColumnOf(tokens []string) string {
	const limit, use, past, persons, others = vocabulary.UsesLimitWords, vocabulary.UsesWords, vocabulary.UsesPastWords, vocabulary.UsesPersonWords, vocabulary.UsesOtherWords
	has := func(list string) bool {
		return slices.ContainsFunc(tokens, func(word string) bool { return vocabulary.Has(list, word) })
	}
	if slices.ContainsFunc(tokens, func(word string) bool { return !vocabulary.Has(limit+use+past+persons+others, word) }) {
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

// headerAliases holds aliases that are valid as headers but not as JSON fields.
var headerAliases = map[string]string{
	"unit":         vocabulary.UnitNames,
	"valid":        vocabulary.ValidNames,
	"gift_balance": vocabulary.CreditNames,
	"usable":       vocabulary.UsableNames,
}

func lookupHeaderAlias(folded string) string {
	for name, others := range headerAliases {
		if vocabulary.IsName(others, folded) {
			return name
		}
	}
	return ""
}

// knownAmount reports whether a name is recognized without shortening.
func knownAmount(folded string) bool {
	return vocabulary.IsName(vocabulary.DiscountNames, folded) || columnname.OfField(folded).Name != ""
}

const (
	cardColumns = " gift_amount gift_balance began "
)

func (c *csvColumn) isDiscount() bool {
	return c.name == "discount" || c.name == "discount_type" || vocabulary.IsName(vocabulary.DiscountNames, spelling.Fold(c.plain))
}

// resolveRemaining maps "Left" and "Used" columns, which hold amounts for cards.
func (v *VoucherCSV) resolveRemaining() {
	off := slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.isDiscount() })
	amount := v.analyzer.Type != wire.VoucherDiscount && slices.ContainsFunc(v.columns, func(c csvColumn) bool { return vocabulary.IsName(vocabulary.AmountNames, spelling.Fold(c.plain)) })
	left := slices.IndexFunc(v.columns, func(c csvColumn) bool {
		return c.name == "" && vocabulary.IsName(vocabulary.LeftNames, spelling.Fold(c.plain))
	})
	cards := !off && (v.analyzer.Type == wire.VoucherGift || v.analyzer.cardFile || v.has(cardColumns) || amount && left >= 0)
	if !cards && !off || v.analyzer.Type == wire.VoucherLoyalty {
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
		case c.name == "" && c.set == nil && vocabulary.IsName(vocabulary.ActivatedNames, spelling.Fold(c.plain)):
			c.name, c.set = "activated", csvActivated
		case c.name == "" && c.set == nil && vocabulary.IsName(vocabulary.LoadedNames, spelling.Fold(c.plain)):
			c.name = "kept"
		}
	}
}

// csvActivated parses a card's activation flag or date.
func csvActivated(row *csvRow, cell string) *wire.FieldError {
	if row.isDay(cell) {
		row.metadata = append(row.metadata, csvMember{row.column.key, cell})
		return nil
	}
	return row.flag(cell, func(r *csvRow) *wire.Opt[bool] { return &r.out.Active })
}

// csvSpentOf is csvSpent for cards. If the file has balances, the cell is metadata; see resolveSpent
// for discounts in such files.
func csvSpentOf(hasBalance bool) func(*csvRow, string) *wire.FieldError {
	spent := csvMoneyIn(func(r *csvRow) *wire.Opt[int64] { return &r.out.Redemption.RedeemedAmount })
	return func(row *csvRow, cell string) *wire.FieldError {
		if spelling.IsNeutral(cell, true) || row.parseUsedFlag(cell) {
			return nil
		}
		if hasBalance {
			row.spent, row.spentColumn = cell, row.column
			row.metadata = append(row.metadata, csvMember{row.column.key, cell})
			return nil
		}
		if f, problem := parseNumeral(cell); problem == "" && (f.currency != "" || f.hasSeparator) {
			return spent(row, cell)
		}
		return csvSpent(row, cell)
	}
}
