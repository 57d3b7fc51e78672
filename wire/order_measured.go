package wire

import "encoding/json"

// In JSON, the quantity of a measured line is its measure. In Go, the line has a Quantity of 1 and a Measure, so
// that code which counts items needs no special case (docs/adr/0115-measured-and-negative-lines.md).

// IsMeasured reports whether the line is a weight, length or volume.
func (t *OrderItem) IsMeasured() bool { return t.Measure != 0 && t.Quantity.Or(1) != 0 }

// Portions returns the number of parts in which the line can be returned: its units, or its Measure.
func (t *OrderItem) Portions() int64 {
	if t.IsMeasured() {
		return int64(t.Measure)
	}

	return t.Quantity.Or(1)
}

// SetPortions changes the quantity, but not the amount.
func (t *OrderItem) SetPortions(portions int64) {
	if t.Measure != 0 {
		t.Measure, portions = Measure(portions), min(portions, 1)
	}

	t.Quantity = Some(portions)
}

// IsNegative reports whether the line lowers the order's amount.
func (t *OrderItem) IsNegative() bool { return t.Amount.Value|t.Price.Value < 0 }

// lineQuantities are the fields of a line whose JSON depends on whether it is measured.
type lineQuantities struct {
	ordered, returned quantity
	isMeasured        bool
}

func (t *OrderItem) setQuantities(q lineQuantities) *FieldError {
	isEmpty := q.ordered.whole == Some[int64](0)

	if isMeasured := q.ordered.measure != 0 || q.isMeasured && !isEmpty; !isMeasured {
		if q.returned.measure != 0 {
			return fieldErr(KeyInvalidPayload, "returned_quantity", "must be an integer, unless the line is measured")
		}

		t.Quantity, t.ReturnedQuantity = q.ordered.whole, q.returned.whole

		return nil
	}

	if q.ordered.IsZero() {
		q.ordered.measure = MeasureUnit
	}

	measure, err := q.ordered.asMeasure()
	if err != nil {
		return fieldErr(KeyInvalidPayload, "quantity", "%v", err)
	}

	returned, err := q.returned.asMeasure()
	if err != nil {
		return fieldErr(KeyInvalidPayload, "returned_quantity", "%v", err)
	}

	t.Quantity, t.Measure = Some[int64](1), measure
	t.ReturnedQuantity = Opt[int64]{Value: int64(returned), Set: !q.returned.IsZero()}

	return nil
}

// appendMeasured is called by the generated encoders for the quantity of a measured line.
func appendMeasured(dst []byte, m Measure) []byte {
	return append(appendMeasure(append(dst, `,"quantity":`...), m), `,"measured":true`...)
}

// MarshalJSON writes the Measure of a measured line as its quantity.
func (t OrderItem) MarshalJSON() ([]byte, error) {
	var w writer
	t.append(&w)

	return w.buf, nil
}

// MarshalJSON is OrderItem.MarshalJSON with the calculated fields.
func (t OrderItemCalculated) MarshalJSON() ([]byte, error) {
	var w writer
	t.append(&w)

	return w.buf, nil
}

// UnmarshalJSON decodes a line of a response. Requests use Decode.
func (t *OrderItem) UnmarshalJSON(b []byte) error {
	line := OrderItemCalculated{OrderItem: *t}
	err := line.UnmarshalJSON(b)
	*t = line.OrderItem

	return err
}

// UnmarshalJSON is OrderItem.UnmarshalJSON with the calculated fields.
func (t *OrderItemCalculated) UnmarshalJSON(b []byte) error {
	line := struct {
		*OrderItemCalculated
		hidesJSONMethods

		Quantity         quantity `json:"quantity"`
		ReturnedQuantity quantity `json:"returned_quantity"`
		Measured         bool     `json:"measured"`
	}{OrderItemCalculated: t}

	if err := json.Unmarshal(b, &line); err != nil {
		return err
	}

	if err := t.setQuantities(lineQuantities{line.Quantity, line.ReturnedQuantity, line.Measured}); err != nil {
		return err
	}

	return nil
}

// hidesJSONMethods makes the methods of another embedded type ambiguous, so that encoding/json uses its fields.
type hidesJSONMethods struct {
	MarshalJSON, UnmarshalJSON struct{} `json:"-"`
}
