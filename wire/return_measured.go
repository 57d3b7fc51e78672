package wire

import "encoding/json"

// returnedQuantity decodes the quantity of a ReturnItem into one of its two fields.
func (r *reader) returnedQuantity(item *ReturnItem) *FieldError {
	var q quantity
	err := r.quantity(&q)
	item.Quantity, item.Measure = q.whole, q.measure

	return err
}

// Portions returns the requested part of a line. The default for a measured one is what is left of it.
func (item ReturnItem) Portions(isMeasured bool, left int64) int64 {
	switch {
	case !isMeasured:
		return item.Quantity.Or(1)
	case item.Measure != 0:
		return int64(item.Measure)
	case item.Quantity.Set:
		return min(item.Quantity.Value, int64(MeasureMax)) * int64(MeasureUnit)
	}

	return left
}

// MarshalJSON writes the Measure, if there is one, as the quantity.
func (item ReturnItem) MarshalJSON() ([]byte, error) {
	return marshalPlain(struct {
		*ReturnItem
		hidesJSONMethods

		Quantity quantity `json:"quantity,omitzero"`
	}{ReturnItem: &item, Quantity: quantity{item.Quantity, item.Measure}})
}

// returnedItemJSON is a ReturnedItem with decimal quantities.
type returnedItemJSON struct {
	*ReturnedItem
	hidesJSONMethods

	Quantity quantity `json:"quantity"`
	Left     quantity `json:"left_quantity"`
}

// MarshalJSON writes the quantities of a measured line as decimals.
func (item ReturnedItem) MarshalJSON() ([]byte, error) {
	returned, left := inPortions(Some(item.Quantity), item.Measured), inPortions(Some(item.Left), item.Measured)

	return marshalPlain(returnedItemJSON{ReturnedItem: &item, Quantity: returned, Left: left})
}

// UnmarshalJSON is the inverse of MarshalJSON.
func (item *ReturnedItem) UnmarshalJSON(b []byte) error {
	decoded := returnedItemJSON{ReturnedItem: item}
	if err := json.Unmarshal(b, &decoded); err != nil {
		return err
	}

	portions := func(q quantity) int64 {
		if item.Measured {
			return int64(q.measure) + q.whole.Value*int64(MeasureUnit)
		}

		return q.whole.Value
	}

	item.Quantity, item.Left = portions(decoded.Quantity), portions(decoded.Left)

	return nil
}
