package codefile

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// finish builds the fields that depend on several columns.
func (row *csvRow) finish() *wire.FieldError {
	if bad := row.finishMetadata(); bad != nil {
		return bad
	}
	if bad := row.resolveUses(); bad != nil {
		return bad
	}
	if bad := row.checkRemaining(); bad != nil {
		return bad
	}
	if row.disabled || row.notYet && row.out.StartDate == 0 {
		row.out.Active = wire.Some(false)
	}
	if row.hasInitialBalance && !row.gift.Balance.Set && !row.card.Balance.Set {
		return fieldErr(wire.KeyInvalidPayload, "", "is the initial balance, so the remaining balance is unknown")
	}
	points, gift := row.card.Points.Or(0)+row.card.Balance.Or(0), row.gift.Amount.Set || row.gift.Balance.Or(0) > 0
	if row.analyzer != nil && row.out.Type == "" && gift && row.discountType == wire.DiscountPercent {
		return fieldErr(wire.KeyInvalidPayload, "", "has both a percentage discount and a card balance: set voucher_type")
	}
	untyped := row.analyzer != nil && row.out.Type == "" && row.card.Balance.Set // a loyalty card by default
	if untyped && points > 0 && (row.discountType != "" || row.discount != nil) {
		return fieldErr(wire.KeyInvalidPayload, "", "has both a discount and a points balance: set voucher_type")
	}
	switch {
	// exports write 0 for codes without points
	case row.out.Type == wire.VoucherLoyalty || points > 0 || untyped && row.analyzer.Type == wire.VoucherLoyalty:
		return row.finishLoyaltyCard()
	case row.out.Type == wire.VoucherGift || gift:
		return row.finishGift()
	case row.analyzer != nil && row.analyzer.Type != wire.VoucherGift && row.out.Redemption.RedeemedAmount.Or(0) > 0 && !row.out.Redemption.RedeemedQuantity.Set && (row.discount != nil || row.value != ""):
		return fieldErr(wire.KeyInvalidPayload, "redeemed_amount", "is an amount spent, but discounts count uses: set redeemed_quantity, or set voucher_type to GIFT_VOUCHER for a card")
	case row.discount != nil && row.discountType == "" && row.value == "":
		row.out.Discount = row.discount
		if row.analyzer != nil {
			row.setCurrency(row.discount)
		}
	case row.discount != nil:
		return fieldErr(wire.KeyInvalidPayload, "discount", "is defined twice, in discount and in discount_type or value")
	case row.discountType != "" || row.value != "":
		return row.finishDiscount()
	case row.out.Type == "" && row.gift.Balance.Set: // an empty card
		return row.finishGift()
	case untyped && row.analyzer.Type == "":
		return row.finishLoyaltyCard()
	}
	return nil
}

func (row *csvRow) finishLoyaltyCard() *wire.FieldError {
	if bad := row.checkTiers(); bad != nil {
		return bad
	}
	if row.gift.Currency != "" {
		return notSupported("currency", "is only for gift cards; points have no currency")
	}
	var err *wire.FieldError
	row.card.Points, err = row.amountOr(row.card.Points)
	if row.card.Points.Set || row.card.Balance.Set {
		row.out.LoyaltyCard = &row.card
	}
	return err
}

// checkTiers rejects a card that would lose its tier or reward.
func (row *csvRow) checkTiers() (first *wire.FieldError) {
	for _, t := range row.deferred {
		if t.column.name != tierColumn {
			continue
		}
		bad := wire.PrefixField(t.column.header, notSupported("", "is %q, which cannot be carried over: loyalty cards are imported with "+
			"points only, without tiers or rewards. To keep it as text, rename the column to %s%s", spelling.Truncate(t.cell), metadataPrefix, t.column.key))
		if row.analyzer.analyzing {
			row.analyzer.recordLoss(t.column, t.cell, row.line, bad.Error())
		}
		if first == nil {
			first = bad
		}
	}
	return first
}

func (row *csvRow) finishGift() *wire.FieldError {
	var err *wire.FieldError
	row.gift.Amount, err = row.amountOr(row.gift.Amount)
	if row.gift.Amount.Set || row.gift.Balance.Set {
		row.out.Gift = &row.gift
		// A balance implies the origin. A used card without a balance gets no origin, so it is
		// rejected rather than imported at full value.
		if row.gift.Origin == "" && !row.gift.Balance.Set && row.analyzer != nil && row.analyzer.Answered() && !row.hasUnknownSpend() {
			row.gift.Origin = wire.OriginBrought
		}
	}
	return err
}

// checkBalance rejects a card with an empty balance cell, which would otherwise be imported at full
// value.
func (v *VoucherCSV) checkBalance(row *csvRow, cells []string) string {
	if row.analyzer == nil {
		return ""
	}
	kind, has, column := row.out.Type, row.gift.Balance.Set, "gift_balance"
	if kind == "" {
		kind = row.analyzer.Type
	}
	if kind == wire.VoucherLoyalty {
		has, column = row.card.Balance.Set, "loyalty_balance"
	}
	coupon := row.out.Discount != nil || row.out.LoyaltyCard != nil || row.out.Redemption.Quantity.Set
	if has || kind == wire.VoucherDiscount || kind == "" && coupon {
		return ""
	}
	return v.missingBalanceMessage(column, cells)
}

// missingBalanceMessage returns the message for a missing balance, or "" if the file lacks the column.
func (v *VoucherCSV) missingBalanceMessage(column string, cells []string) string {
	at := slices.IndexFunc(v.columns, func(c csvColumn) bool { return c.name == column })
	if at < 0 {
		return ""
	}
	result := "empty"
	if at < len(cells) && cells[at] != "" {
		result = fmt.Sprintf("%q", spelling.Truncate(cells[at]))
	}
	return v.columns[at].header + " is " + result + ": enter the remaining balance, or 0 for an empty card"
}

// amountOr returns a card's initial balance from its own column, or else the value column.
func (row *csvRow) amountOr(own wire.Opt[int64]) (wire.Opt[int64], *wire.FieldError) {
	if row.value == "" || own.Set && row.analyzer == nil {
		return own, nil
	}
	v, err := row.numericValue(0)
	if err != nil {
		return own, wire.PrefixField("value", err)
	}
	if own.Set && own.Value != v {
		return own, wire.PrefixField(row.valueColumn.header, fieldErr(wire.KeyInvalidPayload, "", "differs from the card's initial balance: rename the column to gift_balance if it is the remaining balance"))
	}
	return wire.Some(v), nil
}

func (row *csvRow) finishDiscount() *wire.FieldError {
	d := row.discountBuf
	*d = wire.Discount{Type: row.discountType, Effect: row.effect, AmountLimit: row.amountLimit, UnitType: row.unitType}
	switch {
	case d.Type == "":
		return fieldErr(wire.KeyInvalidPayload, "discount_type", "is missing; for a card, use gift_amount or loyalty_points")
	case row.value == "":
		return fieldErr(wire.KeyInvalidPayload, "value", "is required with discount_type")
	}
	scale := 0
	if d.Type == wire.DiscountPercent {
		scale = 2
	}
	v, err := row.numericValue(scale)
	if err != nil {
		return wire.PrefixField("value", err)
	}
	switch d.Type {
	case wire.DiscountAmount:
		d.AmountOff = wire.Some(v)
	case wire.DiscountPercent:
		d.PercentOff = wire.Some(wire.Percent(v))
	case wire.DiscountFixed:
		d.FixedAmount = wire.Some(v)
	case wire.DiscountUnit:
		d.UnitOff = wire.Some(v)
	}
	row.setCurrency(d)
	row.out.Discount = d
	return row.finishSaleExclusion(d)
}

// finishSaleExclusion requires the hint, which ensures that every node reads the column.
func (row *csvRow) finishSaleExclusion(d *wire.Discount) *wire.FieldError {
	if !row.excludeSaleItems.Or(false) {
		return nil
	}

	if row.analyzer == nil || !row.analyzer.KeepSaleExclusion {
		return fieldErr(wire.KeyInvalidPayload, "discount_exclude_sale_items", "needs the option keep_sale_exclusion")
	}

	d.ExcludeSaleItems = wire.Some(true)

	return nil
}

// emptyValue rewords a missing-value error with the file's header. It returns "" for other errors.
func (v *VoucherCSV) emptyValue(row *csvRow, bad *wire.FieldError) string {
	header := v.Header("value")
	if v.analyzer == nil || header == "" || bad.Field != "value" || row.value != "" {
		return ""
	}
	return header + " is empty: the row has a discount type but no value"
}

// setCurrency sets the discount's currency if it differs from the import's.
func (row *csvRow) setCurrency(d *wire.Discount) {
	if d.Currency == "" && d.HasAmounts() && (row.analyzer == nil || row.gift.Currency != row.analyzer.Currency) {
		d.Currency = row.gift.Currency
	}
}

// finishMetadata merges the string metadata columns with the JSON object in the "metadata" column.
func (row *csvRow) finishMetadata() *wire.FieldError {
	// strings under distinct keys are always valid
	if len(row.metadata) == 0 || row.skipMetadata && len(row.out.Metadata) == 0 {
		return nil
	}
	members := func(yield func(key, value string) bool) {
		for _, m := range row.metadata {
			if row.analyzer != nil && m.isIn(row.out.Metadata) {
				continue
			}
			if !yield(m.key, m.value) {
				return
			}
		}
	}
	out, bad := wire.MergeMetadata(&row.text, row.out.Metadata, members)
	if bad != nil {
		return wire.PrefixField("metadata", bad)
	}
	row.out.Metadata = out
	return nil
}
