package codefile

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// Informal usage columns: yes under "Single use" or "Used", 3 under "Uses left".

func usesSetterOf(name string) func(*csvRow, string) *wire.FieldError {
	switch name {
	case "single_use":
		return csvFlag(func(row *csvRow) *wire.Opt[bool] { return &row.single })
	case "once_per_customer":
		return csvFlag(func(row *csvRow) *wire.Opt[bool] { return &row.once })
	case "uses_left":
		return func(row *csvRow, cell string) *wire.FieldError {
			if row.analyzer.Type == wire.VoucherGift { // it may have been spent in part
				return csvLeftOrUsed(true)(row, cell)
			}
			if isZeroAsDash(cell) {
				cell = "0"
			}
			if isUnlimited(cell) && strings.Trim(cell, "-–— ") != "" { // a dash here may mean zero
				row.setUnlimited(cell)
				return nil
			}
			left, bad := row.count(cell)
			row.usesLeft = wire.Some(left)
			return bad
		}
	}
	return conditionSetterOf(name)
}

// csvUses parses a usage count or a yes/no flag.
func csvUses(row *csvRow, cell string) *wire.FieldError {
	if row.analyzer != nil && row.parseUsedFlag(cell) {
		return nil
	}
	if row.parseUsageRatio(cell) {
		return nil
	}
	if row.analyzer != nil && row.column.mayHaveSpent(cell) {
		row.usedMoney = deferredCell{row.column, cell}
		return nil
	}
	return countUses(row, cell)
}

func countUses(row *csvRow, cell string) *wire.FieldError {
	return csvCount(func(r *csvRow) *wire.Opt[int64] { return &r.out.Redemption.RedeemedQuantity })(row, cell)
}

// mayHaveSpent reports whether a usage cell looks like an amount. Some programs write one use as
// 1.0.
func (c *csvColumn) mayHaveSpent(cell string) bool {
	if _, plain := spelling.PlainDigits([]byte(cell)); plain {
		return false
	}
	f, problem := parseNumeral(cell)
	return problem == "" && !f.percent && (currenciesOf(f.currency) != "" || c.spends && f.currency == "" && (f.price || f.point.places == 2 || f.comma.places == 2))
}

// resolveUsedMoney parses such a cell as spend for a card and as a count otherwise. It runs before
// amounts are resolved.
func (row *csvRow) resolveUsedMoney() *wire.FieldError {
	used := row.usedMoney
	if used.column == nil {
		return nil
	}
	row.column = used.column
	kind := row.kindSoFar()
	if kind == wire.VoucherGift || kind == "" && row.discountType == "" && row.discount == nil && (row.analyzer.cardFile || slices.ContainsFunc(row.money, isCardAmount)) {
		return wire.PrefixField(used.column.header, setterOf("redeemed_amount")(row, used.cell))
	}
	return wire.PrefixField(used.column.header, countUses(row, used.cell))
}

// hasUnknownSpend reports whether a card is partly used by an unknown amount.
func (row *csvRow) hasUnknownSpend() bool {
	r := &row.out.Redemption
	return r.RedeemedQuantity.Or(0) > 0 && r.RedeemedAmount.Or(0) == 0 && r.Quantity != r.RedeemedQuantity
}

// csvPerCustomer parses the per-customer limit. POS systems write 0 for none.
func csvPerCustomer(row *csvRow, cell string) *wire.FieldError {
	if text := strings.TrimSpace(cell); row.analyzer != nil && (text == "0" || isMinusOne(text)) {
		return nil
	}
	return csvCount(func(r *csvRow) *wire.Opt[int64] { return &r.out.Redemption.PerCustomer })(row, cell)
}

// parseUsedFlag parses a yes/no usage flag. Digits are excluded, since they may be counts.
func (row *csvRow) parseUsedFlag(cell string) bool {
	yes, ok := spelling.YesNo(cell)
	if !ok || strings.ContainsAny(cell, digits) {
		return false
	}
	if yes {
		row.usedUp = cell
	}
	return true
}

// parseUsageRatio parses a count and limit (3/100, 5 of 10, 2 / ∞) and reports whether cell has that form.
func (row *csvRow) parseUsageRatio(cell string) bool {
	if row == nil || row.analyzer == nil {
		return false
	}
	used, limit, is := parseUsedOf(cell)
	if is {
		row.maxUses, row.out.Redemption.RedeemedQuantity = limit, wire.Some(used)
		if limit.Null && endsInNotAvailable(cell) {
			row.unknownLimit = cell
		}
	}
	return is
}

// looksUsedOf is the stricter check for unmapped cells. It rejects 03/28 and 24/7.
func looksUsedOf(cell string) bool {
	used, limit, is := parseUsedOf(cell)
	return is && (limit.Null || used <= limit.Value) && (used == 0 || !strings.HasPrefix(cell, "0"))
}

func parseUsedOf(cell string) (used int64, maxUses wire.Opt[int64], is bool) {
	if !strings.ContainsAny(cell, digits) {
		return 0, maxUses, false
	}
	for _, sign := range slices.Concat([]string{"/", " out of "}, vocabulary.Each(vocabulary.OfWords, " ", " ")) {
		before, after, found := strings.Cut(strings.TrimSpace(cell), sign)
		used, ok := spelling.PlainDigits([]byte(strings.TrimSpace(before)))
		limit, limited := spelling.PlainDigits([]byte(strings.TrimSpace(after)))
		if !found || !ok || !limited && !isUnlimited(after) {
			continue
		}
		if limited {
			return used, wire.Some(limit), true
		}
		return used, wire.Cleared[int64](), true
	}
	return 0, maxUses, false
}

// parseLimitPhrase parses a limit phrase: single use, 5 times, 1 per customer, first 50.
func (row *csvRow) parseLimitPhrase(cell string) bool {
	text, _ := withoutWords(strings.ToLower(strings.TrimSpace(cell)), vocabulary.BeforeLimitWords, "")
	if at := strings.LastIndexByte(text, ' '); at > 0 && vocabulary.IsName(vocabulary.BehindLimitWords, spelling.Fold(text[at+1:])) {
		text = strings.TrimSpace(text[:at])
	}
	each := false
	for _, by := range append(vocabulary.Each(vocabulary.PerWords, " ", " "), "/") {
		if before, subject, found := strings.Cut(text, by); found && vocabulary.Has(vocabulary.CustomerWords, subject) {
			text, each = strings.TrimSpace(before), true
		}
	}
	if at := strings.LastIndexByte(text, ' '); at > 0 && vocabulary.Has(vocabulary.EachWords, text[at+1:]) {
		text, each = strings.TrimSpace(text[:at]), true
	}
	for _, times := range slices.Concat([]string{"x"}, vocabulary.Each(vocabulary.TimesEnds, "-", ""), vocabulary.Each(vocabulary.TimesWords, " ", "")) {
		text = strings.TrimSuffix(strings.TrimSuffix(text, "."), times)
	}
	uses, ok := spelling.PlainDigits([]byte(strings.TrimSpace(text)))
	if !ok && (vocabulary.Has(vocabulary.OnceCells, spelling.Fold(cell)) || vocabulary.Has(vocabulary.OnceCells, spelling.Fold(text)) || each && vocabulary.Has(vocabulary.OneWords, text)) {
		uses, ok = 1, true
	}
	switch limits := &row.out.Redemption; {
	case !ok || uses <= 0:
		return false
	case each:
		limits.PerCustomer, limits.Quantity = wire.Some(uses), wire.Cleared[int64]()
	default:
		limits.Quantity = wire.Some(uses)
	}
	return true
}

// resolveUses derives limits from flags and remaining uses.
func (row *csvRow) resolveUses() *wire.FieldError {
	r := &row.out.Redemption
	if row.maxUses.Set {
		if r.Quantity.Set && r.Quantity != row.maxUses {
			return fieldErr(wire.KeyInvalidPayload, "", "has conflicting usage limits in two columns")
		}
		r.Quantity = row.maxUses
	}
	for _, f := range [...]struct {
		said  wire.Opt[bool]
		limit *wire.Opt[int64]
	}{{row.single, &r.Quantity}, {row.once, &r.PerCustomer}} {
		switch once := f.said.Or(false); {
		case once && f.limit.Set && (f.limit.Null || f.limit.Value != 1):
			return fieldErr(wire.KeyInvalidPayload, "", "is single-use in one column, but has a higher limit in another")
		case once:
			*f.limit = wire.Some[int64](1)
		case f.said.Set && f.limit == &r.Quantity && !f.limit.Set:
			r.Quantity = wire.Cleared[int64]()
		}
	}
	if bad := row.checkUsable(); bad != nil {
		return bad
	}
	left, ok := row.usesLeft.Get()
	if !ok {
		return nil
	}
	limit, limited := r.Quantity.Get()
	switch {
	case row.out.Type == wire.VoucherGift && !row.gift.Balance.Set:
		return fieldErr(wire.KeyInvalidPayload, "", "has uses left, but no remaining balance is given: set gift_balance")
	case limited && left > limit, limited && r.RedeemedQuantity.Set && r.RedeemedQuantity.Value != limit-left:
		return fieldErr(wire.KeyInvalidPayload, "", "has %d uses left, which conflicts with its usage limit and count", left)
	case limited:
		r.RedeemedQuantity = wire.Some(limit - left)
	case left == 0 && r.RedeemedQuantity.Or(0) == 0:
		r.Quantity, r.RedeemedQuantity = wire.Some[int64](1), wire.Some[int64](1)
	default:
		r.Quantity = wire.Some(left + r.RedeemedQuantity.Or(0))
	}
	return nil
}

// checkRemaining rejects a code marked as used without a count or balance, which would be imported as new.
func (row *csvRow) checkRemaining() *wire.FieldError {
	used := row.out.Redemption.RedeemedQuantity.Or(0) > 0
	spent := used || row.gift.Balance.Or(1) == 0 || row.card.Balance.Or(1) == 0
	known := used || row.gift.Balance.Set || row.card.Balance.Set || row.usesLeft.Set
	if (row.usedUp == "" || spent) && (row.usedPart+row.usedAt == "" || known) {
		return nil
	}
	if row.usedUp+row.usedPart == "" && row.out.Redemption.Quantity.Null { // unlimited, so still usable
		return nil
	}
	if row.usedPart == "" && row.isSingleUse() {
		row.out.Redemption.RedeemedQuantity = wire.Some[int64](1)
		return nil
	}
	return fieldErr(wire.KeyInvalidPayload, "", "is marked as used (%q), but the remainder is unknown: set gift_balance or redeemed_quantity",
		spelling.Truncate(cmp.Or(row.usedUp, row.usedPart, row.usedAt)))
}

// parseUsedAt parses a usage date such as "Redeemed at".
func (row *csvRow) parseUsedAt(cell string) bool {
	if row == nil || row.analyzer == nil || row.analyzer.Type == wire.VoucherGift || row.analyzer.Type == wire.VoucherLoyalty ||
		!slices.ContainsFunc(vocabulary.Words(row.column.header), func(word string) bool { return vocabulary.Has(vocabulary.UsedWords, word) }) {
		return false
	}
	if when := row.analyzer.readDate(cell); when.none || when.problem != "" || strings.Trim(cell, digits) == "" {
		return false
	}
	row.usedAt = cell
	return true
}

func (row *csvRow) isSingleUse() bool {
	kind := row.out.Type
	if kind == "" {
		kind = row.analyzer.Type
	}
	if kind != wire.VoucherDiscount && (kind != "" || row.discountType == "" && row.discount == nil) || row.gift.Amount.Set || row.gift.Balance.Set || row.card.Points.Set || row.card.Balance.Set {
		return false
	}
	limit := row.out.Redemption.Quantity
	if !limit.Set {
		limit = row.analyzer.Quantity
	}
	uses, limited := limit.Get()
	return !limit.Set || limited && uses == 1
}

// csvUsable parses remaining uses, an active flag or an expiration date.
func csvUsable(row *csvRow, cell string) *wire.FieldError {
	uses, plain := spelling.PlainDigits([]byte(strings.TrimSpace(cell)))
	switch {
	case isUnlimited(cell):
		row.setUnlimited(cell)
	case plain && uses > 1 && row.analyzer.Type == wire.VoucherGift: // or money
		return csvLeftOrUsed(true)(row, cell)
	case plain && uses > 1:
		row.usesLeft, row.usable = wire.Some(uses), deferredCell{row.column, cell}
	case plain && uses == 1 && row.analyzer.Type != wire.VoucherGift:
		row.usable = deferredCell{row.column, cell}
	case !row.parseLimitPhrase(cell):
		if f, problem := parseNumeral(cell); problem == "" && currenciesOf(f.currency) != "" {
			return csvMoneyIn(func(r *csvRow) *wire.Opt[int64] { return &r.gift.Balance })(row, cell)
		}
		return csvValid(row, cell)
	}
	return nil
}

// checkUsable rejects a number that may be total or remaining uses, and a 1 that may be "yes" or
// one use.
func (row *csvRow) checkUsable() *wire.FieldError {
	r := &row.out.Redemption
	if row.usable.column == nil {
		return nil
	}
	limit, clear := r.Quantity, r.Quantity.Set || r.RedeemedQuantity.Or(0) == 0
	if !row.usesLeft.Set {
		if !limit.Set {
			limit = row.analyzer.Quantity
		}
		clear = !limit.Set || limit == wire.Some[int64](1)
	}
	if clear {
		return nil
	}
	return wire.PrefixField(row.usable.column.header, csvLeftOrUsed(true)(nil, row.usable.cell))
}

// isZeroAsDash matches the accounting format for zero: a dash padded with spaces.
func isZeroAsDash(cell string) bool {
	return strings.TrimSpace(cell) == "-" && strings.HasSuffix(cell, " ")
}

// setUnlimited reads a cell that gives no limit. A placeholder such as n/a or -1 may also mean that the
// limit is unknown or exceeded, which resolveUnknownLimit handles.
func (row *csvRow) setUnlimited(cell string) {
	row.out.Redemption.Quantity = wire.Cleared[int64]()
	row.unknownLimit = ""
	if isNotAvailable(cell) || isMinusOne(cell) {
		row.unknownLimit = cell
	}
}

// isNoLimit is like isUnlimited but also accepts -1. It is not for remaining uses, where -1 may
// mean overuse.
func isNoLimit(cell string) bool {
	return isMinusOne(cell) || !strings.ContainsAny(cell, digits) && isUnlimited(cell)
}

func isMinusOne(cell string) bool { return strings.TrimSpace(cell) == "-1" }

func isUnlimited(cell string) bool {
	if isZeroAsDash(cell) || strings.EqualFold(strings.TrimSpace(cell), "nan") { // NaN is an empty cell
		return false
	}
	return spelling.IsPlaceholder(cell) && strings.Trim(cell, "? ") != "" || strings.TrimSpace(cell) == "∞" ||
		vocabulary.Has(vocabulary.UnlimitedCells, strings.ReplaceAll(strings.ToLower(strings.TrimSpace(cell)), " ", ""))
}

// resolveSpent reads the spend column as a usage count for a discount in a file of cards.
func (row *csvRow) resolveSpent() *wire.FieldError {
	isCard := row.out.Type == wire.VoucherGift || row.out.Type == wire.VoucherLoyalty || row.gift.Amount.Set || row.gift.Balance.Or(0) > 0
	isDiscount := row.discount != nil || row.discountType != "" || row.value != "" || row.out.Type == wire.VoucherDiscount
	if row.spent == "" || isCard || !isDiscount || row.out.Redemption.RedeemedQuantity.Set {
		return nil
	}
	times, ok := spelling.PlainDigits([]byte(strings.TrimSpace(row.spent)))
	if !ok {
		return csvSpent(row, row.spent)
	}
	row.out.Redemption.RedeemedQuantity = wire.Some(times)
	return nil
}
