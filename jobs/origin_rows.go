package jobs

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/internal/importer/dialect"
	"github.com/scrip-engine/scrip/wire"
)

// nobodys is ImportReading.From for a generic file.
const nobodys = "none"

func namesCodes(cells []string) bool {
	return wire.NamesCodes(cells) || dialect.Recognise(cells) != nil
}

// headersSeen memoizes header detection across passes, since it dominates for headerless files.
type headersSeen map[string]bool

func (h headersSeen) namesCodes(cells []string) bool {
	key := strings.Join(cells, "\x00")
	is, seen := h[key]
	if !seen {
		if is = namesCodes(cells); h != nil {
			h[key] = is
		}
	}
	return is
}

// translated adapts another system's rows to Scrip's columns.
type translated struct {
	rows   wire.Rows
	from   *dialect.Origin
	header []string
	cells  []string // current row, untranslated
}

// translate detects the source system and returns its adapter, or nil for a generic file.
func translate(header []string, rows wire.Rows, how *wire.ImportReading) (*translated, error) {
	if how.From == nobodys {
		return nil, nil
	}
	from := dialect.Recognise(header)
	if how.From != "" {
		var err error
		if from, err = dialect.Named(how.From, header); err != nil {
			return nil, failf(wire.KeyInvalidPayload, "%v", err)
		}
	}
	switch {
	case from == nil:
		how.From = nobodys
		return nil, nil
	case from.Refused() != "":
		return nil, failf(wire.KeyInvalidPayload, "%s: %s", from.Title(), from.Refused())
	case from.Bare() && how.Type == "":
		return nil, failf(wire.KeyInvalidPayload, "%s: the file has no discount values. Choose a campaign with the same discount using --campaign", from.Title())
	}
	if how.Legacy {
		from = from.KeepingPersons()
	}
	how.From = from.Name()
	switch from.Unit() {
	case dialect.Major:
		how.Amounts, how.Decimal = wire.AmountsMajor, "."
	case dialect.Minor:
		how.Amounts, how.Decimal = wire.AmountsMinor, "."
	case dialect.Unsaid:
	}
	t := &translated{rows: rows, from: from, header: header}
	for i, name := range header {
		if slices.ContainsFunc(how.Skip, func(skip string) bool { return dialect.SameName(skip, name) }) {
			from.Skip(i)
		}
		if slices.ContainsFunc(how.Drop, func(drop string) bool { return dialect.SameName(drop, name) }) {
			from.Drop(i)
		}
	}
	return t, nil
}

// Read satisfies wire.Rows.
func (t *translated) Read() ([]string, error) {
	cells, err := t.rows.Read()
	if t.cells = cells; err != nil {
		t.cells = nil
		return nil, err
	}
	ours, refused := t.from.Row(cells)
	if len(cells) > len(t.header) {
		refused = "has more cells than the header row"
	}
	if refused == "" {
		return ours, nil
	}
	bad := &csvrows.Error{Line: t.rows.Line(), Message: refused}
	if key := t.from.Key(); key >= 0 && key < len(cells) {
		bad.Code = strings.TrimSpace(cells[key])
	}
	return nil, bad
}

// Line satisfies wire.Rows.
func (t *translated) Line() int { return t.rows.Line() }

// Key satisfies wire.Rows.
func (t *translated) Key(int) { t.rows.Key(t.from.Key()) }

// inTheirs replaces a leading Scrip column name with the file's.
func (t *translated) inTheirs(text string) string {
	if t == nil {
		return text
	}
	return t.from.InTheirs(text)
}

// tell must be called after all rows are read.
func (t *translated) tell(r *wire.ImportReport) {
	if t == nil {
		return
	}
	r.Notes = append([]string{"read as " + t.from.Title()}, append(t.from.Notes(), r.Notes...)...)
	columns := make([]wire.ImportColumn, 0, len(t.header))
	for i, name := range t.header {
		one := wire.ImportColumn{Name: name, Field: t.from.Means(i)}
		at := slices.IndexFunc(r.Columns, func(c wire.ImportColumn) bool { return c.Name == name })
		if one.Field == "" && at >= 0 && !t.from.Dropped(i) {
			one = r.Columns[at]
		}
		columns = append(columns, one)
	}
	r.Columns = columns
	for _, l := range t.from.Lost() {
		codes := l.Code
		if l.Rows > 1 {
			codes = fmt.Sprintf("%s and %d more", l.Code, l.Rows-1)
		}
		r.Refused = append(r.Refused, fmt.Sprintf("%s cannot be carried over (%s): %s. To import the codes without it, use --drop %s", l.Column, codes, l.Reason, wire.ShellWord(l.Column)))
	}
}
