package wire

import "strings"

// Unnamed reports whether s is a placeholder for an unset variable, such as "undefined". As an
// order number it would be shared by unrelated orders, which would all get the first response.
func Unnamed(s string) bool {
	s = strings.TrimSpace(s)
	switch len(s) {
	case 0:
		return true
	case 1:
		return s == "0"
	case 3, 4, 5:
		return strings.EqualFold(s, "nil") || strings.EqualFold(s, "nan") || strings.EqualFold(s, "null") ||
			strings.EqualFold(s, "none") || strings.EqualFold(s, "false")
	}

	if last := s[len(s)-1]; '0' <= last && last <= '9' { // no placeholder ends in a digit
		return false
	}

	return hasPlaceholderSuffix(s, "undefined") || hasPlaceholderSuffix(s, "[object object]")
}

// Unkeyed is like Unnamed for idempotency keys, where "0" and any single character are valid.
func Unkeyed(key string) bool {
	return len(key) > 1 && Unnamed(key) && strings.TrimSpace(key) != "" && strings.TrimSpace(key) != "0"
}

// hasPlaceholderSuffix reports whether s ends with a placeholder and has no digit before it, as in order-undefined.
func hasPlaceholderSuffix(s, with string) bool {
	at := len(s) - len(with)
	return at >= 0 && strings.EqualFold(s[at:], with) && !strings.ContainsAny(s[:at], "0123456789")
}
