package jobs

import (
	"fmt"
	"hash/crc32"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/wire"
)

// differencesMax limits the differing rows detailed in a report.
const differencesMax = 50

// checkRow validates a row and records how it differs from the existing code.
func (t *tally) checkRow(check RowCheck, v *wire.VoucherImport) *wire.Error {
	bad, differs := check(v)
	if len(differs) == 0 || differs[0].VoucherID != "" && t.digest != nil && t.q.Corrected != nil && t.q.Corrected(t.digest()) {
		return bad
	}
	if t.report.Differing == nil {
		t.report.Differing = new(wire.ImportDiffering)
	}
	all := t.report.Differing
	if all.Rows++; all.Rows <= differencesMax {
		for _, entry := range differs {
			entry.Code = strings.Clone(v.Code)
			all.First = append(all.First, entry)
		}
	}
	return bad
}

func (t *tally) recordForJob(rec *record) {
	if t.firstCode == "" {
		t.firstCode = strings.Clone(truncate(rec.item.Code, wire.CodeBytesMax))
	}
	if rec.byHand && len(t.corrected) < wire.FixesMax {
		t.corrected = append(t.corrected, t.digest())
	}
}

// rowDigest returns a function that hashes the current raw row. It excludes metadata, and secrets,
// which could be brute-forced.
func (s *source) rowDigest(codes *codefile.VoucherCSV) func() uint32 {
	var unread []string
	for _, c := range codes.Columns() {
		if c.Field == "" || c.Field == wire.MeansPIN || mapping.IsSecret(c.Name) || strings.HasPrefix(c.Field, "metadata.") {
			unread = append(unread, strings.TrimSpace(c.Name))
		}
	}
	for _, name := range s.raw.header { // source headers differ from translated ones
		if mapping.IsSecret(name) {
			unread = append(unread, strings.TrimSpace(name))
		}
	}
	return func() (sum uint32) {
		cells := s.raw.cells
		if s.from != nil {
			cells = s.from.cells
		}
		for i, cell := range cells {
			if i < len(s.raw.header) && !slices.Contains(unread, strings.TrimSpace(s.raw.header[i])) {
				sum = crc32.Update(sum, crc32.IEEETable, []byte(cell+"\x00"))
			}
		}
		return sum
	}
}

func (t *tally) noteDifferences() {
	r := &t.report
	if r.Differing == nil {
		return
	}
	r.Notes = append(r.Notes, fmt.Sprintf("rows that differ from an existing code or an earlier row: %d. Imports never update existing codes", r.Differing.Rows))
	for _, d := range r.Differing.First {
		label := strings.NewReplacer("_", " ", wire.DiffersLimit, "usage limit", wire.DiffersUsed, "times used", wire.DiffersPerCustomer, "uses per customer").Replace(d.What)
		r.Notes = append(r.Notes, fmt.Sprintf("%s: %s: %s in this row, but it remains %s", d.Code, label, d.Row, d.Stays))
	}
}
