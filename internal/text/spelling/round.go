package spelling

import (
	"math/big"
	"regexp"
	"strings"
)

var pointDecimal = regexp.MustCompile(`[0-9]+\.[0-9]+`)

// Round rounds the text of a workbook's numeric cell as a spreadsheet does: €3.995 becomes €4.00. It
// reports whether the value changed. A value that would become zero is not rounded, since it would make
// a product free.
func Round(cell string, places int) (text string, changed bool) {
	const groupDigits = 3

	number := pointDecimal.FindString(cell)

	exact, isDecimal := new(big.Rat).SetString(number)
	if !isDecimal {
		return cell, false
	}

	_, fraction, _ := strings.Cut(number, ".")
	changed = len(strings.TrimRight(fraction, "0")) > places
	places = min(places, len(fraction))

	rounded := exact.FloatString(places)
	if changed && strings.Trim(rounded, "0.") == "" {
		return cell, false
	}

	if places == groupDigits {
		rounded += "0" // 1.250 could be read as 1250
	}

	return strings.Replace(cell, number, rounded, 1), changed
}
