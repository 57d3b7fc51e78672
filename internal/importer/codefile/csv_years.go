package codefile

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/datetext"
	"github.com/scrip-engine/scrip/wire"
)

// Dotted dates with two-digit years. 27.01.31 is usually in 2031, but in Hungary and East Asia it
// is in 2027.

// yearStats holds the evidence about the year's position in dotted dates.
type yearStats struct {
	either datetext.Order // orders valid for every date
	recent datetext.Order // orders that give some plausible date
	turned cellRef        // first date that differs if the year comes first
	dot    bool           // one has a trailing dot, as in Hungary and Croatia
}

// minExpiryYear is the earliest plausible expiration year, which rules out 2010 for 27.01.10. It is a
// constant so that a resumed job reads its file the same way.
const minExpiryYear = 2016

func (s *dateStats) noteYears(w *datetext.Date, at cellRef, end bool) {
	if w.Separator != '.' || w.Orders == 0 {
		return // not dotted, or a typo
	}
	if !w.MaybeYearFirst {
		s.either &= w.Orders
		return
	}
	if s.turned.line == 0 {
		s.turned, s.as = at, *w
	}
	s.dot = s.dot || w.TrailingDot
	for _, o := range [...]datetext.Order{datetext.YearMonthDay, datetext.DayMonthYear} {
		if !end || w.In(o).Year >= minExpiryYear {
			s.recent |= o
		}
	}
}

// yearFirst reports whether the currency, time zone or header suggests a year-first locale.
func (a *analyzer) yearFirst(column string) bool {
	const (
		currencies = " HUF JPY KRW CNY TWD MNT "
		zones      = " Europe/Budapest Asia/Tokyo Asia/Seoul Asia/Shanghai Asia/Taipei Asia/Ulaanbaatar "
	)
	return vocabulary.Has(currencies, a.Currency) || vocabulary.Has(zones, a.Zone) || slices.ContainsFunc(vocabulary.Words(vocabulary.WithoutAccents(strings.ToLower(column))), func(word string) bool {
		return vocabulary.HasPrefix(vocabulary.YearFirstBegins, word)
	})
}

// resolveYears finds the columns whose two-digit years come first.
func (a *analyzer) resolveYears() (problems []string) {
	const both = datetext.YearMonthDay | datetext.DayMonthYear
	var others datetext.Order // from unambiguous columns
	for _, seen := range a.dates {
		if seen.either != both {
			others |= seen.either
		}
	}
	for key, seen := range a.dates {
		if seen.turned.line == 0 {
			continue
		}
		order, first := seen.either, a.yearFirst(key.column)
		if order == both && others != 0 && others != both {
			order = others
		}
		switch {
		case order != both:
		case !seen.dot && !first:
			order = datetext.DayMonthYear
		case seen.recent != both && seen.recent != 0:
			order = seen.recent
		case seen.dot && first:
			order = datetext.YearMonthDay
		}
		switch order {
		case datetext.DayMonthYear: // the default
		case datetext.YearMonthDay:
			a.Forms = append(a.Forms, wire.DateForm{Column: key.column, Sign: string(key.sign), Order: wire.DatesYMD})
		default:
			problems = append(problems, a.dateOrderQuestion(seen))
		}
	}
	return problems
}

// dateOrderQuestion records a question about the date order and returns its message.
func (a *analyzer) dateOrderQuestion(s *dateStats) string {
	at := s.open
	if at.line == 0 {
		at = s.turned
	}
	ambiguity := Doubt{Kind: wire.QuestionDates, Column: at.column, Cell: at.cell, Line: at.line}
	var choices []string
	for _, o := range [...]datetext.Order{datetext.DayMonthYear, datetext.MonthDayYear, datetext.YearMonthDay} {
		if s.as.Orders&o != 0 || s.as.MaybeYearFirst && o == datetext.YearMonthDay {
			d := s.as.In(o)
			choices = append(choices, fmt.Sprintf("--dates %s for %04d-%02d-%02d", o.Name(), d.Year, d.Month, d.Day))
			ambiguity.Ways = append(ambiguity.Ways, wire.ImportChoice{Means: o.Name(), Value: fmt.Sprintf("%04d-%02d-%02d", d.Year, d.Month, d.Day)})
		}
	}
	a.questions = append(a.questions, ambiguity)
	return fmt.Sprintf("%s, and the date format is ambiguous. Use %s", at, strings.Join(choices, " or "))
}
