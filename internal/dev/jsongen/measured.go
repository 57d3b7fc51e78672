package main

// measuredFields has, by type and JSON name, the statement that appends a quantity of a measured line.
var measuredFields = map[string]string{
	"OrderItem.quantity":          "if v.IsMeasured() {\nb = appendMeasured(b, v.Measure)\n}",
	"OrderItem.returned_quantity": "if v.ReturnedQuantity.Set && v.IsMeasured() {\nb = appendMeasure(append(b, `,\"returned_quantity\":`...), Measure(v.ReturnedQuantity.Value))\n}",
}

// measuredValue is usualValue for those fields, which are all optional. It reports whether the field is written by
// another's statement.
func (g *generator) measuredValue(owner, name string) (isWritten bool) {
	if statement, ok := measuredFields[owner+"."+name]; ok {
		g.printf("%s else ", statement)
	}

	return owner+"."+name == "OrderItem.measured"
}
