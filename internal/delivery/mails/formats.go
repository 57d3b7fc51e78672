package mails

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/money"
)

// Forms holds a language's amount and date formats.
type Forms struct {
	// Decimal is the decimal separator.
	Decimal string `json:"decimal"`
	// Day and Time are patterns with placeholders such as {yyyy}.
	Day  string `json:"day"`
	Time string `json:"time"`
}

// timeParts maps placeholders to time layouts.
var timeParts = map[string]string{"{yyyy}": "2006", "{mm}": "01", "{m}": "1", "{month}": "January", "{dd}": "02", "{d}": "2", "{clock}": "15:04", "{zone}": "MST"}

var timePart = regexp.MustCompile(`\{[^{}]*\}`)

// FormsOf returns a built-in language's formats, or ISO-style defaults.
func FormsOf(language string) Forms {
	switch language {
	case English:
		return Forms{".", "{d} {month} {yyyy}", "{d} {month} {yyyy}, {clock} {zone}"}
	case "de":
		return Forms{",", "{dd}.{mm}.{yyyy}", "{dd}.{mm}.{yyyy}, {clock} Uhr ({zone})"}
	}
	return Forms{".", "{yyyy}-{mm}-{dd}", "{yyyy}-{mm}-{dd} {clock} {zone}"}
}

// Check validates the non-empty formats.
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

// DayOf formats the date of t.
func (f Forms) DayOf(t time.Time) string { return formatTime(f.Day, t) }

// TimeOf formats t in its own time zone.
func (f Forms) TimeOf(t time.Time) string { return formatTime(f.Time, t) }

func formatTime(form string, t time.Time) string {
	return timePart.ReplaceAllStringFunc(form, func(part string) string { return t.Format(timeParts[part]) })
}

// Money formats an amount given in minor units.
func (f Forms) Money(currency money.Currency, amount int64) string {
	return strings.Replace(currency.Decimal(amount), ".", f.Decimal, 1) + " " + currency.String()
}

// Percent formats p with a percent sign.
func (f Forms) Percent(p money.Percent) string {
	return strings.Replace(p.String(), ".", f.Decimal, 1) + " %"
}
