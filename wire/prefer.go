package wire

import "strings"

// PrefersMinimal reports whether a Prefer header (RFC 7240) asks for
// return=minimal. Other preferences are ignored.
func PrefersMinimal(header string) bool {
	for header != "" { // an iterator would move the header to the heap
		var preference string
		preference, header, _ = strings.Cut(header, ",")

		name, _, _ := strings.Cut(preference, ";")
		name, value, _ := strings.Cut(name, "=")
		if strings.EqualFold(strings.TrimSpace(name), "return") {
			// Of several, the first counts.
			return strings.EqualFold(strings.Trim(strings.TrimSpace(value), `"`), "minimal")
		}
	}
	return false
}
