package mails

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/coupon"
)

// Forms say how a language writes amounts and days.
type Forms struct {
	// Decimal stands before the cents.
	Decimal string `json:"decimal"`
	// Day and Time have the parts of timeParts in braces.
	Day  string `json:"day"`
	Time string `json:"time"`
}

// timeParts are the layouts of package time, by their names in a form.
var timeParts = map[string]string{"{yyyy}": "2006", "{mm}": "01", "{m}": "1", "{month}": "January", "{dd}": "02", "{d}": "2", "{clock}": "15:04", "{zone}": "MST"}

var timePart = regexp.MustCompile(`\{[^{}]*\}`)

// FormsOf returns those of a language that comes with Scrip, and for others what is understood everywhere.
func FormsOf(language string) Forms {
	switch language {
	case English:
		return Forms{".", "{d} {month} {yyyy}", "{d} {month} {yyyy}, {clock} {zone}"}
	case "de":
		return Forms{",", "{dd}.{mm}.{yyyy}", "{dd}.{mm}.{yyyy}, {clock} Uhr ({zone})"}
	}
	return Forms{".", "{yyyy}-{mm}-{dd}", "{yyyy}-{mm}-{dd} {clock} {zone}"}
}

// Check says why forms cannot be used. One that is empty is not said.
func (f Forms) Check() error {
	if f.Decimal != "" && f.Decimal != "." && f.Decimal != "," {
		return errors.New("decimal must be a point or a comma")
	}
	for _, form := range []string{f.Day, f.Time} {
		for _, part := range timePart.FindAllString(form, -1) {
			if timeParts[part] == "" {
				return fmt.Errorf("%s is not one of {d}, {dd}, {m}, {mm}, {month}, {yyyy}, {clock}, {zone}", part)
			}
		}
		if form != "" && !(strings.Contains(form, "d}") && strings.Contains(form, "{m") && strings.Contains(form, "{yyyy}")) {
			return fmt.Errorf("%q must include day, month and year, such as {dd}/{mm}/{yyyy}", form)
		}
	}
	return nil
}

// DayOf is the day of t.
func (f Forms) DayOf(t time.Time) string { return write(f.Day, t) }

// TimeOf is an instant, in the zone of t.
func (f Forms) TimeOf(t time.Time) string { return write(f.Time, t) }

func write(form string, t time.Time) string {
	return timePart.ReplaceAllStringFunc(form, func(part string) string { return t.Format(timeParts[part]) })
}

// Money is an amount in minor units.
func (f Forms) Money(currency coupon.Currency, amount int64) string {
	return strings.Replace(currency.Decimal(amount), ".", f.Decimal, 1) + " " + currency.String()
}

// Percent is one with its sign.
func (f Forms) Percent(p coupon.Percent) string {
	return strings.Replace(p.String(), ".", f.Decimal, 1) + " %"
}
