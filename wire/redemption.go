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
	// Amount is what was taken from a gift card, in minor units, or the points of a
	// loyalty card. Other redemptions have none: what they took off is in Order.
	Amount Opt[int64] `json:"amount,omitzero"`
	// Parent is the redemption of the stack that this one belongs to.
	Parent         Nullable         `json:"redemption"`
	Result         string           `json:"result"`
	Status         string           `json:"status"`
	FailureCode    string           `json:"failure_code,omitempty"`
	FailureMessage string           `json:"failure_message,omitempty"`
	Order          *OrderCalculated `json:"order"`
	Channel        Channel          `json:"channel"`
	Customer       *SimpleCustomer  `json:"customer"`
	// RelatedObjectType is redemption for one that stands for a stack.
	RelatedObjectType string       `json:"related_object_type"`
	RelatedObjectID   string       `json:"related_object_id"`
	Gift              *GiftTaken   `json:"gift,omitempty"`
	LoyaltyCard       *LoyaltyCard `json:"loyalty_card,omitempty"`
	// Reward is what the points of a loyalty card were spent for, a RedeemedReward.
	Reward  *Raw     `json:"reward,omitempty"`
	Voucher *Voucher `json:"voucher,omitempty"`
	// PromotionTier is there instead of Voucher where no code was needed.
	PromotionTier *PromotionTier `json:"promotion_tier,omitempty"`
	// IdempotencyKey is ours: the key that the POST answered here carried, in its
	// header or its item of a batch. No other answer has it, nor one to a request
	// whose key was taken from a field of its body: the server keeps a hash only.
	IdempotencyKey string `json:"idempotency_key,omitempty"`
	// Replayed is ours: this answer repeats an earlier one of the same key.
	Replayed bool `json:"replayed,omitempty"`
	// Dry is ours: nothing of this happened, and there is no id.
	Dry bool `json:"dry,omitempty"`
	// Past is ours: it is from before the shop moved here.
	Past bool `json:"past,omitempty"`
	// RolledBackAmount is ours: what rollbacks have given back of Amount.
	RolledBackAmount Opt[int64] `json:"rolled_back_amount,omitzero"`
	// ReturnedDiscount is ours: by how much a discount that still stands is smaller, since goods came back.
	ReturnedDiscount int64 `json:"returned_discount_amount,omitempty"`
	// ReplacedBy is ours: the order was changed since, and this redemption has its place.
	ReplacedBy string `json:"replaced_by,omitempty"`
	// BranchID and TillID are ours: where it was done.
	BranchID string `json:"branch_id,omitempty"`
	TillID   string `json:"till_id,omitempty"`
}

// GiftTaken is what a redemption took from a gift card, or a rollback gave back.
type GiftTaken struct {
	Amount int64 `json:"amount"`
}

// Channel is who asked: the application id of the key, or the id of a member of the team.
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

// RedeemResponse is the answer of POST /v1/redemptions.
type RedeemResponse struct {
	// Redemptions has one for each code, in the order in which they were applied.
	Redemptions []Redemption `json:"redemptions"`
	// Parent stands for all of them, and is what is rolled back to give them all back.
	// One code alone has none.
	Parent *Redemption `json:"parent_redemption,omitempty"`
	// Order is the order after all of them.
	Order *OrderCalculated `json:"order,omitempty"`
	// Inapplicable and Skipped are what was left out. With DefaultsVoucherify they are there even if that is nothing.
	Inapplicable []RedeemableResult `json:"inapplicable_redeemables,omitzero" none:"absent"`
	Skipped      []RedeemableResult `json:"skipped_redeemables,omitzero" none:"absent"`
	// DifferenceDue is what the customer still has to pay after a change of the order, below zero what she gets back.
	// CreditsDue is the same for gift cards, which have moved already. No other answer has them.
	DifferenceDue Opt[int64] `json:"difference_due,omitzero"`
	CreditsDue    Opt[int64] `json:"credits_due,omitzero"`
	// RolledBackDue is the part of both that rollbacks had given back since she paid.
	RolledBackDue Opt[int64] `json:"rolled_back_due,omitzero"`
	// SpentOfCards is what their holders have spent of the sold gift cards that the change ends. DifferenceDue does not count it.
	SpentOfCards Opt[int64] `json:"spent_of_cards,omitzero"`
	// BeyondLimit is ours: what of a sale that is made already is no redemption.
	BeyondLimit []BeyondLimit `json:"beyond_limit,omitempty"`
}

// Replayed reports that nothing was redeemed now: the answer repeats that to an earlier request with the
// same key, or where the project knows orders by their number, for the same order.
func (v *RedeemResponse) Replayed() bool {
	if len(v.Redemptions) == 0 { // a change has taken all codes off its order
		return v.Parent != nil && v.Parent.Replayed
	}
	return v.Redemptions[0].Replayed
}

// AppendMinimal appends what "Prefer: return=minimal" asks for: the same shape
// with only ids, code, result, status, amounts and key.
func (v *Redemption) AppendMinimal(dst []byte) []byte {
	w := writer{buf: dst}
	v.appendMinimal(&w)
	return w.buf
}

func (v *Redemption) appendMinimal(w *writer) {
	w.open()
	w.str("id", v.ID)
	w.str("object", v.Object)
	w.optStr("customer_id", string(v.CustomerID))
	w.optInt("amount", v.Amount)
	w.str("result", v.Result)
	w.str("status", v.Status)
	if v.Order != nil {
		w.name("order")
		v.Order.appendMinimal(w)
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

// AppendMinimal appends the answer's minimal form. The order stands in the
// redemptions and is not repeated.
func (a *RedeemResponse) AppendMinimal(dst []byte) []byte {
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
	w.leftOut(a.Inapplicable, a.Skipped)
	if len(a.BeyondLimit) > 0 {
		w.openList("beyond_limit")
		for i := range a.BeyondLimit {
			w.comma()
			a.BeyondLimit[i].append(&w)
		}
		w.closeList()
	}
	w.close()
	return w.buf
}
