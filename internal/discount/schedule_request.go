package discount

import (
	"math/bits"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// ReadSchedule reads and validates the schedule of a request. Its error is a
// *wire.FieldError with the path of the field.
func ReadSchedule(w *wire.Schedule) (s Schedule, err error) {
	if s.Days, err = readDays("validity_day_of_week", w.ValidityDayOfWeek); err != nil {
		return s, err
	}
	if w.ValidityHours != nil {
		if len(w.ValidityHours.Daily) > ScheduleHoursMax {
			return s, badSchedule("validity_hours.daily", "has more than "+strconv.Itoa(ScheduleHoursMax)+" entries")
		}
		for i := range w.ValidityHours.Daily {
			h, err := readHours("validity_hours.daily["+strconv.Itoa(i)+"]", &w.ValidityHours.Daily[i], s.Hours)
			if err != nil {
				return s, err
			}
			s.Hours = append(s.Hours, h)
		}
	}
	if f := w.ValidityTimeframe; f != nil {
		if s.Every, err = readSpan("validity_timeframe.interval", f.Interval); err != nil {
			return s, err
		}
		if s.For, err = readSpan("validity_timeframe.duration", f.Duration); err != nil {
			return s, err
		}
		if s.For.approxMillis() >= s.Every.approxMillis() {
			return s, badSchedule("validity_timeframe.duration", "must be shorter than the interval, or the campaign would always be active")
		}
	}
	return s, nil
}

func badSchedule(field, message string) *wire.FieldError {
	return &wire.FieldError{Field: field, Key: wire.KeyInvalidCampaignParams, Message: message}
}

func readDays(field string, days []int64) (set Weekdays, err error) {
	for i, day := range days {
		at := field + "[" + strconv.Itoa(i) + "]"
		if day < 0 || day > 6 {
			return 0, badSchedule(at, "must be from 0, Sunday, to 6, Saturday")
		}
		if set>>day&1 != 0 {
			return 0, badSchedule(at, "occurs twice")
		}
		set |= 1 << day
	}
	if bits.OnesCount8(uint8(set)) == 7 {
		set = 0 // every day
	}
	return set, nil
}

func readHours(field string, w *wire.DailyHours, before []DayHours) (h DayHours, err error) {
	if h.Days, err = readDays(field+".days_of_week", w.DaysOfWeek); err != nil {
		return h, err
	}
	if h.From, err = readClock(field+".start_time", w.StartTime); err != nil {
		return h, err
	}
	if h.Until, err = readClock(field+".expiration_time", w.ExpirationTime); err != nil {
		return h, err
	}
	if h.Until == 0 {
		h.Until = daySeconds
	}
	if h.From >= h.Until {
		return h, badSchedule(field+".expiration_time", "must be after start_time: split hours that cross midnight into two entries, the first ending at 00:00")
	}
	for i, other := range before {
		if (h.Days == 0 || other.Days == 0 || h.Days&other.Days != 0) && h.From < other.Until && other.From < h.Until {
			return h, badSchedule(field, "overlaps validity_hours.daily["+strconv.Itoa(i)+"]")
		}
	}
	return h, nil
}

// readClock reads 17:30 or 17:30:00 into seconds after midnight.
func readClock(field, text string) (seconds int64, err error) {
	parts := strings.Split(text, ":")
	ok := len(parts) == 2 || len(parts) == 3
	for i, part := range parts {
		n, bad := strconv.ParseUint(part, 10, 8)
		ok = ok && bad == nil && len(part) == 2 && n < [...]uint64{24, 60, 60}[min(i, 2)]
		seconds = seconds*60 + int64(n)
	}
	if !ok {
		return 0, badSchedule(field, "must be a time of day, such as 09:00 or 17:30")
	}
	if len(parts) == 2 {
		seconds *= 60
	}
	return seconds, nil
}

// spanUnits are those of an ISO 8601 duration in their order, before and after its T.
var spanUnits = [...][]struct {
	letter byte
	Span
}{
	{{'Y', Span{Months: 12}}, {'M', Span{Months: 1}}, {'W', Span{Days: 7}}, {'D', Span{Days: 1}}},
	{{'H', Span{Millis: 3_600_000}}, {'M', Span{Millis: 60_000}}, {'S', Span{Millis: 1000}}},
}

// spanMax bounds the number of one unit, and spanMillisMax the whole: ten years.
const (
	spanMax       = 1_000_000
	spanMillisMax = int64(10*366) * daySeconds * 1000
)

// ReadSpan parses an ISO 8601 duration of whole numbers, such as P7D.
func ReadSpan(field, text string) (Span, error) { return readSpan(field, text) }

func readSpan(field, text string) (s Span, err error) {
	date, clock, hasClock := strings.Cut(strings.TrimPrefix(text, "P"), "T")
	ok := strings.HasPrefix(text, "P") && (clock != "") == hasClock
	for i, part := range [...]string{date, clock} {
		for _, unit := range spanUnits[i] {
			number, rest, has := strings.Cut(part, string(unit.letter))
			if !has {
				continue
			}
			n, bad := strconv.ParseUint(number, 10, 32)
			if part = rest; bad != nil || n > spanMax {
				ok = false
				break
			}
			s.Months, s.Days, s.Millis = s.Months+int(n)*unit.Months, s.Days+int(n)*unit.Days, s.Millis+int64(n)*unit.Millis
		}
		ok = ok && part == ""
	}
	if !ok {
		return s, badSchedule(field, "must be an ISO 8601 duration with whole numbers, such as PT1H, P1D or P2W")
	}
	if length := s.approxMillis(); length < 1000 || length > spanMillisMax {
		return s, badSchedule(field, "must be from a second to ten years")
	}
	return s, nil
}
