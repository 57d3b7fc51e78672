package codefile

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/columnname"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// setterOf returns the cell parser for a column of vocabulary.Codes, or nil for metadata.
// Informational columns are discarded.
func setterOf(name string) func(*csvRow, string) *wire.FieldError {
	switch name {
	case "code":
		return csvText(wire.CodeBytesMax, func(r *csvRow) *string { return &r.out.Code })
	case "voucher_type":
		return csvVoucherType
	case "type":
		return csvType
	case "value":
		return csvValue
	case "discount_type":
		return csvDiscountType
	case "discount_amount_limit":
		return csvMoneyIn(func(r *csvRow) *wire.Opt[int64] { return &r.amountLimit })
	case "discount_unit_type":
		return csvText(wire.IDBytesMax, func(r *csvRow) *string { return &r.unitType })
	case "discount_exclude_sale_items":
		return csvFlag(func(r *csvRow) *wire.Opt[bool] { return &r.excludeSaleItems })
	case "discount_unit_effect":
		return csvEffect
	case "currency":
		return csvCurrency
	case "category":
		return csvText(wire.TextBytesMax, func(r *csvRow) *string { return &r.out.Category })
	case "additional_info":
		return csvText(wire.TextBytesMax, func(r *csvRow) *string { return &r.out.AdditionalInfo })
	case wire.MeansPIN:
		return csvText(wire.TextBytesMax, func(r *csvRow) *string { return &r.out.PIN })
	case "has_pin":
		return csvHasPIN
	case "holder_id", "customer_id":
		return csvHolder
	case "holder_only":
		return csvFlag(func(r *csvRow) *wire.Opt[bool] { return &r.out.HolderOnly })
	case "discount":
		return csvDiscount
	case "validation_rules":
		return csvRule
	case "metadata":
		return csvMetadata
	}
	return stateSetterOf(name)
}

// csvRule parses the ID of a code's own validation rule.
func csvRule(r *csvRow, cell string) *wire.FieldError {
	if len(cell) > wire.IDBytesMax {
		return fieldErr(wire.KeyInvalidPayload, "", "is too long for a validation rule ID")
	}
	if cell != "" {
		r.out.ValidationRules = []string{cell}
	}
	return nil
}

// stateSetterOf is setterOf for balance, validity and status columns.
func stateSetterOf(name string) func(*csvRow, string) *wire.FieldError {
	switch name {
	case "gift_amount":
		return csvMoneyIn(func(r *csvRow) *wire.Opt[int64] { return &r.gift.Amount })
	case "gift_balance":
		return csvMoneyIn(func(r *csvRow) *wire.Opt[int64] { return &r.gift.Balance })
	case "loyalty_points":
		return csvAmount(func(r *csvRow) *wire.Opt[int64] { return &r.card.Points })
	case "loyalty_balance":
		return csvAmount(func(r *csvRow) *wire.Opt[int64] { return &r.card.Balance })
	case "start_date":
		return csvTime(0, func(r *csvRow) *wire.Time { return &r.out.StartDate })
	case "expiration_date":
		return csvTime(1, func(r *csvRow) *wire.Time { return &r.out.ExpirationDate })
	case "active":
		return csvFlag(func(r *csvRow) *wire.Opt[bool] { return &r.out.Active })
	case "redemption_quantity":
		return csvQuantity
	case "redemption_per_customer":
		return csvPerCustomer
	case "spent":
		return csvSpent
	case "status":
		return csvStatus
	case "blocked":
		return csvBlocked
	case "valid":
		return csvValid
	case "usable":
		return csvUsable
	case "unit":
		return csvUnit
	case "reported":
		return func(*csvRow, string) *wire.FieldError { return nil }
	case "refused":
		return csvUnsupported
	}
	return historySetterOf(name)
}

// csvUnsupported rejects unsupported restrictions (W4).
func csvUnsupported(_ *csvRow, cell string) *wire.FieldError {
	if spelling.IsNeutral(cell, true) {
		return nil
	}
	return notSupported("", "is %q, which is not supported and cannot be ignored", spelling.Truncate(cell))
}

// csvUnknown returns a parser for an unrecognized column whose name suggests a restriction.
func csvUnknown(zeros bool) func(*csvRow, string) *wire.FieldError {
	return func(row *csvRow, cell string) *wire.FieldError {
		if spelling.IsNeutral(cell, !zeros) || row != nil && row.analyzer != nil && isUnrestricted(cell) && !excludes(row.column.header) {
			return nil
		}
		known := ""
		if zeros {
			known = ", such as redemption_quantity for the usage limit"
		}
		return notSupported("", "is %q, which may affect the code's limits, expiration or balance, but the column is not recognized: use a supported name%s, or move it to metadata", spelling.Truncate(cell), known)
	}
}

// unrecognizedSetter returns a parser for an unrecognized column whose name suggests a restriction, usage or
// discount.
func unrecognizedSetter(header string, zeros bool) (set func(*csvRow, string) *wire.FieldError, needed bool) {
	switch {
	case vocabulary.IsName(vocabulary.DiscountNames, spelling.Fold(header)):
		return csvDiscount, true
	case vocabulary.IsName(vocabulary.AmountNames, spelling.Fold(header)):
		return csvAmbiguousAmount, true
	case vocabulary.IsName(vocabulary.OftenNames, spelling.Fold(header)):
		return csvLeftOrUsed(true), true
	case columnname.SuggestsUsage(header):
		return csvLeftOrUsed(zeros), true
	}
	return csvUnknown(zeros), false
}

// csvAmbiguousAmount rejects an ambiguous second amount column.
func csvAmbiguousAmount(_ *csvRow, cell string) *wire.FieldError {
	if spelling.IsNeutral(cell, true) {
		return nil
	}
	return notSupported("", "is %q, which is ambiguous: rename the column to discount, gift_amount (initial balance), "+
		"gift_balance (remaining balance), discount_amount_limit (maximum discount) or minimum_order_amount", spelling.Truncate(cell))
}

// csvLeftOrUsed returns a parser for a remaining or used figure of unknown unit.
func csvLeftOrUsed(zeros bool) func(*csvRow, string) *wire.FieldError {
	return func(row *csvRow, cell string) *wire.FieldError {
		if spelling.IsNeutral(cell, !zeros) || row.parseUsedAt(cell) || row.parseUsageRatio(cell) {
			return nil
		}
		return notSupported("", "is %q, which may mean remaining or used: rename the column to gift_balance (remaining "+
			"balance), redeemed_quantity (usage count), uses_left or redemption_quantity (usage limit)", spelling.Truncate(cell))
	}
}

// isUnrestricted reports whether cell means "all customers" or "all orders".
func isUnrestricted(cell string) bool {
	return vocabulary.Has(vocabulary.AllCells, spelling.Fold(cell))
}

// excludes reports whether header names an exclusion.
func excludes(header string) bool {
	return slices.ContainsFunc(vocabulary.Words(header), func(word string) bool {
		return vocabulary.HasPrefix(vocabulary.WithoutBegins, word) || vocabulary.Has(vocabulary.WithoutWords, word)
	})
}

// csvSpent rejects a usage figure that could be a count or an amount.
func csvSpent(row *csvRow, cell string) *wire.FieldError {
	if spelling.IsNeutral(cell, true) || row != nil && row.analyzer != nil && row.parseUsedFlag(cell) || row.parseUsageRatio(cell) {
		return nil
	}
	return notSupported("", "indicates that the code was used (%s), but may be a count or an amount: rename "+
		"the column to redeemed_quantity or redeemed_amount, or to redemption_quantity for a usage limit", spelling.Truncate(cell))
}

// csvStatus parses a status. Strict parsing accepts only active states.
func csvStatus(row *csvRow, cell string) *wire.FieldError {
	if row.analyzer != nil {
		return row.status(cell)
	}
	if spelling.IsActiveStatus(cell) {
		return nil
	}
	return notSupported("", "is %q, which is not recognized: use true or false in the column active", spelling.Truncate(cell))
}

func csvText(maxBytes int, at func(*csvRow) *string) func(*csvRow, string) *wire.FieldError {
	return func(row *csvRow, cell string) *wire.FieldError {
		if len(cell) > maxBytes {
			return fieldErr(wire.KeyInvalidPayload, "", "must have at most %d bytes", maxBytes)
		}
		*at(row) = cell
		return nil
	}
}

func csvAmount(at func(*csvRow) *wire.Opt[int64]) func(*csvRow, string) *wire.FieldError {
	return func(row *csvRow, cell string) *wire.FieldError {
		v, err := row.count(cell)
		if err == nil {
			*at(row) = wire.Some(v)
		}
		return err
	}
}

// csvCount is like csvAmount but ignores "unlimited" and placeholders.
func csvCount(at func(*csvRow) *wire.Opt[int64]) func(*csvRow, string) *wire.FieldError {
	count := csvAmount(at)
	return func(row *csvRow, cell string) *wire.FieldError {
		if _, plain := spelling.PlainDigits([]byte(cell)); !plain && row.analyzer != nil && (isUnlimited(cell) || spelling.IsPlaceholder(cell) && !strings.Contains(cell, "?")) {
			return nil
		}
		return count(row, cell)
	}
}

// csvTime returns a time parser. A bare date covers the whole day in the import's zone; pass days =
// 1 for an exclusive end.
func csvTime(days int, at func(*csvRow) *wire.Time) func(*csvRow, string) *wire.FieldError {
	return func(row *csvRow, cell string) *wire.FieldError {
		if row.analyzer != nil {
			return row.date(cell, days > 0, at)
		}
		cell = strings.TrimSpace(cell)
		if len(cell) == len(time.DateOnly) {
			if day, err := time.ParseInLocation(time.DateOnly, cell, row.zone); err == nil {
				*at(row) = wire.Time(day.AddDate(0, 0, days).UnixMilli())
				return nil
			}
		}
		v, err := wire.ParseTime(cell)
		if err != nil {
			return fieldErr(wire.KeyInvalidPayload, "", "%v or a date like 2026-11-23, not %q", err, spelling.Truncate(cell))
		}
		*at(row) = v
		return nil
	}
}

func csvFlag(at func(*csvRow) *wire.Opt[bool]) func(*csvRow, string) *wire.FieldError {
	return func(row *csvRow, cell string) *wire.FieldError {
		if row.analyzer != nil {
			return row.flag(cell, at)
		}
		v, err := strconv.ParseBool(strings.ToLower(strings.TrimSpace(cell)))
		if err != nil {
			return fieldErr(wire.KeyInvalidPayload, "", "must be true or false, not %q", spelling.Truncate(cell))
		}
		*at(row) = wire.Some(v)
		return nil
	}
}

// csvHolder parses the owner ID, ignoring 0 and placeholders.
func csvHolder(row *csvRow, cell string) *wire.FieldError {
	if spelling.IsPlaceholder(cell) || strings.TrimSpace(cell) == "0" {
		return nil
	}
	return csvText(wire.IDBytesMax, func(r *csvRow) *string { return &r.out.HolderID })(row, spelling.Whole(cell))
}

// csvDiscount parses a JSON discount, which exports use when columns cannot express it.
func csvDiscount(row *csvRow, cell string) *wire.FieldError {
	if !strings.HasPrefix(strings.TrimSpace(cell), "{") {
		if spelling.IsNeutral(cell, true) {
			return nil
		}
		return notSupported("", "is %q, not a JSON discount: rename the column to value, and put PERCENT or AMOUNT in the column discount_type", spelling.Truncate(cell))
	}
	row.discount, row.discountFromFix = new(wire.Discount), row.column != nil && row.column.fromFix
	if err := wire.Decode([]byte(cell), row.discount); err != nil {
		return fieldErr(wire.KeyInvalidPayload, "", "%v", err)
	}
	return nil
}

// csvQuantity parses a usage limit. As in exports, "null" and "unlimited" mean none.
func csvQuantity(row *csvRow, cell string) *wire.FieldError {
	switch strings.ToLower(strings.TrimSpace(cell)) {
	case "null", "unlimited":
		row.out.Redemption.Quantity = wire.Cleared[int64]()
		return nil
	}
	if row.analyzer != nil && isZeroAsDash(cell) {
		cell = "0"
	}
	_, plain := spelling.PlainDigits([]byte(cell))
	if row.analyzer != nil && isNoLimit(cell) {
		row.setUnlimited(cell)
		return nil
	}
	if !plain && (row.parseUsageRatio(cell) || row.analyzer != nil && row.parseLimitPhrase(cell)) {
		return nil
	}
	if row.analyzer != nil && !strings.ContainsAny(cell, digits) {
		return cellError(cell, "is not a usage limit: enter a number or unlimited")
	}
	v, err := row.count(cell)
	if err == nil && v == 0 && row.analyzer != nil {
		row.zero = row.column
		return nil
	}
	if err == nil {
		row.out.Redemption.Quantity = wire.Some(v)
	}
	return err
}

func csvCurrency(row *csvRow, cell string) *wire.FieldError {
	if row.gift.Currency = strings.ToUpper(strings.TrimSpace(cell)); row.analyzer != nil {
		row.gift.Currency = CurrencyOf(cell)
	}
	return wire.CheckCurrency(row.gift.Currency)
}

func csvMetadata(row *csvRow, cell string) *wire.FieldError {
	if err := row.out.Metadata.UnmarshalJSON([]byte(cell)); err != nil {
		return fieldErr(wire.KeyInvalidPayload, "", "must be a JSON object")
	}
	return nil
}

func csvEffect(row *csvRow, cell string) *wire.FieldError {
	for _, v := range wire.DiscountEffects {
		if strings.EqualFold(strings.TrimSpace(cell), v) {
			row.effect = v
			return nil
		}
	}
	return wire.CheckEnum(cell, wire.DiscountEffects)
}
