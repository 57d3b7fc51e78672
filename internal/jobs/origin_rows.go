package jobs

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/internal/importer/dialect"
	"github.com/scrip-engine/scrip/wire"
)

// originNone is ImportReading.From for a generic file.
const originNone = "none"

func isCodeHeader(cells []string) bool {
	return codefile.NamesCodes(cells) || dialect.Recognise(cells) != nil
}

// headerCache memoizes header detection across passes, since it dominates for headerless files.
type headerCache map[string]bool

func (h headerCache) isCodeHeader(cells []string) bool {
	key := strings.Join(cells, "\x00")
	is, seen := h[key]
	if !seen {
		if is = isCodeHeader(cells); h != nil {
			h[key] = is
		}
	}
	return is
}

// translatedRows adapts another system's rows to Scrip's columns.
type translatedRows struct {
	rows   codefile.Rows
	from   *dialect.Origin
	header []string
	cells  []string // current row, untranslated

	hasCampaign        bool // the request names one for all codes
	keepsSaleExclusion bool
}

// translate detects the source system and returns its adapter, or nil for a generic file.
func translate(header []string, rows codefile.Rows, reading *wire.ImportReading) (*translatedRows, error) {
	if reading.From == originNone {
		return nil, nil
	}
	from := dialect.Recognise(header)
	if reading.From != "" {
		var err error
		if from, err = dialect.Named(reading.From, header); err != nil {
			return nil, failf(wire.KeyInvalidPayload, "%v", err)
		}
	}
	switch {
	case from == nil:
		reading.From = originNone
		return nil, nil
	case from.RejectReason() != "":
		return nil, failf(wire.KeyInvalidPayload, "%s: %s", from.Title(), from.RejectReason())
	case from.Bare() && reading.Type == "":
		return nil, failf(wire.KeyInvalidPayload, "%s: the file has no discount values. Choose a campaign with the same discount using --campaign", from.Title())
	}
	if reading.KeepFreeShipping {
		from = from.KeepingFreeShipping(wire.FreeShippingCampaign)
	}
	if reading.KeepSaleExclusion {
		from = from.KeepingSaleExclusion()
	}
	reading.From = from.Name()
	switch from.Unit() {
	case dialect.Major:
		reading.Amounts, reading.Decimal = wire.AmountsMajor, "."
	case dialect.Minor:
		reading.Amounts, reading.Decimal = wire.AmountsMinor, "."
	case dialect.UnknownUnit:
	}
	t := &translatedRows{rows: rows, from: from, header: header, hasCampaign: reading.Type != "", keepsSaleExclusion: reading.KeepSaleExclusion}
	for i, name := range header {
		if slices.ContainsFunc(reading.Skip, func(skip string) bool { return dialect.SameName(skip, name) }) {
			from.Skip(i)
		}
		if slices.ContainsFunc(reading.Drop, func(drop string) bool { return dialect.SameName(drop, name) }) {
			from.Drop(i)
		}
	}
	return t, nil
}

// Read satisfies codefile.Rows.
func (t *translatedRows) Read() ([]string, error) {
	cells, err := t.rows.Read()
	if t.cells = cells; err != nil {
		t.cells = nil
		return nil, err
	}
	ours, rejected := t.from.Row(cells)
	if len(cells) > len(t.header) {
		rejected = "has more cells than the header row"
	}
	if rejected == "" {
		return ours, nil
	}
	bad := &csvrows.Error{Line: t.rows.Line(), Message: rejected}
	if key := t.from.Key(); key >= 0 && key < len(cells) {
		bad.Code = strings.TrimSpace(cells[key])
	}
	return nil, bad
}

// Line satisfies codefile.Rows.
func (t *translatedRows) Line() int { return t.rows.Line() }

// Key satisfies codefile.Rows.
func (t *translatedRows) Key(int) { t.rows.Key(t.from.Key()) }

// withSourceColumn replaces a leading Scrip column name with the file's.
func (t *translatedRows) withSourceColumn(text string) string {
	if t == nil {
		return text
	}
	return t.from.WithSourceColumn(text)
}

// addToReport must be called after all rows are read.
func (t *translatedRows) addToReport(r *wire.ImportReport) {
	if t == nil {
		return
	}
	r.Notes = append([]string{"read as " + t.from.Title()}, append(t.from.Notes(), r.Notes...)...)
	columns := make([]wire.ImportColumn, 0, len(t.header))
	for i, name := range t.header {
		entry := wire.ImportColumn{Name: name, Field: t.from.Describe(i)}
		at := slices.IndexFunc(r.Columns, func(c wire.ImportColumn) bool { return c.Name == name })
		if entry.Field == "" && at >= 0 && !t.from.Dropped(i) {
			entry = r.Columns[at]
		}
		columns = append(columns, entry)
	}
	r.Columns = columns
	t.offerToKeep(r)
	for _, l := range t.from.Lost() {
		codes := l.Code
		if l.Rows > 1 {
			codes = fmt.Sprintf("%s and %d more", l.Code, l.Rows-1)
		}
		r.Refused = append(r.Refused, fmt.Sprintf("%s cannot be carried over (%s): %s. To import the codes without it, use --drop %s", l.Column, codes, l.Reason, codefile.ShellWord(l.Column)))
	}
}

// offerToKeep marks the loss that ImportHints.KeepFreeShipping would avoid, and mentions both
// options.
func (t *translatedRows) offerToKeep(r *wire.ImportReport) {
	for i := range r.Losses {
		loss := &r.Losses[i]
		loss.Keepable = !t.hasCampaign && t.from.CanKeep(loss.Column)

		if loss.Keepable && !loss.Accepted {
			r.Notes = append(r.Notes, "to keep free shipping beside a discount, use --keep-free-shipping")
		}

		if dialect.SameName(loss.Column, dialect.SaleExclusionColumn) && !loss.Accepted && !t.keepsSaleExclusion {
			r.Notes = append(r.Notes, "to leave out sale items, use --keep-sale-exclusion")
		}
	}
}
