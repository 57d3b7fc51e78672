package wire

// Values of RedeemableResult.Status.
const (
	Applicable   = "APPLICABLE"
	Inapplicable = "INAPPLICABLE" // declined; see Result.Error
	Skipped      = "SKIPPED"      // not evaluated; see Result.Details
)

// RedeemableResult is the result for one redeemable. Order includes it and all earlier ones.
type RedeemableResult struct {
	Status string           `json:"status"`
	ID     string           `json:"id"`
	Object string           `json:"object"`
	Order  *OrderCalculated `json:"order,omitempty"`
	Result ResultDetails    `json:"result"`
	// ApplicableTo and InapplicableTo list an applicable discount's included and excluded targets.
	// Empty means any line.
	ApplicableTo   DiscountTargets `json:"applicable_to,omitzero"`
	InapplicableTo DiscountTargets `json:"inapplicable_to,omitzero"`
	Voucher        *Voucher        `json:"voucher,omitempty"`
	Metadata       Raw             `json:"metadata,omitempty"`
	// Notice explains why an applicable redeemable has no effect on this order yet. Scrip
	// extension.
	Notice string `json:"notice,omitempty"`
}

// DiscountTargets is a list of products, SKUs and collections.
type DiscountTargets struct {
	Data    []DiscountTarget `json:"data"`
	Total   int64            `json:"total"`
	DataRef string           `json:"data_ref"` // data
	Object  string           `json:"object"`   // list
}

// IsZero reports whether the list is absent.
func (t DiscountTargets) IsZero() bool { return t.Object == "" }

// TargetsOf lists targets.
func TargetsOf(targets []DiscountTarget) DiscountTargets {
	if targets == nil {
		targets = []DiscountTarget{}
	}
	return DiscountTargets{Data: targets, Total: int64(len(targets)), DataRef: "data", Object: "list"}
}

// ResultDetails holds a redeemable's benefit, or the reason it has none.
type ResultDetails struct {
	Discount    *Discount     `json:"discount,omitempty"`
	Gift        *GiftOffer    `json:"gift,omitempty"`
	LoyaltyCard *LoyaltyCard  `json:"loyalty_card,omitempty"`
	Error       *Error        `json:"error,omitempty"`
	Details     *ResultReason `json:"details,omitempty"`
}

// ResultReason explains why a redeemable was not applied. Key is an error key or a Skip key.
type ResultReason struct {
	Key     string `json:"key"`
	Message string `json:"message"`
	// ShopperMessage is as in Error. Scrip extension.
	ShopperMessage string `json:"shopper_message,omitempty"`
}

// GiftOffer holds a gift card's prospective debit and its balance.
type GiftOffer struct {
	Credits int64      `json:"credits"`
	Balance Opt[int64] `json:"balance,omitzero"`
	// LockedBalance is the part of Balance reserved by sessions. Scrip extension.
	LockedBalance Opt[int64] `json:"locked_balance,omitzero"`
}

// Reasons for skipping a redeemable that might apply on its own. Only the last is also an error
// key.
const (
	SkipLimit                  = "applicable_redeemables_limit_exceeded"
	SkipCategoryLimit          = "applicable_redeemables_per_category_limit_exceeded"
	SkipExclusiveLimit         = "applicable_exclusive_redeemables_limit_exceeded"
	SkipExclusiveCategoryLimit = "applicable_exclusive_redeemables_per_category_limit_exceeded"
	SkipExclusion              = "exclusion_rules_not_met"
	SkipAfterRefusal           = "preceding_validation_failed"
	// SkipNoEffect declines the request if every redeemable is skipped for it.
	SkipNoEffect = KeyNoEffect
)

// SkippedFor returns the result for a voucher skipped with the given Skip key.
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
		message = "The redeemable cannot be combined with another that applies, because one of them is exclusive."
	case SkipNoEffect:
		message = "The redeemable does not reduce the order total and was not used."
	case SkipAfterRefusal:
		message = "An earlier redeemable was declined, and the stacking rules require all to be valid."
	}
	return RedeemableResult{Status: Skipped, ID: id, Object: ObjectVoucher,
		Result: ResultDetails{Details: &ResultReason{Key: key, Message: message}}}
}

// RefusedWith returns the result for a declined voucher.
func RefusedWith(id string, err *Error) RedeemableResult {
	return RedeemableResult{Status: Inapplicable, ID: id, Object: ObjectVoucher,
		Result: ResultDetails{Error: err, Details: &ResultReason{err.Key, err.Message, err.ShopperMessage}}}
}

// Of returns a copy of r with the given object type.
func (r RedeemableResult) Of(object string) RedeemableResult {
	r.Object = object
	return r
}

// LeftOut returns the inapplicable and skipped results.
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

func (w *writer) results(name string, list []RedeemableResult) {
	w.openList(name)
	for i := range list {
		w.comma()
		list[i].appendMinimal(w)
	}
	w.closeList()
}

// leftOut writes each list if it is non-empty.
func (w *writer) leftOut(inapplicable, skipped []RedeemableResult) {
	if len(inapplicable) > 0 {
		w.results("inapplicable_redeemables", inapplicable)
	}
	if len(skipped) > 0 {
		w.results("skipped_redeemables", skipped)
	}
}
