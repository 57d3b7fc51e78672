package spreadsheet

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// cellFormat holds the parts of a number format that affect meaning, as in dates, 10 %, 00123,
// 12.50 € and GC-0012. Grouping and rounding are ignored.
type cellFormat struct {
	date, clock, elapsed, percent bool

	digits       int // minimum integer digits
	decimals     int // minimum fraction digits
	before       string
	after        string
	mask         bool   // has literals between digits
	placeholders string // digit placeholders and those literals
}

// numberFormat returns a built-in format, without locale-dependent currency symbols.
func numberFormat(id int) string {
	switch {
	case id == 1:
		return "0"
	case id == 2, id >= 5 && id <= 8, id == 39, id == 40, id >= 42 && id <= 44, id == 4:
		return "0.00"
	case id == 9:
		return "0%"
	case id == 10:
		return "0.00%"
	case id >= 18 && id <= 21, id == 32, id == 33, id == 45, id == 47:
		return "h:mm:ss"
	case id == 22:
		return "yyyy-mm-dd h:mm"
	case id == 46:
		return "[h]:mm:ss"
	case id >= 14 && id <= 17, id >= 27 && id <= 36, id >= 50 && id <= 58:
		return "yyyy-mm-dd"
	}
	return ""
}

func (w *workbook) readFormats(name string) error {
	own := map[string]string{}
	return w.elements(name, func(parent string, e *node) error {
		switch {
		case string(e.name) == "numFmt" && parent == "numFmts":
			own[e.attr("numFmtId")] = e.attr("formatCode")
		case string(e.name) == "xf" && parent == "cellXfs":
			if len(w.formats) == formatsMax {
				return fileErrorf("the workbook has more than %d formats"+saveAs, formatsMax)
			}
			text, declared := own[e.attr("numFmtId")]
			if id, err := strconv.Atoi(e.attr("numFmtId")); !declared && err == nil {
				text = numberFormat(id)
			}
			w.formats = append(w.formats, parseFormat(text))
		}
		return nil
	})
}

// parseFormat parses only the first section, for positive numbers.
func parseFormat(code string) (f cellFormat) {
	if len(code) >= len("General") && strings.EqualFold(code[:len("General")], "General") {
		return f
	}
	p := formatParser{rest: []rune(code)}
	for len(p.rest) > 0 && p.rest[0] != ';' {
		if c := p.take(); !p.literalOf(c) && !p.placeOf(c) {
			return cellFormat{} // 1.2E+03, 1 1/2, or text
		}
	}
	if f = p.f; f.date || f.clock || f.elapsed || !p.digits {
		return cellFormat{date: f.date, clock: f.clock, elapsed: f.elapsed}
	}
	f.before, f.after = strings.TrimLeft(f.before, " \u00a0"), strings.TrimRight(p.literal, " \u00a0")
	return f
}

type formatParser struct {
	f       cellFormat
	rest    []rune
	literal string // since the last digit placeholder
	digits  bool   // saw a digit placeholder
	point   bool
}

func (p *formatParser) take() rune {
	c := p.rest[0]
	p.rest = p.rest[1:]
	return c
}

// until consumes through end and returns the text before it.
func (p *formatParser) until(end rune) string {
	n := slices.Index(p.rest, end)
	if n < 0 {
		n = len(p.rest)
	}
	text := string(p.rest[:n])
	p.rest = p.rest[min(n+1, len(p.rest)):]
	return text
}

func (p *formatParser) literalOf(c rune) bool {
	switch c {
	case '"':
		p.literal += p.until('"')
	case '\\':
		if len(p.rest) > 0 {
			p.literal += string(p.take())
		}
	case '_', '*': // padding or fill character
		if len(p.rest) > 0 {
			p.take()
		}
	case '[': // currency and locale, color, or elapsed time
		inside := p.until(']')
		if sign, ok := strings.CutPrefix(inside, "$"); ok {
			sign, _, _ = strings.Cut(sign, "-")
			p.literal += sign
		}
		p.f.elapsed = p.f.elapsed || inside != "" && strings.Trim(strings.ToLower(inside), "hms") == ""
	case ',':
	case '%':
		p.f.percent = true
	default:
		return false
	}
	return true
}

func (p *formatParser) placeOf(c rune) bool {
	isTime := p.f.date || p.f.clock
	switch c {
	case '0', '#', '?':
		if p.digits && !p.point && p.literal != "" {
			p.f.mask = true // 0000-0000
		}
		if !p.digits {
			p.f.before, p.literal, p.digits = p.literal, "", true
		}
		if p.literal != "" {
			p.f.placeholders += p.literal
			p.literal = ""
		}
		if p.f.placeholders += string(c); c == '0' && p.point {
			p.f.decimals++
		} else if c == '0' {
			p.f.digits++
		}
	case '.':
		if p.point = p.digits; !p.digits && !isTime {
			p.literal += "."
		}
	case 'E', 'e', '/', '@':
		return isTime
	case 'y', 'Y', 'd', 'D', 'g':
		p.f.date = true
	case 'h', 'H', 's', 'S':
		p.f.clock = true
	case 'm', 'M': // months, unless hours come before or seconds after
		p.f.date = p.f.date || !p.f.clock && !strings.ContainsAny(string(p.rest), "sS")
	default:
		p.literal += string(c)
	}
	return true
}

const (
	digitsMax = 15 // spreadsheet precision; further digits become zeros
	daysMax   = 2_958_466
)

// number formats value, or returns why it is invalid.
func (f *cellFormat) number(value string, days int) (text, bad string) {
	if *f == (cellFormat{}) && len(value) <= digitsMax && strings.Trim(value, "0123456789") == "" {
		return value, ""
	}
	x, err := strconv.ParseFloat(value, 64)
	if err != nil {
		return "", "is not a number"
	}
	if x < daysMax && (x > 0 && f.date || x >= 0 && (f.clock || f.elapsed)) {
		return f.time(x, days), ""
	}
	if math.Abs(x) >= 1e15 {
		return "", fmt.Sprintf("is a number with more than %d digits, which spreadsheets "+
			"truncate: format the column as text and re-enter the original value", digitsMax)
	}
	if f.percent {
		x *= 100
	}
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'g', digitsMax, 64), 64) // cannot fail
	text = strconv.FormatFloat(math.Abs(x), 'f', -1, 64)
	whole, rest, _ := strings.Cut(text, ".")
	whole = f.masked(strings.Repeat("0", max(f.digits-len(whole), 0)) + whole)
	rest += strings.Repeat("0", max(f.decimals-len(rest), 0))
	if text = f.before + whole; rest != "" {
		text += "." + rest
	}
	if f.percent {
		text += "%"
	}
	if x < 0 {
		text = "-" + text
	}
	return text + f.after, ""
}

// masked fills the placeholders from right to left.
func (f *cellFormat) masked(digits string) string {
	if !f.mask {
		return digits
	}
	placeholders, out := []rune(f.placeholders), ""
	for i := len(placeholders) - 1; i >= 0 && digits != ""; i-- {
		if !strings.ContainsRune("0#?", placeholders[i]) {
			out = string(placeholders[i]) + out
			continue
		}
		out, digits = digits[len(digits)-1:]+out, digits[:len(digits)-1]
	}
	return digits + out
}

// time formats a serial date. Sheets have no time zone.
func (f *cellFormat) time(x float64, days int) string {
	millis := int64(math.Round(x * 86_400_000))
	if f.elapsed || !f.date && millis < 86_400_000 {
		seconds := millis / 1000
		return fmt.Sprintf("%02d:%02d:%02d", seconds/3600, seconds/60%60, seconds%60)
	}
	if x < 60 && days == 0 {
		millis += 86_400_000 // Excel treats 1900 as a leap year
	}
	at := time.UnixMilli(time.Date(1899, 12, 30+days, 0, 0, 0, 0, time.UTC).UnixMilli() + millis).UTC()
	if millis%86_400_000 == 0 && !f.clock { // otherwise midnight is explicit
		return at.Format(time.DateOnly)
	}
	return at.Format("2006-01-02T15:04:05.999")
}
