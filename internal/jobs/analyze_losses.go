package jobs

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/dialect"
	"github.com/scrip-engine/scrip/wire"
)

// A row may lose several conditions, and one answer covers all rows with the same loss. Both
// directions are tracked so that no condition is dropped without being shown.

const (
	// lossRowsMax and lossRejectedMax limit the accepted and rejected rows listed per loss.
	lossRowsMax     = 1000
	lossRejectedMax = 20
	// lossNotedMax limits the codes named in a note.
	lossNotedMax = 20
	// lossReadingsMax bounds the passes of previewLosses. One blocking column can mask others, and
	// there are three kinds.
	lossReadingsMax = 3
)

// msgColumnIgnored is the loss reason for unknown columns. It quotes no cell, because jobs store it.
const msgColumnIgnored = "it may restrict the code, but is ignored"

// lossFinder returns a function that lists the current row's losses. item is nil for invalid rows.
func (s *source) lossFinder(t *tally) func(item *wire.VoucherImport) []wire.ImportLost {
	sense, dropped := s.droppedColumns(t)
	return func(item *wire.VoucherImport) (all []wire.ImportLost) {
		cells := s.raw.cells
		if s.from != nil {
			if cells = s.from.cells; cells == nil {
				return nil
			}
			for _, l := range s.from.from.RowLosses() {
				all = append(all, wire.ImportLost{Column: l.Column, Reason: l.Reason})
			}
		}
		for _, c := range dropped {
			if c.cell < len(cells) && strings.TrimSpace(cells[c.cell]) != "" && sense.Refuses(c.read, cells[c.cell]) {
				all = append(all, wire.ImportLost{Column: c.name, Reason: msgColumnIgnored})
			}
		}
		if item != nil && t.losesUsers(item) {
			all = append(all, wire.ImportLost{Column: codefile.UsersColumn, Reason: messages.CustomerUsageLost})
		}
		return all
	}
}

// droppedColumn is a column that would otherwise be rejected. cell and read are its indexes before
// and after translation.
type droppedColumn struct {
	name       string
	cell, read int
}

func (s *source) droppedColumns(t *tally) (sense *codefile.HeaderSense, all []droppedColumn) {
	if len(t.drops) == 0 {
		return nil, nil
	}
	reading, header := t.q.Reading, s.raw.header
	if reading.Drop = nil; s.from != nil {
		header = s.from.from.Columns()
	}
	sense, err := codefile.SenseOf(header, reading)
	if err != nil {
		return nil, nil // invalid time zone; no rows are read
	}
	for cell, name := range s.raw.header {
		read := slices.IndexFunc(header, func(other string) bool { return strings.TrimSpace(other) == strings.TrimSpace(name) })
		if read >= 0 && t.dropsColumn(name) && (s.from == nil || s.from.from.Describe(cell) == "") {
			all = append(all, droppedColumn{strings.TrimSpace(name), cell, read})
		}
	}
	return sense, all
}

func (t *tally) dropsColumn(name string) bool {
	return slices.ContainsFunc(t.drops, func(drop string) bool { return dialect.SameName(drop, name) })
}

func (t *tally) skips(l wire.ImportLost) bool {
	return t.q.Reading.Skips(l.Column) && !t.dropsColumn(l.Column)
}

// losesUsers reports whether v is a used code with a per-customer limit but no per-customer usage.
func (t *tally) losesUsers(v *wire.VoucherImport) bool {
	by := v.Redemption.RedeemedBy
	unknown := by == nil || len(*by) == 0 && t.dropsColumn(codefile.UsersColumn)
	return unknown && v.Redemption.RedeemedQuantity.Or(0) > 0 && t.q.LimitsEach != nil && t.q.LimitsEach(v)
}

// awaitsUsers reports whether the row is rejected only until that loss is accepted. Other questions
// still apply to it.
func awaitsUsers(rec *record, bad *wire.Error) bool {
	return bad.Field == "redemption.redeemed_by" && rec.item.Redemption.RedeemedBy == nil
}

// addLosses adds a row to each of its losses, with any unconditional rejection reason.
func (t *tally) addLosses(rec *record, rejection string) {
	if at := slices.IndexFunc(rec.losses, t.skips); at >= 0 && rejection == "" {
		rejection = rec.losses[at].Reason
	}
	for _, lost := range rec.losses {
		if t.skips(lost) {
			continue
		}
		l := t.loss(lost)
		listed := min(l.Codes, lossRowsMax)
		if rejection == "" {
			l.Codes++
		}
		if rejection == "" && listed == lossRowsMax || rejection != "" && int64(len(l.Rows))-listed == lossRejectedMax {
			continue
		}
		row := t.rowOf(rec, rejection)
		if row.As != nil { // omit long, irrelevant fields
			row.As.Metadata, row.As.AdditionalInfo, row.As.Redemption.RedeemedBy = nil, "", nil
		}
		l.Rows = append(l.Rows, row)
	}
}

func (t *tally) loss(lost wire.ImportLost) *wire.ImportLoss {
	r := &t.report
	at := slices.IndexFunc(r.Losses, func(l wire.ImportLoss) bool { return l.Column == lost.Column })
	if at < 0 {
		at, r.Losses = len(r.Losses), append(r.Losses, wire.ImportLoss{ImportLost: lost, Accepted: t.dropsColumn(lost.Column)})
	}
	return &r.Losses[at]
}

// previewLosses repeats a dry run without its blocking columns to list the resulting losses. It
// needs the unmodified request.
func (r *Runner) previewLosses(ctx context.Context, name string, request Asked, seen headerCache, found *Studied) error {
	if len(found.Report.Questions) > 0 {
		return nil // the answers will map these columns
	}
	input := request.Reading.ImportHints
	for unread, n := found.unread, 0; len(unread) > 0 && n < lossReadingsMax; n++ {
		request.Reading.Drop = slices.Concat(request.Reading.Drop, unread)
		q := request
		without, err := r.analyze(ctx, name, &q, seen)
		if err != nil {
			return err
		}
		found.Report.Losses, unread = without.Report.Losses, without.unread
	}
	for i := range found.Report.Losses {
		l := &found.Report.Losses[i]
		l.Accepted = input.Drops(l.Column)
	}
	return nil
}

// lossesForJob returns the accepted losses, reducing rows to line and code.
func lossesForJob(all []wire.ImportLoss) (retained []wire.ImportLoss) {
	for _, l := range all {
		if !l.Accepted || l.Codes == 0 {
			continue
		}
		rows := l.Rows
		l.Rows, l.Keepable = nil, false
		for _, row := range rows {
			if row.As != nil {
				l.Rows = append(l.Rows, wire.ImportRow{Line: row.Line, Code: row.Code})
			}
		}
		retained = append(retained, l)
	}
	return retained
}

// halveRows halves the longest list and returns false once all are empty.
func halveRows(all []wire.ImportLoss) bool {
	var longest *wire.ImportLoss
	for i := range all {
		if l := &all[i]; len(l.Rows) > 0 && (longest == nil || len(l.Rows) > len(longest.Rows)) {
			longest = l
		}
	}
	if longest != nil {
		longest.Rows = longest.Rows[:len(longest.Rows)/2]
	}
	return longest != nil
}

func (t *tally) noteLosses() {
	for _, l := range lossesForJob(t.report.Losses) {
		var codes []string
		for _, row := range l.Rows[:min(len(l.Rows), lossNotedMax)] {
			codes = append(codes, row.Code)
		}
		if l.Codes > lossNotedMax {
			codes = append(codes, "…")
		}
		t.report.Notes = append(t.report.Notes, fmt.Sprintf("codes imported without %s: %d (%s)", l.Column, l.Codes, strings.Join(codes, ", ")))
	}
}
