package spelling

import (
	"strconv"
	"strings"
)

// Truncate truncates cell for a message.
func Truncate(cell string) string {
	const limit = 40
	if len(cell) > limit {
		return strings.ToValidUTF8(cell[:limit], "") + "…"
	}
	return cell
}

// IsNeutral reports whether cell imposes no restriction. 0 is neutral only if zero is set, since
// a quantity of 0 may mean used up.
func IsNeutral(cell string, zero bool) bool {
	cell = strings.ToLower(strings.TrimSpace(cell))
	switch cell {
	case "", "null", "none", "false", "no", "[]", "{}":
		return true
	}
	v, err := strconv.ParseFloat(cell, 64)
	return zero && err == nil && v == 0
}

// IsPlaceholder reports whether cell denotes a missing value.
func IsPlaceholder(cell string) bool {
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

// PlainDigits parses -?[0-9]+. It does not check for overflow, which takes more than 18 digits.
func PlainDigits(lit []byte) (int64, bool) {
	digits, negative := lit, false
	if len(lit) > 0 && lit[0] == '-' {
		digits, negative = lit[1:], true
	}
	var v int64
	for _, c := range digits {
		if c < '0' || c > '9' {
			return 0, false
		}
		v = v*10 + int64(c-'0')
	}
	if negative {
		v = -v
	}
	return v, len(digits) > 0
}

// IsActiveStatus reports whether cell is an English word for an active code.
func IsActiveStatus(cell string) bool {
	switch strings.ToLower(strings.TrimSpace(cell)) {
	case "active", "enabled", "publish", "published", "available", "valid", "on", "open", "true", "yes", "1":
		return true
	}

	return false
}
