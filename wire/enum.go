package wire

import "slices"

// CheckEnum rejects got unless it is one of values. The error suggests the nearest one.
func CheckEnum(got string, values []string) *FieldError {
	if slices.Contains(values, got) {
		return nil
	}

	return unknownValue(got, values)
}
