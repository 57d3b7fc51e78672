package jobs

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/wire"
)

// ListOfCodes is the wire.ImportAnswer.List of code files.
const ListOfCodes = "codes"

// studyAsking wraps studyTable with questions, rereading when an answer affects amounts, dates or
// missing values.
func (s *source) studyAsking(p *ImportParams, t *tally, add func(record) error, pace func(record) error) (learned map[string]wire.ImportAnswer, err error) {
	if s.talk, err = s.survey(t.q, pace); err != nil {
		return nil, err
	}
	leftOut := s.talk.Read(p.Reading)
	for searched := false; ; {
		before := *p.Reading
		if err = t.refuseFor(s.studyTable(p, t, add)); err != nil {
			return nil, err
		}
		again := s.from == nil && s.talk.Doubts(s.doubts, &before)
		if !again && !searched {
			lines, err := s.findTwins(t, pace)
			again, searched = err == nil && len(lines)+len(s.twins) > 0, true
			if before.Outdated = slices.Concat(before.Outdated, lines); t.refuseFor(err) != nil {
				return nil, err
			}
		}
		if !again {
			break
		}
		*p.Reading = before
	}
	s.talk.Insist(s.lost)
	if len(leftOut) > 0 {
		t.report.Notes = append(t.report.Notes, "skipped, because anyone who can see a code would see its PIN: "+strings.Join(leftOut, ", "))
	}
	TellQuestions(s.talk, &t.report)
	s.talk.Report(&t.report, t.detection(p.Reading))
	return s.talk.Learned(), nil
}

// refuseFor adds a file-level error to the report once and returns any other error.
func (t *tally) refuseFor(err error) error {
	why := refusalOf(err)
	if why == "" {
		return err
	}
	if !slices.Contains(t.report.Refused, why) {
		t.report.Refused = append(t.report.Refused, why)
	}
	return nil
}

// TellQuestions adds the final questions and answers to r, and rejects unmatched answers.
func TellQuestions(talk *mapping.Talk, r *wire.ImportReport) {
	r.Questions, r.Answered = talk.Questions()
	var before []string
	for _, q := range r.Answered {
		if column := cmp.Or(q.Column, mapping.Chosen(&q).Column); q.Remembered && column != "" && !slices.Contains(before, column) {
			before = append(before, column)
		}
	}
	if len(before) > 0 {
		r.Notes = append(r.Notes, "applied saved answers from earlier imports: "+strings.Join(before, ", "))
	}
	if wrong := talk.Wrong(); len(wrong) > 0 {
		r.Refused = slices.Insert(r.Refused, 0, "these answers are invalid or belong to other questions: "+strings.Join(wrong[:min(len(wrong), firstRows)], ", ")+". A dry run shows the questions for this file")
	}
}

// watched retains the current row's raw cells.
type watched struct {
	wire.Rows
	cells  []string
	header []string
}

// Read satisfies wire.Rows.
func (w *watched) Read() (_ []string, err error) {
	w.cells, err = w.Rows.Read()
	return w.cells, err
}

// watching wraps add to track losses, warnings, duplicates and gift card totals per answer.
func (s *source) watching(t *tally, codes *wire.VoucherCSV, add func(record) error) func(record) error {
	how := &t.q.Reading
	s.talk.BeginMoney()
	s.twice, s.leftOut = newTwice(), newLeftOut()
	losing := s.losing(t)
	return func(rec record) error {
		if !rec.bare {
			rec.loses = losing(rec.item)
		}
		rec.byHand, rec.corrected = codes.Corrected(), codes.Corrected() || codes.Freed()
		if t.check != nil && rec.item != nil && !rec.bare {
			rec.doubt = cmp.Or(s.doubtOf(rec.item, codes), cardDoubt(rec.item))
		}
		if s.noteLeftOut(t, codes, &rec); slices.Contains(s.twins, rec.line) {
			rec.doubt = struckTwin
		}
		if s.from != nil || rec.bare {
			return add(rec)
		}
		if t.check != nil {
			rec.remark = s.talk.Remark(s.watched.cells)
		}
		if rec.item == nil {
			return add(rec)
		}
		if rec.item.Gift != nil {
			s.talk.AddMoney(s.watched.cells, moneyLeft(rec.item), cmp.Or(rec.item.Gift.Currency, how.Currency))
		}
		s.twice.add(t.q.compared(rec.item.Code), &rec, s.watched.cells, how.Currency)
		return add(rec)
	}
}

// doubtOf returns why the current row may be misread, or "". Saved answers are flagged because they
// were given for other rows.
func (s *source) doubtOf(code *wire.VoucherImport, codes *wire.VoucherCSV) string {
	switch rests := codes.RestsOn(); {
	case s.from != nil:
		return ""
	case rests == "" || !s.talk.Remembered(rests):
		return codes.Unread(code, s.watched.cells)
	case rests == wire.QuestionLimit:
		return "it is unlimited, based on a saved answer"
	}
	return "its value is based on a saved answer"
}
