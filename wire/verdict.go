package wire

// Values of RedeemableResult.Status.
const (
	Applicable   = "APPLICABLE"
	Inapplicable = "INAPPLICABLE" // refused, and Result.Error says why
	Skipped      = "SKIPPED"      // never tried, and Result.Details says why
)

// RedeemableResult is the verdict on one redeemable. Order is the order after it and
// after those before it.
type RedeemableResult struct {
	Status string           `json:"status"`
	ID     string           `json:"id"`
	Object string           `json:"object"`
	Order  *OrderCalculated `json:"order,omitempty"`
	Result ResultDetails    `json:"result"`
	// ApplicableTo are the lines that a discount is for, InapplicableTo those that it is not
	// for. Both are there where the redeemable is applicable; empty means any line.
	ApplicableTo   DiscountTargets `json:"applicable_to,omitzero"`
	InapplicableTo DiscountTargets `json:"inapplicable_to,omitzero"`
	Voucher        *Voucher        `json:"voucher,omitempty"`
	Metadata       Raw             `json:"metadata,omitempty"`
	// Notice is ours: why an applicable one does nothing for this order yet.
	Notice string `json:"notice,omitempty"`
}

// DiscountTargets is a list of products, SKUs and collections.
type DiscountTargets struct {
	Data    []DiscountTarget `json:"data"`
	Total   int64            `json:"total"`
	DataRef string           `json:"data_ref"` // data
	Object  string           `json:"object"`   // list
}

// IsZero reports a list that is not there.
func (t DiscountTargets) IsZero() bool { return t.Object == "" }

// TargetsOf lists targets.
func TargetsOf(targets []DiscountTarget) DiscountTargets {
	if targets == nil {
		targets = []DiscountTarget{}
	}
	return DiscountTargets{Data: targets, Total: int64(len(targets)), DataRef: "data", Object: "list"}
}

// ResultDetails is what the redeemable would give, or why it gives nothing.
type ResultDetails struct {
	Discount    *Discount     `json:"discount,omitempty"`
	Gift        *GiftOffer    `json:"gift,omitempty"`
	LoyaltyCard *LoyaltyCard  `json:"loyalty_card,omitempty"`
	Error       *Error        `json:"error,omitempty"`
	Details     *ResultReason `json:"details,omitempty"`
}

// ResultReason says why a redeemable is not applied: the key of the error, or one of
// the Skip keys.
type ResultReason struct {
	Key     string `json:"key"`
	Message string `json:"message"`
	// ShopperMessage is ours: as that of Error.
	ShopperMessage string `json:"shopper_message,omitempty"`
}

// GiftOffer is how much of a gift card would be taken, and what it holds.
type GiftOffer struct {
	Credits int64      `json:"credits"`
	Balance Opt[int64] `json:"balance,omitzero"`
	// LockedBalance is ours: what sessions have reserved of Balance.
	LockedBalance Opt[int64] `json:"locked_balance,omitzero"`
}

// Keys of a redeemable that was skipped. All but the last are no error keys: nothing is wrong
// with it, and alone it might be applied.
const (
	SkipLimit                  = "applicable_redeemables_limit_exceeded"
	SkipCategoryLimit          = "applicable_redeemables_per_category_limit_exceeded"
	SkipExclusiveLimit         = "applicable_exclusive_redeemables_limit_exceeded"
	SkipExclusiveCategoryLimit = "applicable_exclusive_redeemables_per_category_limit_exceeded"
	SkipExclusion              = "exclusion_rules_not_met"
	SkipAfterRefusal           = "preceding_validation_failed"
	// SkipNoEffect is the key of the error, too: where all are left out for it, that is why the
	// request is refused.
	SkipNoEffect = KeyNoEffect
)

// SkippedFor is the verdict on a voucher that was skipped, by one of the Skip keys.
func SkippedFor(id, key string) RedeemableResult {
	message := "The redeemable was skipped."
	switch key {
	case SkipLimit:
		message = "The limit of redeemables per order is reached."
	case SkipCategoryLimit:
		message = "The limit of redeemables per order for this category is reached."
	case SkipExclusiveLimit:
		message = "The limit of exclusive redeemables per order is reached."
	case SkipExclusiveCategoryLimit:
		message = "The limit of redeemables per order for this exclusive category is reached."
	case SkipExclusion:
		message = "The redeemable cannot be combined with an exclusive one that is already applied."
	case SkipNoEffect:
		message = "The redeemable does not reduce the order total and was not used."
	case SkipAfterRefusal:
		message = "An earlier redeemable was declined, and the stacking rules require all to be valid."
	}
	return RedeemableResult{Status: Skipped, ID: id, Object: ObjectVoucher,
		Result: ResultDetails{Details: &ResultReason{Key: key, Message: message}}}
}

// RefusedWith is the verdict on a voucher that was refused.
func RefusedWith(id string, why *Error) RedeemableResult {
	return RedeemableResult{Status: Inapplicable, ID: id, Object: ObjectVoucher,
		Result: ResultDetails{Error: why, Details: &ResultReason{why.Key, why.Message, why.ShopperMessage}}}
}

// Of returns the same verdict on another kind of redeemable.
func (r RedeemableResult) Of(object string) RedeemableResult {
	r.Object = object
	return r
}

// LeftOut returns those that are not applicable, as answers list them once more.
func LeftOut(all []RedeemableResult) (inapplicable, skipped []RedeemableResult) {
	for i := range all {
		switch all[i].Status {
		case Inapplicable:
			inapplicable = append(inapplicable, all[i])
		case Skipped:
			skipped = append(skipped, all[i])
		}
	}
	return inapplicable, skipped
}

// appendMinimal writes the head of the verdict, and how much or why.
func (v *RedeemableResult) appendMinimal(w *writer) {
	w.open()
	w.str("status", v.Status)
	w.str("id", v.ID)
	w.str("object", v.Object)
	result := v.Result
	result.Discount = nil
	w.name("result")
	result.append(w)
	w.close()
}

// results writes minimal verdicts.
func (w *writer) results(name string, list []RedeemableResult) {
	w.openList(name)
	for i := range list {
		w.comma()
		list[i].appendMinimal(w)
	}
	w.closeList()
}

// leftOut writes the lists that are there only when they are not empty.
func (w *writer) leftOut(inapplicable, skipped []RedeemableResult) {
	if len(inapplicable) > 0 {
		w.results("inapplicable_redeemables", inapplicable)
	}
	if len(skipped) > 0 {
		w.results("skipped_redeemables", skipped)
	}
}
