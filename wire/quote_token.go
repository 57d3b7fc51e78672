package wire

// QuoteTokenBytesMax fits the token of the largest cart.
const QuoteTokenBytesMax = 1 << 20

// quoteTokenField is the index of the token in requestFields.
const quoteTokenField = 21

// PaysBriefly reports whether the request gets the response of AppendBrief.
func (r *RedeemRequest) PaysBriefly() bool { return r.QuoteToken != "" && len(r.Options.Expand) == 0 }

// checkQuoteToken rejects a payment whose token was lost, and one that also describes its cart. The token
// would silently overrule that.
func (r *RedeemRequest) checkQuoteToken() *FieldError {
	if r.QuoteToken == "" {
		return fieldErr(KeyInvalidPayload, "quote_token", "is empty; send that of a valid validation with session.paying")
	}

	var order Order
	if r.Order != nil {
		order = *r.Order
	}

	if order.Status != "" && order.Status != OrderPaid && order.Status != OrderFulfilled {
		return fieldErr(KeyInvalidPayload, "order.status", "must be PAID or FULFILLED with quote_token")
	}

	for _, field := range [...]struct {
		name  string
		isSet bool
	}{
		{"redeemables", len(r.Redeemables) > 0},
		{"customer", r.Customer != nil},
		{"session", r.Session != nil},
		{"identifiers", len(r.Identifiers) > 0},
		{"gift", r.Gift != GiftUse{}},
		{"reward", r.Reward != RewardUse{}},
		{"quote", r.Quote != nil},
		{"past", r.Past},
		{"order.id", order.ID != ""},
		{"order.items", len(order.Items) > 0},
		{"order.amount", order.Amount.Set},
		{"order.discount_amount", order.DiscountAmount.Set},
		{"order.currency", order.Currency != ""},
	} {
		if field.isSet {
			return fieldErr(KeyInvalidPayload, field.name, "is not allowed with quote_token, which has the quoted cart")
		}
	}

	return nil
}

// AppendBrief appends the response to a payment with a quote token: the minimal form, in which only the final order
// appears, with its totals.
func (a *RedeemResponse) AppendBrief(dst []byte) []byte {
	w := writer{buf: dst}
	w.open()
	w.openList("redemptions")

	for i := range a.Redemptions {
		w.comma()
		a.Redemptions[i].appendMinimalWith(&w, nil)
	}

	w.closeList()

	if a.Parent != nil {
		w.name("parent_redemption")
		a.Parent.appendMinimalWith(&w, nil)
	}

	if o := a.Order; o != nil {
		totals := OrderCalculated{
			ID: o.ID, SourceID: o.SourceID, Status: o.Status, Currency: o.Currency, Notice: o.Notice, Object: o.Object, Metadata: Raw("{}"),
			Amount: o.Amount, TotalAmount: o.TotalAmount,
			TotalDiscountAmount: o.TotalDiscountAmount, TotalAppliedDiscountAmount: o.TotalAppliedDiscountAmount,
		}

		w.name("order")
		totals.append(&w)
	}

	w.ifTrue("paid", a.Paid)
	w.beyondLimit(a.BeyondLimit)
	w.close()

	return w.buf
}

func (w *writer) beyondLimit(entries []BeyondLimit) {
	if len(entries) == 0 {
		return
	}

	w.openList("beyond_limit")

	for i := range entries {
		w.comma()
		entries[i].append(w)
	}

	w.closeList()
}
