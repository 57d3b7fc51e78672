package wire

// ValidationResponse is the answer of POST /v1/validations: HTTP 200 also when
// Valid is false; then the refusal stands in the redeemable's result.
type ValidationResponse struct {
	Valid bool `json:"valid"`
	// Redeemables has the verdict on each, in the order in which they are applied.
	// Those that are not applicable stand in the lists of theirs as well, and in ModePartial
	// only there, unless none is applicable.
	Redeemables []RedeemableResult `json:"redeemables"`
	// Inapplicable is there in ModePartial alone: clients take it for the sign that the
	// others were assessed without these. With DefaultsVoucherify it is there in both modes.
	Inapplicable []RedeemableResult `json:"inapplicable_redeemables,omitempty"`
	Skipped      []RedeemableResult `json:"skipped_redeemables,omitempty"`
	// Order is the order after all that are applicable.
	Order      *OrderCalculated `json:"order,omitempty"`
	TrackingID string           `json:"tracking_id,omitempty"`
	// Session is there when something was reserved.
	Session *SessionGranted `json:"session,omitempty"`
	// AsOf is ours: the instant for which the answer holds.
	AsOf          Time          `json:"as_of,omitzero"`
	StackingRules StackingRules `json:"stacking_rules"`
}

// VoucherValidation is the answer of the older POST /v1/vouchers/{code}/validate.
type VoucherValidation struct {
	Valid          bool             `json:"valid"`
	Code           string           `json:"code"`
	Campaign       string           `json:"campaign,omitempty"`
	CampaignID     string           `json:"campaign_id,omitempty"`
	Discount       *Discount        `json:"discount,omitempty"`
	Gift           *Gift            `json:"gift,omitempty"`
	LoyaltyCard    *LoyaltyCard     `json:"loyalty_card,omitempty"`
	ApplicableTo   DiscountTargets  `json:"applicable_to,omitzero"` // as in RedeemableResult
	InapplicableTo DiscountTargets  `json:"inapplicable_to,omitzero"`
	Order          *OrderCalculated `json:"order,omitempty"`
	TrackingID     Nullable         `json:"tracking_id"`
	Session        *SessionGranted  `json:"session,omitempty"`
	StartDate      Time             `json:"start_date,omitzero"`
	ExpirationDate Time             `json:"expiration_date,omitzero"`
	Metadata       Raw              `json:"metadata,omitempty"`
	// Reason and Error are there when Valid is false.
	Reason string `json:"reason,omitempty"`
	Error  *Error `json:"error,omitempty"`
}

// AppendMinimal appends what "Prefer: return=minimal" asks for. The other
// fields repeat what stands in the redeemables.
func (a *ValidationResponse) AppendMinimal(dst []byte) []byte {
	w := writer{buf: dst}
	w.open()
	w.bool("valid", a.Valid)
	w.results("redeemables", a.Redeemables)
	if len(a.Redeemables) > 0 && a.Redeemables[0].Status == Applicable { // the others may be missing there
		w.leftOut(a.Inapplicable, a.Skipped)
	}
	if a.Order != nil {
		w.name("order")
		a.Order.appendMinimal(&w)
	}
	if a.Session != nil {
		w.name("session")
		a.Session.append(&w)
	}
	w.close()
	return w.buf
}
