package jobs

import (
	"context"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// Each answer's spendable total is computed by analyzing the file with that answer, so the preview
// matches the import.

const (
	// foreseenRowsMax limits the rows read across all passes.
	foreseenRowsMax = 40_000
	// readingRowsMin is the minimum cost of a pass, in rows. Header and column analysis dominate for
	// short files.
	readingRowsMin = 2500
)

// foresight runs a bounded number of analysis passes over one file.
type foresight struct {
	read func(answers []string) (*Studied, error)
	left int64 // remaining passes
}

// foresee adds spendable totals to a dry run's answers. request is the unmodified request.
func (r *Runner) foresee(ctx context.Context, name string, request Asked, seen headerCache, found *Studied) error {
	report := found.Report
	if slices.ContainsFunc(report.Questions, func(q wire.ImportQuestion) bool { return q.Kind == wire.QuestionDates }) {
		return nil // rows are missing until the date format is resolved
	}
	f := foresight{left: foreseenRowsMax / max(report.Rows, readingRowsMin), read: func(answers []string) (*Studied, error) {
		q := request
		q.Reading.Answers = strings.Join(answers, "-")
		return r.analyze(ctx, name, &q, seen)
	}}
	given := strings.FieldsFunc(request.Reading.Answers, func(c rune) bool { return c == '-' })
	supposes := ""
	for _, all := range [...][]wire.ImportQuestion{report.Questions, report.Answered} {
		for i := range all {
			q := &all[i]
			if !makesCards(q) && (len(found.spendable) == 0 && supposes == "" || !changesCards(q)) {
				continue
			}
			if err := f.about(q, given); err != nil {
				return err
			}
			if len(q.Answers) > 0 && q.Answers[0].Spendable != nil {
				q.Supposes = supposes
			}
			if card := onlyCard(q); card != nil && supposes == "" { // assume it, so later questions have totals
				given, supposes = append(given, q.ID+card.ID, card.Units[0].Answer), card.Units[0].Value
			}
		}
	}
	return nil
}

// onlyCard returns the only gift balance answer to an open value question, if its unit is
// unresolved.
func onlyCard(q *wire.ImportQuestion) *wire.ImportChoice {
	cards := slices.DeleteFunc(slices.Clone(q.Answers), func(entry wire.ImportChoice) bool { return entry.Means != "gift_balance" })
	if q.Kind != wire.QuestionWorth || q.Answer != "" || len(cards) != 1 || cards[0].Units == nil {
		return nil
	}
	return &cards[0]
}

func makesCards(q *wire.ImportQuestion) bool {
	return slices.ContainsFunc(q.Answers, func(entry wire.ImportChoice) bool {
		return slices.Contains([]string{"gift_balance", "voucher_type", wire.MeansCard, wire.MeansFull}, entry.Means)
	})
}

func changesCards(q *wire.ImportQuestion) bool {
	return !slices.Contains([]string{wire.QuestionColumn, wire.QuestionCommon, wire.QuestionSecret, wire.QuestionLimit, wire.QuestionZero, wire.QuestionDates}, q.Kind)
}

// about sets a total on every answer to q, or on none if the totals are equal or one is unknown.
func (f *foresight) about(q *wire.ImportQuestion, given []string) error {
	if f.left < int64(len(q.Answers)) {
		return nil
	}
	others := slices.DeleteFunc(slices.Clone(given), func(entry string) bool { return strings.HasPrefix(entry, q.ID) })
	sums, units, currency := make([][]string, len(q.Answers)), make([][]wire.ImportUnit, len(q.Answers)), ""
	for i, entry := range q.Answers {
		var recorded bool
		var err error
		if sums[i], units[i], recorded, err = f.sums(append(slices.Clip(others), q.ID+entry.ID)); !recorded || err != nil {
			return err
		}
		if sums[i] != nil {
			_, currency, _ = strings.Cut(sums[i][0], " ")
		}
	}
	for i := range sums {
		if sums[i] == nil {
			sums[i] = []string{wire.Money(0, currency)}
		}
	}
	if slices.ContainsFunc(sums, func(entry []string) bool { return !slices.Equal(entry, sums[0]) }) {
		for i := range sums {
			q.Answers[i].Spendable, q.Answers[i].Units = sums[i], units[i]
		}
	}
	return nil
}

// sums returns the spendable gift card total for answers, one per candidate unit if the unit is
// unresolved, or nil if there are no cards.
func (f *foresight) sums(answers []string) (sums []string, units []wire.ImportUnit, recorded bool, err error) {
	if f.left--; f.left < 0 {
		return nil, nil, false, nil
	}
	found, err := f.read(answers)
	if err != nil || len(found.spendable) > 1 {
		return nil, nil, false, err
	}
	open := found.Report.Questions
	if slices.ContainsFunc(open, func(q wire.ImportQuestion) bool { return q.Kind == wire.QuestionDates }) {
		return nil, nil, false, nil
	}
	unit := slices.IndexFunc(open, func(q wire.ImportQuestion) bool { return q.Kind == wire.QuestionAmounts })
	if unit < 0 || found.spendable == nil {
		return found.spendable, nil, true, nil
	}
	for _, entry := range open[unit].Answers {
		more, _, recorded, err := f.sums(append(slices.Clip(answers), open[unit].ID+entry.ID))
		if !recorded || err != nil {
			return nil, nil, false, err
		}
		sums, units = append(sums, more...), append(units, wire.ImportUnit{Answer: open[unit].ID + entry.ID, Value: entry.Value})
	}
	if sums = slices.Compact(sums); len(sums) != len(units) {
		units = nil
	}
	return sums, units, true, nil
}
