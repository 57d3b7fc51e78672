package dialect

import (
	"encoding/json"
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/scrip-engine/scrip/internal/text/spelling"
)

func isNull(cell string) bool {
	switch strings.ToLower(cell) {
	case "", "null", `\n`, "nil", "none", "n/a", "(null)", "[null]", "<null>", "–", "—":
		return true
	}
	return false
}

// isNeutral reports whether cell means "no restriction".
func isNeutral(cell string) bool {
	switch strings.ToLower(cell) {
	case "all", "all customers", "everyone", "[]", "{}", "a:0:{}", "-":
		return true
	}
	flag, ok := spelling.YesNo(cell)
	v, bad := parseDecimal(cell)
	return isNull(cell) || ok && !flag || bad == "" && v == "0" || emptyObject(cell)
}

// emptyObject recognizes a JSON or Python object with only null or false values.
func emptyObject(cell string) bool {
	if !strings.HasPrefix(cell, "{") {
		return false
	}
	var members map[string]any
	for _, text := range [...]string{cell, strings.NewReplacer("'", `"`, "None", "null", "False", "false").Replace(cell)} {
		if json.Unmarshal([]byte(text), &members) == nil {
			break
		}
	}
	for _, member := range members {
		switch v := member.(type) {
		case nil:
		case bool:
			if v {
				return false
			}
		default:
			return false
		}
	}
	return members != nil
}

var (
	plainNumber = regexp.MustCompile(`^-?[0-9]+(\.[0-9]+)?$`)
	// 1,250.00 and 1.250,00.
	english  = regexp.MustCompile(`^-?[0-9]{1,3}(,[0-9]{3})+\.[0-9]+$`)
	european = regexp.MustCompile(`^-?([0-9]+|[0-9]{1,3}(\.[0-9]{3})+),([0-9]{1,2}|[0-9]{4,})$`)
	// thousands matches grouped integers.
	thousands = regexp.MustCompile(`^[1-9][0-9]{0,2}([,.][0-9]{3})+$`)
)

func parseCount(cell string) (number, bad string) {
	if thousands.MatchString(cell) {
		cell = strings.NewReplacer(",", "", ".", "").Replace(cell)
	}
	if number, bad = parseDecimal(cell); bad != "" || strings.ContainsAny(number, "-.") {
		return "", "write a whole number like 1250"
	}
	return number, ""
}

// parseDecimal normalizes a number to use a decimal point, without currency, percent sign, grouping or
// trailing zeros.
func parseDecimal(cell string) (number, bad string) {
	number = strings.Map(func(c rune) rune {
		if unicode.IsSpace(c) || unicode.Is(unicode.Sc, c) || c == '%' {
			return -1
		}
		return c
	}, strings.Replace(cell, "−", "-", 1))
	number = strings.TrimFunc(number, unicode.IsUpper) // EUR
	if inside, ok := strings.CutPrefix(number, "("); ok && strings.HasSuffix(inside, ")") {
		number = "-" + inside[:len(inside)-1]
	} else if before, ok := strings.CutSuffix(number, "-"); ok {
		number = "-" + before
	}
	switch {
	case english.MatchString(number):
		number = strings.ReplaceAll(number, ",", "")
	case european.MatchString(number):
		number = strings.Replace(strings.ReplaceAll(number, ".", ""), ",", ".", 1)
	case !plainNumber.MatchString(number):
		return "", "write a number like 1250.00"
	}
	if strings.Contains(number, ".") {
		number = strings.TrimRight(strings.TrimRight(number, "0"), ".")
	}
	minus := strings.HasPrefix(number, "-")
	number = strings.TrimLeft(strings.TrimPrefix(number, "-"), "0")
	if number == "" || number[0] == '.' {
		number = "0" + number
	}
	if minus && number != "0" {
		number = "-" + number
	}
	return number, ""
}

func isNegative(cell string) bool {
	number, _ := parseDecimal(cell)
	return strings.HasPrefix(number, "-")
}

// normalizeTime normalizes a timestamp without adding a zone. Dates remain dates unless the flag requests
// start of day. Unknown formats pass through to the generic reader.
func normalizeTime(cell string, morning bool) string {
	if strings.HasPrefix(cell, "0000-00-00") || cell == "0" {
		return ""
	}
	for _, form := range []string{"2006-01-02 15:04:05 -0700", "2006-01-02 15:04:05 -07:00", "2006-01-02 15:04:05 UTC", "2006-01-02T15:04:05-0700",
		"2006-01-02 15:04:05-07", "2006-01-02 15:04:05-07:00"} {
		if at, err := time.Parse(form, cell); err == nil {
			return at.Format(time.RFC3339)
		}
	}
	for _, form := range []string{"2006-01-02 15:04:05", "2006-01-02 15:04"} {
		if at, err := time.Parse(form, cell); err == nil {
			return at.Format("2006-01-02T15:04:05")
		}
	}
	if at, timed, ok := spelling.SheetTime(cell); timed {
		return at.Format("2006-01-02T15:04:05")
	} else if ok {
		cell = at.Format(time.DateOnly)
	}
	if _, err := time.Parse(time.DateOnly, cell); err == nil && morning {
		return cell + "T00:00:00"
	}
	// reformatted by a spreadsheet, such as 30.06.2031
	if morning && !strings.Contains(cell, ":") && strings.Trim(cell, "0123456789") != "" {
		return cell + " 00:00:00"
	}
	if at := parseUnixTime(cell); at != "" && len(cell) >= len("1772355600") {
		return at
	}
	return cell
}

// inUTC adds the zone to a normalized time that has none.
func inUTC(at string) string {
	if len(at) == len("2006-01-02T15:04:05") {
		return at + "Z"
	}

	return at
}

// parseUnixTime converts Unix seconds or milliseconds, or returns "".
func parseUnixTime(cell string) string {
	const milliseconds = 1e11 // as seconds, after the year 5000
	n, err := strconv.ParseInt(cell, 10, 64)
	switch {
	case err != nil || n <= 0:
		return ""
	case n >= milliseconds:
		return time.UnixMilli(n).UTC().Format(time.RFC3339Nano)
	}
	return time.Unix(n, 0).UTC().Format(time.RFC3339)
}

// subtract returns a - b with the greater precision of the two.
func subtract(a, b string) (rest, bad string) {
	for _, cell := range []*string{&a, &b} {
		if !plainNumber.MatchString(*cell) {
			*cell, _ = parseDecimal(*cell)
		}
	}
	x, okX := new(big.Rat).SetString(a)
	y, okY := new(big.Rat).SetString(b)
	if !okX || !okY || !plainNumber.MatchString(a) || !plainNumber.MatchString(b) {
		return "", "write numbers like 1250"
	}
	if x.Cmp(y) < 0 {
		return "", "the amount spent exceeds the initial balance"
	}
	_, centsA, _ := strings.Cut(a, ".")
	_, centsB, _ := strings.Cut(b, ".")
	return x.Sub(x, y).FloatString(max(len(centsA), len(centsB))), ""
}

func yesNo(cell string) (flag, bad string) {
	isTrue, ok := spelling.YesNo(cell)
	switch word := strings.ToLower(cell); {
	case isTrue, word == "active", word == "enabled":
		return enabled, ""
	case ok, word == "inactive", word == "disabled":
		return disabled, ""
	}
	return "", "write yes or no"
}
