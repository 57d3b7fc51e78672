package wire

// Given is the discount a shop already applied for one code, in minor units.
type Given struct {
	Amount int64 `json:"amount"`
	// Items holds each order item's share of Amount; the remainder applies to the unitemized part.
	// If absent, Amount is allocated like a discount.
	Items []int64 `json:"items,omitempty" most:"500"`
	// Lines is the sparse form of Items: order items that it omits have no share.
	Lines []GivenLine `json:"lines,omitempty" most:"500"`
}

// GivenLine is one order item's share of a discount.
type GivenLine struct {
	Line   int64 `json:"line"` // index in the order's items
	Amount int64 `json:"amount"`
}

var (
	givenFields     = fieldNames{"amount", "items", "lines"}
	givenLineFields = fieldNames{"line", "amount"}
)

func (g *Given) decode(r *reader) *FieldError {
	f, amount := r.object(givenFields), Opt[int64]{}
	f.object = "Given"
	for f.next() {
		switch f.index {
		case 0:
			f.done(r.amount(&amount))
		case 1:
			f.done(g.decodeItems(r))
		case 2:
			f.done(g.decodeLines(r))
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

func (g *Given) decodeLines(r *reader) *FieldError {
	list := r.array(OrderItemsMax)
	for list.next() {
		var line GivenLine
		list.done(line.decode(r))
		g.Lines = append(g.Lines, line)
	}

	return list.err
}

func (l *GivenLine) decode(r *reader) *FieldError {
	var values [2]Opt[int64] // as in givenLineFields

	f := r.object(givenLineFields)
	f.object = "GivenLine"
	for f.next() {
		f.done(r.amount(&values[f.index]))
	}
	if f.err != nil {
		return f.err
	}

	for i, value := range values {
		if !value.Set {
			return fieldErr(KeyInvalidPayload, givenLineFields[i], "is missing")
		}
	}
	*l = GivenLine{Line: values[0].Value, Amount: values[1].Value}

	return nil
}

// Values of BeyondLimit.Status.
const (
	BeyondOpen = "OPEN"
	BeyondDone = "DONE"
)

// BeyondLimit records a discount granted in an offline sale that could not be redeemed afterwards.
// Scrip extension.
type BeyondLimit struct {
	ID            string `json:"id"`
	Object        string `json:"object"` // sold_beyond_limit
	OrderSourceID string `json:"order_source_id"`
	// HasOrder is as in Refusal.
	HasOrder bool `json:"has_order,omitempty"`
	// Code is the code or promotion tier ID sent by the shop; see RelatedObjectType.
	Code              string `json:"code"`
	RelatedObjectType string `json:"related_object_type"`
	Currency          string `json:"currency"`
	// GivenAmount is the full discount granted. Amount is the part that its limits or balance did not cover.
	GivenAmount int64 `json:"given_amount"`
	Amount      int64 `json:"amount"`
	// Key, Message and Details explain why the code was declined or skipped.
	Key     string `json:"key"`
	Message string `json:"message"`
	Details string `json:"details,omitempty"`
	// Status is BeyondDone once the entry has been reviewed.
	Status    string `json:"status"`
	SoldAt    Time   `json:"sold_at,omitzero"`
	CreatedAt Time   `json:"created_at"`
	UpdatedAt Time   `json:"updated_at"`
}

// BeyondLimitUpdate is the body of PUT /v1/sold-beyond-limit/{entryId}.
type BeyondLimitUpdate struct {
	Status string `json:"status" enum:"OPEN,DONE"`
}
