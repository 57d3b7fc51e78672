package codefile

import (
	"regexp"
	"strconv"
	"strings"
)

// Scientific notation and CJK date separators.

var scientific = regexp.MustCompile(`^([0-9]+)(?:[.,]([0-9]+))?[eE]([+-]?)([0-9]{1,2})$`)

// minScientificPlaces is the number of decimals a spreadsheet must have written for no cents to be lost.
const minScientificPlaces = 2

// parseScientific parses 1.250E+01 and 1.25E1. Spreadsheets write the first form with limited
// precision; cut reports that digits may be missing.
func parseScientific(text string) (d decimal, cut bool) {
	parts := scientific.FindStringSubmatch(text)
	if parts == nil {
		return d, false
	}
	power, _ := strconv.Atoi(parts[4]) // two digits at most
	if parts[3] == "-" {
		power = -power
	}
	fraction := parts[2]
	if parts[3] == "+" && len(fraction)-power < minScientificPlaces {
		return d, true
	}
	fraction = strings.TrimRight(fraction, "0")
	if zeros := max(power, minScientificPlaces) - len(fraction); zeros > 0 {
		fraction += strings.Repeat("0", zeros)
	}
	v, err := strconv.ParseInt(parts[1]+fraction, 10, 64)
	if d.places = len(fraction) - power; err != nil || d.places > placesMax {
		return decimal{}, false
	}
	d.digits, d.ok = v, true
	return d, false
}
