package wire

// ValidationResponse is the response to POST /v1/validations. The status is 200 even if Valid is
// false; the decline is in the redeemable's result.
type ValidationResponse struct {
	Valid bool `json:"valid"`
	// Redeemables holds the results in application order. Those not applied also appear in
	// Inapplicable or Skipped, and in ModePartial only there, unless none applies.
	Redeemables []RedeemableResult `json:"redeemables"`
	// Inapplicable is set only in ModePartial, since clients infer from it that the rest were
	// evaluated without these. With DefaultsVoucherify it is set in both modes.
	Inapplicable []RedeemableResult `json:"inapplicable_redeemables,omitempty"`
	Skipped      []RedeemableResult `json:"skipped_redeemables,omitempty"`
	// Order is the order after all applicable redeemables. If Valid is false, it omits the declined ones.
	Order      *OrderCalculated `json:"order,omitempty"`
	TrackingID string           `json:"tracking_id,omitempty"`
	// Session is set if a reservation was made.
	Session *SessionGranted `json:"session,omitempty"`
	// QuoteToken pays this quote; see RedeemRequest. A valid request with a paying session gets one, unless it
	// comes from a public key. Scrip extension.
	QuoteToken string `json:"quote_token,omitempty"`
	// AsOf is the evaluation time. Scrip extension.
	AsOf          Time          `json:"as_of,omitzero"`
	StackingRules StackingRules `json:"stacking_rules"`
	// Near is set with Options.NearMisses, nearest first. Scrip extension.
	Near []NearRedeemable `json:"near_redeemables,omitempty"`
}

// VoucherValidation is the response to the older POST /v1/vouchers/{code}/validate.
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
	// Reason and Error are set if Valid is false.
	Reason string `json:"reason,omitempty"`
	Error  *Error `json:"error,omitempty"`
}

// AppendMinimal appends the "Prefer: return=minimal" form, omitting fields that repeat the
// redeemables.
func (a *ValidationResponse) AppendMinimal(dst []byte) []byte { return a.appendMinimal(dst, false) }

// AppendMinimalWithOrder is AppendMinimal with the complete final order; see Options.ExpandsOrder.
func (a *ValidationResponse) AppendMinimalWithOrder(dst []byte) []byte {
	return a.appendMinimal(dst, true)
}

func (a *ValidationResponse) appendMinimal(dst []byte, withOrder bool) []byte {
	w := writer{buf: dst}
	w.open()
	w.bool("valid", a.Valid)
	w.results("redeemables", a.Redeemables)
	if len(a.Redeemables) > 0 && a.Redeemables[0].Status == Applicable { // Redeemables may omit the others
		w.leftOut(a.Inapplicable, a.Skipped)
	}
	if a.Order != nil {
		w.name("order")
		if withOrder {
			a.Order.append(&w)
		} else {
			a.Order.appendMinimal(&w)
		}
	}
	if a.Session != nil {
		w.name("session")
		a.Session.append(&w)
	}
	w.optStr("quote_token", a.QuoteToken)
	w.close()
	return w.buf
}
