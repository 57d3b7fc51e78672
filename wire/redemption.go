package wire

// Values of the result and status fields of redemptions and rollbacks.
const (
	ResultSuccess = "SUCCESS"
	ResultFailure = "FAILURE"

	StatusSucceeded  = "SUCCEEDED"
	StatusFailed     = "FAILED"
	StatusRolledBack = "ROLLED_BACK"
)

// Redemption is one use of a voucher. Fields that strict clients require and
// that have no value are null.
type Redemption struct {
	ID         string   `json:"id"`
	Object     string   `json:"object"` // redemption
	Date       Time     `json:"date"`
	CustomerID Nullable `json:"customer_id"`
	TrackingID Nullable `json:"tracking_id"`
	Metadata   Raw      `json:"metadata"`
	// Amount is the gift card debit in minor units, or the points spent. Discounts are reported in
	// Order instead.
	Amount Opt[int64] `json:"amount,omitzero"`
	// Parent is the ID of the stack's parent redemption.
	Parent         Nullable         `json:"redemption"`
	Result         string           `json:"result"`
	Status         string           `json:"status"`
	FailureCode    string           `json:"failure_code,omitempty"`
	FailureMessage string           `json:"failure_message,omitempty"`
	Order          *OrderCalculated `json:"order"`
	Channel        Channel          `json:"channel"`
	Customer       *SimpleCustomer  `json:"customer"`
	// RelatedObjectType is "redemption" for a parent redemption.
	RelatedObjectType string       `json:"related_object_type"`
	RelatedObjectID   string       `json:"related_object_id"`
	Gift              *GiftTaken   `json:"gift,omitempty"`
	LoyaltyCard       *LoyaltyCard `json:"loyalty_card,omitempty"`
	// Reward is the RedeemedReward bought with the points.
	Reward  *Raw     `json:"reward,omitempty"`
	Voucher *Voucher `json:"voucher,omitempty"`
	// PromotionTier replaces Voucher for promotions.
	PromotionTier *PromotionTier `json:"promotion_tier,omitempty"`
	// IdempotencyKey echoes the key from this POST's header or batch item. It is absent from other
	// responses and for keys derived from body fields, since the server stores only a hash. Scrip
	// extension.
	IdempotencyKey string `json:"idempotency_key,omitempty"`
	// Replayed marks a replay of an earlier response for the same key. Scrip extension.
	Replayed bool `json:"replayed,omitempty"`
	// Dry marks a dry run, which has no effect and no ID. Scrip extension.
	Dry bool `json:"dry,omitempty"`
	// Past marks a historical redemption from before the migration to Scrip. Scrip extension.
	Past bool `json:"past,omitempty"`
	// RolledBackAmount is the part of Amount refunded by rollbacks. Scrip extension.
	RolledBackAmount Opt[int64] `json:"rolled_back_amount,omitzero"`
	// ReturnedDiscount is the reduction of an active discount due to returns. Scrip extension.
	ReturnedDiscount int64 `json:"returned_discount_amount,omitempty"`
	// ReplacedBy is the redemption that replaced this one after an order change. Scrip extension.
	ReplacedBy string `json:"replaced_by,omitempty"`
	// BranchID and TillID identify the location. Scrip extension.
	BranchID string `json:"branch_id,omitempty"`
	TillID   string `json:"till_id,omitempty"`
}

// GiftTaken is the amount debited from or refunded to a gift card.
type GiftTaken struct {
	Amount int64 `json:"amount"`
}

// Channel identifies the caller by application ID or team member ID.
type Channel struct {
	ID   string `json:"channel_id"`
	Type string `json:"channel_type"` // API
}

// SimpleCustomer names the customer of a redemption.
type SimpleCustomer struct {
	ID       string `json:"id"`
	SourceID string `json:"source_id,omitempty"`
	Name     string `json:"name,omitempty"`
	Email    string `json:"email,omitempty"`
	Metadata Raw    `json:"metadata,omitempty"`
	Object   string `json:"object"` // customer
}

// RedeemResponse is the response to POST /v1/redemptions.
type RedeemResponse struct {
	// Redemptions has one for each code, in the order in which they were applied.
	Redemptions []Redemption `json:"redemptions"`
	// Parent represents the stack; rolling it back rolls back every child. It is nil for a single
	// code.
	Parent *Redemption `json:"parent_redemption,omitempty"`
	// Order is the order after all of them.
	Order *OrderCalculated `json:"order,omitempty"`
	// Inapplicable and Skipped list the redeemables not applied. With DefaultsVoucherify they are
	// present even when empty.
	Inapplicable []RedeemableResult `json:"inapplicable_redeemables,omitzero" none:"absent"`
	Skipped      []RedeemableResult `json:"skipped_redeemables,omitzero" none:"absent"`
	// DifferenceDue is the amount owed by the customer after an order change, negative for a
	// refund. CreditsDue is the equivalent, already settled, for gift cards. Only order changes set
	// them.
	DifferenceDue Opt[int64] `json:"difference_due,omitzero"`
	CreditsDue    Opt[int64] `json:"credits_due,omitzero"`
	// RolledBackDue is the part of both that rollbacks refunded since payment.
	RolledBackDue Opt[int64] `json:"rolled_back_due,omitzero"`
	// RefundAmount is the cash to refund for the change of a paid order: a negative DifferenceDue, or zero.
	RefundAmount Opt[int64] `json:"refund_amount,omitzero"`
	// Repricing is RepricingAsSold in the preview of a change that is priced on the terms of its sale.
	Repricing string `json:"repricing,omitempty"`
	// SpentCardAmount was already spent from the sold gift cards that the change removes. DifferenceDue
	// includes it.
	SpentCardAmount Opt[int64] `json:"spent_card_amount,omitzero"`
	// SpentOfCards is what the shop must still add to DifferenceDue: zero, except in the retry of a change
	// from before format 9.
	SpentOfCards Opt[int64] `json:"spent_of_cards,omitzero"`
	// BeyondLimit lists the parts of an offline sale that could not be redeemed. Scrip extension.
	BeyondLimit []BeyondLimit `json:"beyond_limit,omitempty"`
	// Paid confirms that the order is marked as paid, as the request's status asked.
	// Scrip extension.
	Paid bool `json:"paid,omitempty"`
}

// Replayed reports whether the response replays an earlier one with the same idempotency key or, if
// the project deduplicates by order number, the same order.
func (v *RedeemResponse) Replayed() bool {
	if len(v.Redemptions) == 0 { // an order change removed all codes
		return v.Parent != nil && v.Parent.Replayed
	}
	return v.Redemptions[0].Replayed
}

// AppendMinimal appends the "Prefer: return=minimal" form: only IDs, code, result, status, amounts
// and key.
func (v *Redemption) AppendMinimal(dst []byte) []byte {
	w := writer{buf: dst}
	v.appendMinimal(&w)
	return w.buf
}

func (v *Redemption) appendMinimal(w *writer) { v.appendMinimalWith(w, v.Order) }

// appendMinimalWith accepts a nil order.
func (v *Redemption) appendMinimalWith(w *writer, order *OrderCalculated) {
	w.open()
	w.str("id", v.ID)
	w.str("object", v.Object)
	w.optStr("customer_id", string(v.CustomerID))
	w.optInt("amount", v.Amount)
	w.str("result", v.Result)
	w.str("status", v.Status)
	if order != nil {
		w.name("order")
		order.appendMinimal(w)
	}
	w.str("related_object_type", v.RelatedObjectType)
	w.str("related_object_id", v.RelatedObjectID)
	if v.Gift != nil {
		w.name("gift")
		v.Gift.append(w)
	}
	if v.LoyaltyCard != nil {
		w.name("loyalty_card")
		v.LoyaltyCard.append(w)
	}
	if v.Voucher != nil {
		w.openField("voucher")
		w.str("id", v.Voucher.ID)
		w.str("code", v.Voucher.Code)
		w.str("object", v.Voucher.Object)
		w.close()
	}
	if v.PromotionTier != nil {
		w.openField("promotion_tier")
		w.str("id", v.PromotionTier.ID)
		w.str("object", v.PromotionTier.Object)
		w.close()
	}
	w.optStr("idempotency_key", v.IdempotencyKey)
	w.ifTrue("replayed", v.Replayed)
	w.ifTrue("dry", v.Dry)
	w.optInt("rolled_back_amount", v.RolledBackAmount)
	w.close()
}

// AppendMinimal appends the minimal form, in which the order appears only within the redemptions.
func (a *RedeemResponse) AppendMinimal(dst []byte) []byte { return a.appendMinimal(dst, false) }

// AppendMinimalWithOrder is AppendMinimal with the complete final order; see Options.ExpandsOrder.
func (a *RedeemResponse) AppendMinimalWithOrder(dst []byte) []byte { return a.appendMinimal(dst, true) }

func (a *RedeemResponse) appendMinimal(dst []byte, withOrder bool) []byte {
	w := writer{buf: dst}
	w.open()
	w.openList("redemptions")
	for i := range a.Redemptions {
		w.comma()
		a.Redemptions[i].appendMinimal(&w)
	}
	w.closeList()
	if a.Parent != nil {
		w.name("parent_redemption")
		a.Parent.appendMinimal(&w)
	}
	if withOrder && a.Order != nil {
		w.name("order")
		a.Order.append(&w)
	}
	w.ifTrue("paid", a.Paid)
	w.leftOut(a.Inapplicable, a.Skipped)
	w.beyondLimit(a.BeyondLimit)
	w.close()
	return w.buf
}
