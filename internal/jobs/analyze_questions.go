package jobs

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/wire"
)

// ListOfCodes is the wire.ImportAnswer.List of code files.
const ListOfCodes = "codes"

// analyzeWithQuestions wraps analyzeTable with questions, rereading when an answer affects amounts, dates or
// missing values.
func (s *source) analyzeWithQuestions(p *ImportParams, t *tally, add func(record) error, pace func(record) error) (learned map[string]wire.ImportAnswer, err error) {
	if s.session, err = s.survey(t.q, pace); err != nil {
		return nil, err
	}
	leftOut := s.session.Read(p.Reading)
	for searched := false; ; {
		before := *p.Reading
		if err = t.rejectFile(s.analyzeTable(p, t, add)); err != nil {
			return nil, err
		}
		reparse := s.session.Doubts(s.openAmbiguities(), &before)
		if !reparse && !searched {
			lines, err := s.findSkippedDuplicates(t, pace)
			reparse, searched = err == nil && len(lines)+len(s.duplicateLines) > 0, true
			if before.Outdated = slices.Concat(before.Outdated, lines); t.rejectFile(err) != nil {
				return nil, err
			}
		}
		if !reparse {
			break
		}
		*p.Reading = before
	}
	s.session.Insist(s.lost)
	if len(leftOut) > 0 {
		t.report.Notes = append(t.report.Notes, "skipped, because anyone who can see a code would see its PIN: "+strings.Join(leftOut, ", "))
	}
	TellQuestions(s.session, &t.report)
	s.session.Report(&t.report, t.detection(p.Reading))
	return s.session.Learned(), nil
}

// openAmbiguities returns the ambiguities that need a question. A known export format settles all
// but an unreadable limit.
func (s *source) openAmbiguities() []codefile.Doubt {
	if s.from == nil {
		return s.ambiguities
	}

	for _, d := range s.ambiguities {
		if d.Kind == wire.QuestionLimit && d.Costly {
			d.Column = s.header("redemption_quantity")
			return []codefile.Doubt{d}
		}
	}

	return nil
}

// rejectFile adds a file-level error to the report once and returns any other error.
func (t *tally) rejectFile(err error) error {
	reason := fileErrorMessage(err)
	if reason == "" {
		return err
	}
	if !slices.Contains(t.report.Refused, reason) {
		t.report.Refused = append(t.report.Refused, reason)
	}
	return nil
}

// TellQuestions adds the final questions and answers to r, and rejects unmatched answers.
func TellQuestions(session *mapping.Talk, r *wire.ImportReport) {
	r.Questions, r.Answered = session.Questions()
	var before []string
	for _, q := range r.Answered {
		if column := cmp.Or(q.Column, mapping.Chosen(&q).Column); q.Remembered && column != "" && !slices.Contains(before, column) {
			before = append(before, column)
		}
	}
	if len(before) > 0 {
		r.Notes = append(r.Notes, "applied saved answers from earlier imports: "+strings.Join(before, ", "))
	}
	if invalid := session.Wrong(); len(invalid) > 0 {
		r.Refused = slices.Insert(r.Refused, 0, "these answers are invalid or belong to other questions: "+strings.Join(invalid[:min(len(invalid), firstRows)], ", ")+". A dry run shows the questions for this file")
	}
}

// rawRows retains the current row's raw cells.
type rawRows struct {
	codefile.Rows
	cells  []string
	header []string
}

// Read satisfies codefile.Rows.
func (w *rawRows) Read() (_ []string, err error) {
	w.cells, err = w.Rows.Read()
	return w.cells, err
}

// observing wraps add to track losses, warnings, duplicates and gift card totals per answer.
func (s *source) observing(t *tally, codes *codefile.VoucherCSV, add func(record) error) func(record) error {
	reading := &t.q.Reading
	s.session.BeginMoney()
	s.duplicates, s.skipped = newDuplicateFinder(), newSkippedCodes()
	losing := s.lossFinder(t)
	return func(rec record) error {
		if !rec.bare {
			rec.losses = losing(rec.item)
		}
		rec.byHand, rec.corrected = codes.Corrected(), codes.Corrected() || codes.Freed()
		if (t.check != nil || rec.line <= comparedMax) && rec.item != nil && !rec.bare {
			rec.warning = cmp.Or(s.warningFor(rec.item, codes), cardLimitWarning(rec.item))
		}
		if s.recordSkipped(t, codes, &rec); slices.Contains(s.duplicateLines, rec.line) {
			rec.warning = msgDuplicateImported
		}
		if s.from != nil || rec.bare {
			return add(rec)
		}
		if t.check != nil {
			rec.remark = s.session.Remark(s.raw.cells)
		}
		if rec.item == nil {
			return add(rec)
		}
		if rec.item.Gift != nil {
			s.session.AddMoney(s.raw.cells, giftBalance(rec.item), cmp.Or(rec.item.Gift.Currency, reading.Currency))
		}
		s.duplicates.add(t.q.normalizeCode(rec.item.Code), &rec, s.raw.cells, reading.Currency)
		return add(rec)
	}
}

// warningFor returns why the current row may be misread, or "". Saved answers are flagged because they
// were given for other rows.
func (s *source) warningFor(code *wire.VoucherImport, codes *codefile.VoucherCSV) string {
	switch rests := codes.RestsOn(); {
	case s.from != nil:
		return ""
	case rests == "" || !s.session.Remembered(rests):
		return codes.Unread(code, s.raw.cells)
	case rests == wire.QuestionLimit:
		return "it is unlimited, based on a saved answer"
	}
	return "its value is based on a saved answer"
}
