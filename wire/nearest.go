package wire

import (
	"strings"

	"github.com/agnivade/levenshtein"
)

// unknownValue returns an enum error that suggests the nearest value, if any.
func unknownValue(got string, values []string) *FieldError {
	shown := got
	if len(shown) > 40 {
		shown = strings.ToValidUTF8(shown[:40], "") + "…"
	}
	if near := Nearest(got, values); near != "" {
		return fieldErr(KeyInvalidPayload, "", "has the unknown value %q; did you mean %q?", shown, near)
	}
	return fieldErr(KeyInvalidPayload, "", "has the unknown value %q; valid values: %s", shown, strings.Join(values, ", "))
}

// Nearest returns the value closest to got by edit distance, or "" if that exceeds half the value's
// length. It ignores case and treats '-', '_' and ' ' as equal.
func Nearest(got string, values []string) string {
	const longest = 64 // the distance takes quadratic time; no value is longer
	if len(got) > longest {
		return ""
	}
	best, bestDistance := "", longest
	begun := 0
	for _, v := range values {
		if got != "" && strings.HasPrefix(fold(v), fold(got)) {
			begun++
		}
	}
	for _, v := range values {
		if d := levenshtein.ComputeDistance(fold(got), fold(v)); d < bestDistance && d <= len(v)/2 {
			best, bestDistance = v, d
		}
	}
	if begun > 1 && bestDistance > 2 { // ambiguous prefix: listing all values is more useful
		return ""
	}
	return best
}

// isTypo reports whether got is a likely typo of known: at most one edit per five letters, or one
// transposition.
func isTypo(got, known string) bool {
	if got == known || len(known) < 5 || len(got) > 2*len(known) {
		return false
	}
	d := levenshtein.ComputeDistance(got, known)
	return d <= max(1, len(known)/5) || d == 2 && isTransposition(got, known)
}

func isTransposition(a, b string) bool {
	for i := 0; i+1 < len(a) && len(a) == len(b); i++ {
		if a[i] != b[i] {
			return a[i] == b[i+1] && a[i+1] == b[i] && a[i+2:] == b[i+2:]
		}
	}
	return false
}

func fold(s string) string {
	return strings.NewReplacer("-", "_", " ", "_").Replace(strings.ToUpper(s))
}
