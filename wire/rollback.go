package wire

// Rollback is a full or partial reversal of a redemption. It is the response to POST
// /v1/redemptions/{id}/rollback and appears in redemption lists.
type Rollback struct {
	ID         string   `json:"id"`
	Object     string   `json:"object"` // redemption_rollback
	Date       Time     `json:"date"`
	CustomerID Nullable `json:"customer_id"`
	TrackingID Nullable `json:"tracking_id"`
	Metadata   Raw      `json:"metadata"`
	// Amount is the card refund in minor units or points or, for a return, the reduction of the
	// discount.
	Amount Opt[int64] `json:"amount,omitzero"`
	// Redemption is the ID of the reversed redemption.
	Redemption        string           `json:"redemption"`
	Reason            Nullable         `json:"reason" none:"text"` // strict clients reject null
	Result            string           `json:"result"`
	Status            string           `json:"status"`
	Order             *OrderCalculated `json:"order"`
	Channel           Channel          `json:"channel"`
	Customer          *SimpleCustomer  `json:"customer"`
	RelatedObjectType string           `json:"related_object_type"` // as in Redemption
	RelatedObjectID   string           `json:"related_object_id"`
	Gift              *GiftTaken       `json:"gift,omitempty"`
	LoyaltyCard       *LoyaltyCard     `json:"loyalty_card,omitempty"`
	Voucher           *Voucher         `json:"voucher,omitempty"`
	PromotionTier     *PromotionTier   `json:"promotion_tier,omitempty"`
	// RestDiscount is the discount that remained after earlier returns. Scrip extension.
	RestDiscount Opt[int64] `json:"rest_discount_amount,omitzero"`
	// RefundAmount is the cash to refund: all that remains if this undoes a paid order, otherwise zero.
	// It is absent on the children of a parent, and if Scrip knows of no payment. Scrip extension.
	RefundAmount Opt[int64] `json:"refund_amount,omitzero"`
	// SpentCardAmount is what RefundAmount excludes, as in Return. Scrip extension.
	SpentCardAmount Opt[int64] `json:"spent_card_amount,omitzero"`
	// CancellationRefundAmount is the cash that the order's cancellation has already stated. Only the
	// response has it. Scrip extension.
	CancellationRefundAmount Opt[int64] `json:"cancellation_refund_amount,omitzero"`
	// Notice explains why the refunded value cannot currently be spent. Scrip extension.
	Notice string `json:"notice,omitempty"`
	// Replacement holds the refund if the gift card was deleted. Scrip extension.
	Replacement *ReplacementCard `json:"replacement,omitempty"`
	// IdempotencyKey is as in Redemption.
	IdempotencyKey string `json:"idempotency_key,omitempty"`
	Replayed       bool   `json:"replayed,omitempty"`
	// BranchID and TillID identify the location. Scrip extension.
	BranchID string `json:"branch_id,omitempty"`
	TillID   string `json:"till_id,omitempty"`
	// Debts lists what was spent of the points and rewards that the request reverses.
	Debts []Debt `json:"debts,omitempty"`
}

// RollbacksResponse is the response to POST /v1/redemptions/{id}/rollbacks.
type RollbacksResponse struct {
	Rollbacks []Rollback `json:"rollbacks"`
	// Parent is the rollback of a stack's parent redemption. It is nil for a single code.
	Parent *Rollback        `json:"parent_rollback,omitempty"`
	Order  *OrderCalculated `json:"order,omitempty"`
	// RefundAmount is the cash to refund for all of the rollbacks. Scrip extension.
	RefundAmount Opt[int64] `json:"refund_amount,omitzero"`
	// SpentCardAmount and CancellationRefundAmount are as in Rollback. Scrip extension.
	SpentCardAmount          Opt[int64] `json:"spent_card_amount,omitzero"`
	CancellationRefundAmount Opt[int64] `json:"cancellation_refund_amount,omitzero"`
}

// RollbackRequest is the body of POST /v1/redemptions/{id}/rollback and
// …/rollbacks. The SDK sends reason and tracking_id in the query instead; the
// server puts them here.
type RollbackRequest struct {
	Reason     string    `json:"reason,omitempty"`
	TrackingID string    `json:"tracking_id,omitempty"`
	Customer   *Customer `json:"customer,omitempty"`
	Order      *Order    `json:"order,omitempty"`
	Metadata   Raw       `json:"metadata,omitempty"`
	// Amount is the gift card refund in minor units. It defaults to the full remainder. Scrip
	// extension.
	Amount Opt[int64] `json:"amount,omitzero"`
	// Currency must match the card's currency. Scrip extension.
	Currency string `json:"currency,omitempty" check:"currency"`

	ignored []IgnoredField
}

var rollbackFields = fieldNames{"reason", "tracking_id", "customer", "order", "metadata", "amount", "currency", "dry", "now"}

// Decode reads a body; an empty one is valid. The error is a *FieldError.
func (b *RollbackRequest) Decode(body []byte) error {
	*b = RollbackRequest{}
	var r reader
	if err := r.start(body); err != nil {
		return err
	}
	if err := r.finish(b.decode(&r)); err != nil {
		return err
	}
	b.ignored = r.ignoredFields(nil)
	return nil
}

func (b *RollbackRequest) decode(r *reader) *FieldError {
	var space []byte
	f := r.object(rollbackFields)
	f.object = "RollbackRequest"
	for f.next() {
		switch f.index {
		case 0:
			f.done(r.text(&b.Reason, TextBytesMax))
		case 1:
			f.done(r.text(&b.TrackingID, IDBytesMax))
		case 2:
			b.Customer = new(Customer)
			f.done(b.Customer.decode(r, &space))
		case 3:
			b.Order = new(Order)
			f.done(b.Order.decode(r, &space))
		case 4:
			f.done(r.raw(&b.Metadata, &space))
		case 5:
			f.done(r.amount(&b.Amount))
		case 6:
			f.done(r.currency(&b.Currency))
		default:
			if !f.skipDryOff() {
				f.done(r.rejectUnsupported("", rollbackFields[f.index]))
			}
		}
	}
	if f.skippedDry && f.err == nil {
		return errNoDryRun()
	}
	return f.err
}
