package wire

// Given is what a shop has taken off an order for one code, in minor units.
type Given struct {
	Amount int64 `json:"amount"`
	// Items has the part of Amount for each item of the order, in their order. The rest is off what no item names. Without it
	// Amount is shared as a discount is.
	Items []int64 `json:"items,omitempty" most:"500"`
}

var givenFields = fieldNames{"amount", "items"}

func (g *Given) decode(r *reader) *FieldError {
	f, amount := r.object(givenFields), Opt[int64]{}
	f.object = "Given"
	for f.next() {
		if f.index == 0 {
			f.done(r.amount(&amount))
		} else {
			f.done(g.decodeItems(r))
		}
	}
	if g.Amount = amount.Value; f.err == nil && !amount.Set {
		return fieldErr(KeyInvalidPayload, "amount", "is missing")
	}
	return f.err
}

func (g *Given) decodeItems(r *reader) *FieldError {
	list := r.array(OrderItemsMax)
	for list.next() {
		var off Opt[int64]
		list.done(r.amount(&off))
		g.Items = append(g.Items, off.Value)
	}
	return list.err
}

// Values of BeyondLimit.Status.
const (
	BeyondOpen = "OPEN"
	BeyondDone = "DONE"
)

// BeyondLimit is what a shop has given for a code, and what could not be redeemed afterwards. Ours.
type BeyondLimit struct {
	ID            string `json:"id"`
	Object        string `json:"object"` // sold_beyond_limit
	OrderSourceID string `json:"order_source_id"`
	// HasOrder is as in Refusal.
	HasOrder bool `json:"has_order,omitempty"`
	// Code is as the shop has named it: a code, or the id of a promotion tier, as RelatedObjectType says.
	Code              string `json:"code"`
	RelatedObjectType string `json:"related_object_type"`
	Currency          string `json:"currency"`
	// GivenAmount is all that the shop gave, and Amount the part of it that is no redemption.
	GivenAmount int64 `json:"given_amount"`
	Amount      int64 `json:"amount"`
	// Key, Message and Details are those of the refusal, or of why the code was skipped.
	Key     string `json:"key"`
	Message string `json:"message"`
	Details string `json:"details,omitempty"`
	// Status is BeyondDone once somebody has dealt with it.
	Status    string `json:"status"`
	SoldAt    Time   `json:"sold_at,omitzero"`
	CreatedAt Time   `json:"created_at"`
	UpdatedAt Time   `json:"updated_at"`
}

// BeyondLimitUpdate is the body of PUT /v1/sold-beyond-limit/{entryId}.
type BeyondLimitUpdate struct {
	Status string `json:"status" enum:"OPEN,DONE"`
}
