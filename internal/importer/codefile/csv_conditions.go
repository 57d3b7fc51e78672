package codefile

import (
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// conditionSetterOf is setterOf for order conditions and product restrictions.
func conditionSetterOf(name string) func(*csvRow, string) *wire.FieldError {
	switch name {
	case "minimum_order_amount":
		return csvMoneyIn(func(r *csvRow) *wire.Opt[int64] { return &r.conditions().MinimumAmount })
	case "maximum_order_amount":
		return csvMoneyIn(func(r *csvRow) *wire.Opt[int64] { return &r.conditions().MaximumAmount })
	case "with_products":
		return csvList(func(r *csvRow) *[]string { return &r.conditions().WithProducts })
	case "without_products":
		return csvList(func(r *csvRow) *[]string { return &r.conditions().WithoutProducts })
	case "only_emails":
		return csvNames(func(r *csvRow) *[]string { return &r.conditions().Emails })
	case "first_order":
		return csvFirstOrder
	case "applicable_to":
		return csvProducts
	}
	return nil
}

func csvFirstOrder(row *csvRow, cell string) *wire.FieldError {
	var only wire.Opt[bool]
	bad := row.flag(cell, func(*csvRow) *wire.Opt[bool] { return &only })
	if only.Value {
		row.conditions().FirstOrder = true
	}
	return bad
}

// csvList returns a parser for |-separated strings.
func csvList(at func(*csvRow) *[]string) func(*csvRow, string) *wire.FieldError {
	return func(row *csvRow, cell string) *wire.FieldError {
		var list []string
		for item := range strings.SplitSeq(cell, "|") {
			if item = strings.TrimSpace(item); len(item) > wire.IDBytesMax {
				return fieldErr(wire.KeyInvalidPayload, "", "has more than %d bytes between two |", wire.IDBytesMax)
			} else if item != "" {
				list = append(list, item)
			}
		}
		if list != nil {
			*at(row) = list
		}
		return nil
	}
}

func (row *csvRow) conditions() *wire.Conditions {
	if row.out.Conditions == nil {
		row.out.Conditions = new(wire.Conditions)
	}
	return row.out.Conditions
}
