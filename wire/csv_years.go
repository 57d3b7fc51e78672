package wire

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
)

// Years of two digits between points. Most people write 27.01.31 for a day of 2031; in Hungary and East Asia it is one of 2027.

// yearsSeen is what the dates of a column with points tell of the place of the year.
type yearsSeen struct {
	either dateOrder // orders that all of them allow
	recent dateOrder // and those in which one of them is no end of long ago
	turned place     // the first that is another day with the year first
	dot    bool      // a point stands behind one of these, as behind each number in Hungary, and in Croatia
}

// endsFrom is the first year in which a code of a list may have ended. Nobody moves codes that ended ten years before Scrip
// was there, while 27.01.10 would be one. A clock would read a file in another way when its job goes on.
const endsFrom = 2016

func (s *datesSeen) noteYears(w *written, at place, end bool) {
	if w.sign != '.' || w.orders == 0 {
		return // or a slip of the fingers
	}
	if !w.turned {
		s.either &= w.orders
		return
	}
	if s.turned.line == 0 {
		s.turned, s.as = at, *w
	}
	s.dot = s.dot || w.dot
	for _, o := range [...]dateOrder{yearMonthDay, dayMonthYear} {
		if !end || w.in(o).year >= endsFrom {
			s.recent |= o
		}
	}
}

// yearFirst reports a project, or a column, of people who write the year first, also with points.
func (u *understanding) yearFirst(column string) bool {
	const (
		currencies = " HUF JPY KRW CNY TWD MNT "
		zones      = " Europe/Budapest Asia/Tokyo Asia/Seoul Asia/Shanghai Asia/Taipei Asia/Ulaanbaatar "
	)
	return hasWord(currencies, u.Currency) || hasWord(zones, u.Zone) || slices.ContainsFunc(words(vocabulary.WithoutAccents(strings.ToLower(column))), func(word string) bool {
		return vocabulary.Begins(vocabulary.YearFirstBegins, word)
	})
}

// settleYears finds the columns whose dates of two digits have the year first.
func (u *understanding) settleYears() (unclear []string) {
	const both = yearMonthDay | dayMonthYear
	var others dateOrder // of the columns that tell
	for _, seen := range u.dates {
		if seen.either != both {
			others |= seen.either
		}
	}
	for key, seen := range u.dates {
		if seen.turned.line == 0 {
			continue
		}
		order, first := seen.either, u.yearFirst(key.column)
		if order == both && others != 0 && others != both {
			order = others
		}
		switch {
		case order != both:
		case !seen.dot && !first:
			order = dayMonthYear
		case seen.recent != both && seen.recent != 0:
			order = seen.recent
		case seen.dot && first:
			order = yearMonthDay
		}
		switch order {
		case dayMonthYear: // as it was read
		case yearMonthDay:
			u.Forms = append(u.Forms, DateForm{Column: key.column, Sign: string(key.sign), Order: DatesYMD})
		default:
			unclear = append(unclear, u.askOrder(seen))
		}
	}
	return unclear
}

// askOrder says with which words a request settles the order.
func (u *understanding) askOrder(s *datesSeen) string {
	at := s.open
	if at.line == 0 {
		at = s.turned
	}
	doubt := Doubt{Kind: QuestionDates, Column: at.column, Cell: at.cell, Line: at.line}
	var ways []string
	for _, o := range [...]dateOrder{dayMonthYear, monthDayYear, yearMonthDay} {
		if s.as.orders&o != 0 || s.as.turned && o == yearMonthDay {
			d := s.as.in(o)
			ways = append(ways, fmt.Sprintf("--dates %s for %04d-%02d-%02d", o.name(), d.year, d.month, d.day))
			doubt.Ways = append(doubt.Ways, ImportChoice{Means: o.name(), Value: fmt.Sprintf("%04d-%02d-%02d", d.year, d.month, d.day)})
		}
	}
	u.doubts = append(u.doubts, doubt)
	return fmt.Sprintf("%s, and the date format is ambiguous. Use %s", at, strings.Join(ways, " or "))
}
