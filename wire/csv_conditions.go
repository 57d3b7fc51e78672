package wire

import "strings"

// conditionSetterOf is setterOf for order conditions and product restrictions.
func conditionSetterOf(name string) func(*csvRow, string) *FieldError {
	switch name {
	case "minimum_order_amount":
		return csvMoneyIn(func(r *csvRow) *Opt[int64] { return &r.conditions().MinimumAmount })
	case "maximum_order_amount":
		return csvMoneyIn(func(r *csvRow) *Opt[int64] { return &r.conditions().MaximumAmount })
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

func csvFirstOrder(row *csvRow, cell string) *FieldError {
	var only Opt[bool]
	bad := row.flag(cell, func(*csvRow) *Opt[bool] { return &only })
	if only.Value {
		row.conditions().FirstOrder = true
	}
	return bad
}

// csvList returns a parser for |-separated strings.
func csvList(at func(*csvRow) *[]string) func(*csvRow, string) *FieldError {
	return func(row *csvRow, cell string) *FieldError {
		var list []string
		for item := range strings.SplitSeq(cell, "|") {
			if item = strings.TrimSpace(item); len(item) > IDBytesMax {
				return fieldErr(KeyInvalidPayload, "", "has more than %d bytes between two |", IDBytesMax)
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

func (row *csvRow) conditions() *Conditions {
	if row.out.Conditions == nil {
		row.out.Conditions = new(Conditions)
	}
	return row.out.Conditions
}
