package coupon

import (
	"errors"
	"math"
)

// Times are Unix milliseconds in an int64. SinceEver and ForEver are the ends of an unbounded
// interval.
const (
	SinceEver  int64 = math.MinInt64 // no start
	ForEver    int64 = math.MaxInt64 // no end
	InstantMin int64 = -62135596800000
	InstantMax int64 = 253402300799999 // InstantMin to InstantMax is what RFC 3339 can write: years 0001 to 9999
)

// Errors returned by ParseInstant.
var (
	ErrInstantSyntax   = errors.New("invalid timestamp: use RFC 3339, such as 2026-01-02T03:04:05.678Z")
	ErrInstantDateOnly = errors.New("the timestamp has only a date: add the time and offset, such as 2026-01-02T23:59:59.999+01:00")
	ErrInstantNoOffset = errors.New("the timestamp has no offset: append Z or an offset such as +01:00")
	ErrInstantRange    = errors.New("not a valid time between the years 0001 and 9999")
)

const (
	millisPerSecond = 1000
	millisPerMinute = 60 * millisPerSecond
	millisPerHour   = 60 * millisPerMinute
	millisPerDay    = 24 * millisPerHour
)

// ParseInstant parses RFC 3339, truncating to milliseconds. It rejects a bare date or a missing
// offset, since guessing the zone could expire a campaign early.
func ParseInstant(text string) (int64, error) {
	p := instantParser{text: text}
	year := p.number(4)
	p.literal('-')
	month := p.number(2)
	p.literal('-')
	day := p.number(2)
	if !p.failed && p.pos == len(text) {
		return 0, ErrInstantDateOnly
	}
	p.timeMark()
	hour := p.number(2)
	p.literal(':')
	minute := p.number(2)
	p.literal(':')
	second := p.number(2)
	millis := p.fraction()
	if !p.failed && p.pos == len(text) {
		return 0, ErrInstantNoOffset
	}
	offset := p.offset()
	if p.failed || p.pos != len(text) {
		return 0, ErrInstantSyntax
	}
	if month < 1 || month > 12 || day < 1 || day > daysInMonth(year, month) || hour > 23 || minute > 59 || second > 59 {
		return 0, ErrInstantRange
	}
	instant := daysFromCivil(year, month, day)*millisPerDay +
		hour*millisPerHour + minute*millisPerMinute + second*millisPerSecond + millis - offset
	if instant < InstantMin || instant > InstantMax {
		return 0, ErrInstantRange
	}
	return instant, nil
}

// AppendInstant appends the time in UTC with exactly three decimals. A value
// outside InstantMin to InstantMax is written as the nearer of the two.
func AppendInstant(dst []byte, instant int64) []byte {
	instant = max(InstantMin, min(InstantMax, instant))
	days := floorDiv(instant, millisPerDay)
	rest := instant - days*millisPerDay
	year, month, day := civilFromDays(days)
	dst = append(dst, instantTemplate...)
	text := dst[len(dst)-len(instantTemplate):]

	millis := uint32(rest)
	putDigitPair(text[0:2], uint32(year)/100)
	putDigitPair(text[2:4], uint32(year)%100)
	putDigitPair(text[5:7], uint32(month))
	putDigitPair(text[8:10], uint32(day))
	putDigitPair(text[11:13], millis/millisPerHour)
	putDigitPair(text[14:16], millis/millisPerMinute%60)
	putDigitPair(text[17:19], millis/millisPerSecond%60)
	putDigitPair(text[20:22], millis/10%100)
	text[22] = byte('0' + millis%10)

	return dst
}

// putDigitPair writes a value below 100 as two digits.
func putDigitPair(dst []byte, value uint32) {
	dst[0], dst[1] = byte('0'+value/10), byte('0'+value%10)
}

// FormatInstant is AppendInstant as a string.
func FormatInstant(instant int64) string {
	var stack [24]byte
	return string(AppendInstant(stack[:0], instant))
}

// instantParser scans a timestamp. Failure is sticky.
type instantParser struct {
	text   string
	pos    int
	failed bool
}

func (p *instantParser) peek() byte {
	if p.pos < len(p.text) {
		return p.text[p.pos]
	}
	return 0
}

func (p *instantParser) number(digits int) (value int64) {
	for range digits {
		c := p.peek()
		if c < '0' || c > '9' {
			p.failed = true
			return 0
		}
		value = value*10 + int64(c-'0')
		p.pos++
	}
	return value
}

func (p *instantParser) literal(want byte) {
	if p.peek() != want {
		p.failed = true
		return
	}
	p.pos++
}

func (p *instantParser) timeMark() {
	if p.peek() == 't' {
		p.pos++
		return
	}
	p.literal('T')
}

// fraction reads the part after the second, if there is one, as milliseconds.
func (p *instantParser) fraction() (millis int64) {
	if p.peek() != '.' {
		return 0
	}
	p.pos++
	start, unit := p.pos, int64(100)
	for c := p.peek(); c >= '0' && c <= '9'; c = p.peek() {
		millis += int64(c-'0') * unit
		unit /= 10
		p.pos++
	}
	if p.pos == start {
		p.failed = true
	}
	return millis
}

// offset reads Z or ±hh:mm as milliseconds east of UTC.
func (p *instantParser) offset() int64 {
	sign := int64(1)
	switch p.peek() {
	case 'Z', 'z':
		p.pos++
		return 0
	case '-':
		sign = -1
	case '+':
	default:
		p.failed = true
		return 0
	}
	p.pos++
	hour := p.number(2)
	p.literal(':')
	minute := p.number(2)
	if hour > 23 || minute > 59 {
		p.failed = true
	}
	return sign * (hour*millisPerHour + minute*millisPerMinute)
}

func daysInMonth(year, month int64) int64 {
	switch month {
	case 4, 6, 9, 11:
		return 30
	case 2:
		if year%4 == 0 && (year%100 != 0 || year%400 == 0) {
			return 29
		}
		return 28
	}
	return 31
}

// daysFromCivil counts the days from 1970-01-01 in the proleptic Gregorian
// calendar, by eras of 400 years that begin in March (Howard Hinnant,
// "chrono-compatible low-level date algorithms").
func daysFromCivil(year, month, day int64) int64 {
	if month <= 2 {
		year--
	}
	era := floorDiv(year, 400)
	yearOfEra := year - era*400
	dayOfYear := (153*((month+9)%12)+2)/5 + day - 1
	dayOfEra := yearOfEra*365 + yearOfEra/4 - yearOfEra/100 + dayOfYear
	return era*146097 + dayOfEra - 719468
}

// civilFromDays is the inverse of daysFromCivil, from the same source.
func civilFromDays(days int64) (year, month, day int64) {
	days += 719468
	era := floorDiv(days, 146097)
	dayOfEra := days - era*146097
	yearOfEra := (dayOfEra - dayOfEra/1460 + dayOfEra/36524 - dayOfEra/146096) / 365
	dayOfYear := dayOfEra - (365*yearOfEra + yearOfEra/4 - yearOfEra/100)
	shifted := (5*dayOfYear + 2) / 153
	day = dayOfYear - (153*shifted+2)/5 + 1
	month = (shifted+2)%12 + 1
	year = yearOfEra + era*400
	if month <= 2 {
		year++
	}
	return year, month, day
}

func floorDiv(a, b int64) int64 {
	q := a / b
	if a%b < 0 {
		q--
	}
	return q
}

const instantTemplate = "0000-00-00T00:00:00.000Z"
