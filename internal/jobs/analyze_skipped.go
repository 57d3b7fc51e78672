package jobs

import (
	"fmt"
	"hash/maphash"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// When an answer skips a code, all its rows are skipped, or another row would import it. A line
// correction skips only that row, since users choose between duplicates that way; the remaining row
// is flagged.

const msgDuplicateImported = "a correction skips another row with this code, so this row is imported"

// skippedCodes holds the hashes of codes skipped in one pass.
type skippedCodes struct {
	seed                   maphash.Seed
	byAnswer, byCorrection map[uint64]bool // by answers and corrections, respectively
}

func newSkippedCodes() *skippedCodes {
	return &skippedCodes{seed: maphash.MakeSeed(), byAnswer: map[uint64]bool{}, byCorrection: map[uint64]bool{}}
}

func (q *Asked) normalizeCode(code string) string {
	if q.Cased {
		return code
	}
	return strings.ToUpper(code)
}

func (l *skippedCodes) key(q *Asked, cell string) uint64 {
	return maphash.String(l.seed, q.normalizeCode(strings.TrimSpace(codefile.FromSheet(strings.TrimSpace(cell)))))
}

// recordSkipped records the current row's code if it is skipped and does not exist.
func (s *source) recordSkipped(t *tally, codes *codefile.VoucherCSV, rec *record) {
	code, into := rec.code, s.skipped.byAnswer
	if rec.item != nil {
		code = rec.item.Code
	}
	switch {
	case codes.Struck() && t.check != nil:
		into = s.skipped.byCorrection
	case codes.Struck(), !slices.ContainsFunc(rec.losses, t.skips) && (rec.bad == nil || !codes.Declined() && !s.fillsSkipped(t)):
		return
	}
	if code != "" && (s.exists == nil || !s.exists(code)) {
		into[s.skipped.key(t.q, code)] = true
	}
}

// fillsSkipped reports whether the current row has a value in an unrecognized column that causes
// skipping.
func (s *source) fillsSkipped(t *tally) bool {
	cells, header := s.raw.cells, s.raw.header
	if s.from != nil {
		cells = s.from.cells
	}
	for i, cell := range cells[:min(len(cells), len(header))] {
		if strings.TrimSpace(cell) != "" && t.skips(wire.ImportLost{Column: header[i]}) && (s.from == nil || s.from.from.Describe(i) == "") {
			return true
		}
	}
	return false
}

// findSkippedDuplicates finds other rows of skipped codes. It returns those covered by an answer and stores the
// rest in s.
func (s *source) findSkippedDuplicates(t *tally, pace func(record) error) (lines []int, err error) {
	l := s.skipped
	if l == nil || len(l.byAnswer)+len(l.byCorrection) == 0 {
		return nil, nil
	}
	err = s.table(&t.q.Reading, false, func(_ *spreadsheet.Table, codes *codefile.VoucherCSV) error {
		losing := s.lossFinder(t)
		return s.eachRow(codes, func(rec record) error {
			if rec.bad != nil {
				return pace(rec)
			}
			isIn := func(set map[uint64]bool) bool {
				return set[l.key(t.q, rec.item.Code)] || rec.item.Written != "" && set[l.key(t.q, rec.item.Written)]
			}
			if isIn(l.byAnswer) && !slices.ContainsFunc(losing(rec.item), t.skips) {
				lines = append(lines, rec.line)
			} else if isIn(l.byCorrection) && len(s.duplicateLines) < reviewMax {
				s.duplicateLines = append(s.duplicateLines, rec.line)
			}
			if len(lines)+len(t.q.Reading.Outdated) > outdatedMax && len(lines) > 0 {
				return &spreadsheet.FileError{Message: fmt.Sprintf("more than %d rows repeat a skipped code: remove them from the file", outdatedMax)}
			}
			return pace(rec)
		})
	})
	return lines, err
}
