package wire

import "encoding/json"

// OrderChange is the body of POST /v1/orders/{orderId}/changes, which amends an order with
// redemptions.
type OrderChange struct {
	// Order holds the new items, amount and metadata. Absent fields are unchanged.
	Order *Order `json:"order,omitempty"`
	// ReturnedItems makes the change an exchange: the order keeps its other units, and Order lists only new items.
	ReturnedItems []ReturnItem `json:"returned_items,omitempty"`
	// Redeemables replaces the order's codes, if present. More than RedeemablesMax need Sold.
	Redeemables Opt[[]Redeemable] `json:"redeemables,omitzero" most:"658"`
	// DifferenceDue is a precondition: the change is not applied if the computed value differs.
	DifferenceDue Opt[int64] `json:"difference_due,omitzero" signed:"true"`
	// GoodwillReduction keeps the order's refunds without a return, less this amount, even if their goods leave the
	// order. It needs Sold.
	GoodwillReduction Opt[int64] `json:"goodwill_reduction,omitzero"`
	// OrderVersion is a precondition too: it must be the order's Version.
	OrderVersion string   `json:"order_version,omitempty" max:"255"`
	Session      *Session `json:"session,omitempty"`
	Reason       string   `json:"reason,omitempty"`
	TrackingID   string   `json:"tracking_id,omitempty" max:"255"`
	Metadata     Raw      `json:"metadata,omitempty"`
	Dry          bool     `json:"dry,omitempty"`  // as in RedeemRequest
	Sold         bool     `json:"sold,omitempty"` // as in RedeemRequest

	Options ChangeOptions `json:"options,omitzero"`
}

// MarshalJSON keeps a list of items that is empty but not nil, since that removes the order's goods.
func (c OrderChange) MarshalJSON() ([]byte, error) {
	type fields OrderChange

	type emptiedOrder struct {
		*Order

		Items [0]OrderItem `json:"items"`
	}

	isEmptied := c.Order != nil && len(c.Order.Items) == 0 && (c.Order.Items != nil || c.Order.ListsNoItems())
	if !isEmptied {
		return json.Marshal(fields(c))
	}

	return json.Marshal(struct {
		fields

		Order emptiedOrder `json:"order"`
	}{fields(c), emptiedOrder{Order: c.Order}})
}

// OrderChanged is an entry of GET /v1/orders/{id}/changes, with the amounts of the original
// response.
type OrderChanged struct {
	Date          Time   `json:"date"`
	RedemptionID  string `json:"redemption_id"` // the replacement redemption
	DifferenceDue int64  `json:"difference_due"`
	CreditsDue    int64  `json:"credits_due"`
	Reason        string `json:"reason,omitempty"`
	// The lines of the order before and after.
	ItemsBefore []OrderItem `json:"items_before,omitempty"`
	Items       []OrderItem `json:"items,omitempty"`
	Object      string      `json:"object"` // order_change
}
