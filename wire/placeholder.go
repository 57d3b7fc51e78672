package wire

import "strings"

// Unnamed reports a text that stands for no name: what programs write where a variable was
// empty. As the number of an order it would be that of everybody's, and the first answer would be
// told to each of them.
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
	return ends(s, "undefined") || ends(s, "[object object]")
}

// Unkeyed is Unnamed for an idempotency key, which may be a number from 0 and any sign.
func Unkeyed(key string) bool {
	return len(key) > 1 && Unnamed(key) && strings.TrimSpace(key) != "" && strings.TrimSpace(key) != "0"
}

// ends reports a text that is the word or ends with it after a word that names nothing either, as
// order-undefined. With a digit before it, it is a name.
func ends(s, with string) bool {
	at := len(s) - len(with)
	return at >= 0 && strings.EqualFold(s[at:], with) && !strings.ContainsAny(s[:at], "0123456789")
}

// isPlaceholder reports what programs write where there is nothing.
func isPlaceholder(cell string) bool {
	cell = strings.TrimSpace(cell)
	if len(cell) > len("undefined") || cell != "" && cell[0] >= '0' && cell[0] <= '9' {
		return false
	}
	switch strings.ToLower(cell) {
	case "", "null", "nil", "none", "undefined", "nan", "nat", "n/a", "na", "n.a.", "n.v.t.", "n.v.t", "nvt", "k.a.", "s/o", "-", "–", "—", "?", `\n`, "(null)", "[null]", "<null>":
		return true
	}
	return false
}
