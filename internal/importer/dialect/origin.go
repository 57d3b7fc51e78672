package dialect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Unit is the unit of a format's amounts.
type Unit uint8

const (
	// Major units are, for example, euros.
	Major Unit = iota
	// Minor units are, for example, cents.
	Minor
	// UnknownUnit means that a file may use either.
	UnknownUnit
)

// Origin translates the rows of one file. It is not safe for concurrent use.
type Origin struct {
	sys     *system
	header  []string
	columns []*column // parallel to header; nil if unknown
	at      map[string]int
	targets []target // output columns
	passed  []int    // pass-through column indexes
	names   []string // output header
	lost    []Loss   // parallel to header
	skipped []bool   // columns whose losses reject the row
	dropped []bool   // columns whose losses are accepted
	seen    string   // for row.differs
	row     row
	output  []string

	corrected func(code, columns string) bool // optional
}

// Loss describes a column whose content cannot be imported.
type Loss struct {
	Column string // source header
	Reason string
	Rows   int64
	Code   string // first affected code
}

// Recognise returns the translator for header, or nil if the format is unknown.
func Recognise(header []string) *Origin {
	names := folded(header)
	var best *Origin
	bestScore := 0
	for i := range systems {
		if systems[i].name == voucherify.name && repeatsFieldAsPath(header) {
			continue
		}
		n := systems[i].score(names)
		if n < bestScore || n == 0 || n == bestScore && best != nil {
			continue
		}
		best, bestScore = open(&systems[i], header), n
		if best.RejectReason() == "" && best.Key() < 0 {
			best = nil // a format with an equal score may have the code column
		}
	}
	return best
}

// Named returns the translator for a format or family name.
func Named(name string, header []string) (*Origin, error) {
	names := folded(header)
	var best *system
	bestScore := -1
	for i := range systems {
		s := &systems[i]
		if n := s.score(names); (SameName(s.name, name) || SameName(s.family, name)) && n > bestScore {
			best, bestScore = s, n
		}
	}
	if best == nil {
		return nil, fmt.Errorf("unknown system %q; valid values: %s", name, strings.Join(Names(), ", "))
	}
	o := open(best, header)
	if o.RejectReason() == "" && o.Key() < 0 {
		return nil, fmt.Errorf("the code column of %s (%s) is missing from the header: %s", best.title, best.code(), strings.Join(header, ", "))
	}
	return o, nil
}

// Names lists the supported formats.
func Names() (names []string) {
	for i := range systems {
		names = append(names, systems[i].name)
	}
	return names
}

// SameName compares headers, ignoring case and separators.
func SameName(a, b string) bool { return fold(a) == fold(b) }

func open(s *system, header []string) *Origin {
	o := &Origin{sys: s, header: header, at: map[string]int{}, lost: make([]Loss, len(header)), skipped: make([]bool, len(header)), dropped: make([]bool, len(header))}
	o.row.o = o
	o.bind(folded(header))
	writes := make([]bool, targetsEnd)
	for _, t := range s.sets {
		writes[t] = true
	}
	for i, c := range o.columns {
		if c == nil || c.parse == passThrough || c.parse == asMetadata {
			o.passed = append(o.passed, i)
		} else {
			writes[c.to] = true
		}
	}
	for t := noTarget + 1; t < targetsEnd; t++ {
		if writes[t] {
			o.targets, o.names = append(o.targets, t), append(o.names, targetNames[t])
		}
	}
	for _, i := range o.passed {
		name, c := strings.TrimSpace(header[i]), o.columns[i]
		if name != "" && (c != nil && c.parse == asMetadata || slices.ContainsFunc(o.names, func(own string) bool { return SameName(own, name) })) {
			name = "metadata." + name
		}
		o.names = append(o.names, name)
	}
	return o
}

// bind matches headers to the format's columns. Of two aliases, the one listed first wins and the
// other passes through.
func (o *Origin) bind(names []string) {
	rank := map[string]int{}
	o.columns = make([]*column, len(names))
	for i, name := range names {
		c, nth := o.sys.column(name)
		if c == nil || name == "" {
			continue
		}
		before, taken := o.at[c.key()]
		switch {
		case !taken:
		case c.to == noTarget: // repeatable, such as meta:…
			o.columns[i] = c
			continue
		case nth >= rank[c.key()]:
			continue
		default:
			o.columns[before] = nil
		}
		o.columns[i], o.at[c.key()], rank[c.key()] = c, i, nth
	}
}

// Name returns the format's --from value.
func (o *Origin) Name() string { return o.sys.name }

// Title returns the format's display name.
func (o *Origin) Title() string { return o.sys.title }

// Unit returns the unit of the amounts from Row.
func (o *Origin) Unit() Unit { return o.sys.unit }

// Digits returns the currency exponents that differ from ISO 4217.
func (o *Origin) Digits() map[string]int { return o.sys.digits }

// RejectReason returns why the whole file is rejected, or "".
func (o *Origin) RejectReason() string {
	if o.sys.rejectReason != "" && o.Key() < 0 {
		return o.sys.rejectReason
	}
	for _, need := range o.sys.required {
		if !slices.ContainsFunc(strings.Split(need, "|"), o.row.has) {
			return "the file has no column " + strings.ReplaceAll(need, "|", " or ") + ": include it in the export"
		}
	}
	return ""
}

// Bare reports whether the format lacks values and so requires a campaign.
func (o *Origin) Bare() bool { return o.sys.bare }

// Notes returns caveats for the import report.
func (o *Origin) Notes() []string {
	notes, limits := slices.Clone(o.sys.notes), ""
	var persons []string
	for i, c := range o.columns {
		if c != nil && c.parse == personalData {
			persons = append(persons, strings.TrimSpace(o.header[i]))
		}
	}
	if persons != nil {
		notes = append(notes, spelling.PersonalDataNote(persons))
	}
	for i := range o.sys.columns {
		c := &o.sys.columns[i]
		if _, there := o.at[c.key()]; c.to == uses && there {
			return notes
		} else if c.to == uses && limits == "" {
			limits, _, _ = strings.Cut(c.name, "|")
		}
	}
	if limits != "" {
		notes = append(notes, "the file has no column "+limits+": discounts use the campaign's limit, or are single-use")
	}
	return notes
}

// Drop accepts the losses of column i.
func (o *Origin) Drop(i int) { o.dropped[i] = true }

// Skip rejects rows with a loss in column i.
func (o *Origin) Skip(i int) { o.skipped[i] = true }

// Dropped reports whether column i is ignored entirely.
func (o *Origin) Dropped(i int) bool {
	c := o.columns[i]
	return o.dropped[i] && (c == nil || c.parse == unsupported || c.parse == passThrough || c.parse == asMetadata)
}

// Describe describes column i, or returns "" if it is unknown or dropped.
func (o *Origin) Describe(i int) string {
	switch c := o.columns[i]; {
	case c == nil, o.Dropped(i):
		return ""
	case c.parse == unsupported:
		return "cannot be carried over: " + stripMarkdown(c.doc)
	default:
		return stripMarkdown(c.doc)
	}
}

func stripMarkdown(text string) string { return strings.NewReplacer("`", "", "**", "").Replace(text) }

// Key returns the index of the code column, or -1.
func (o *Origin) Key() int {
	return slices.IndexFunc(o.columns, func(c *column) bool { return c != nil && c.to == code })
}

// Header returns the source header of an output column, or its own name if there is none.
func (o *Origin) Header(output string) string {
	var names []string
	for i, c := range o.columns {
		if c != nil && c.to != noTarget && (names == nil && c.parse != fallbackAmount && targetNames[c.to] == output || c.parse == fallbackAmount && targetNames[value] == output) {
			names = append(names, strings.TrimSpace(o.header[i]))
		}
	}
	if names == nil {
		return output
	}
	return strings.Join(names, " or ")
}

// WithSourceColumn replaces a message's leading output column with its source header.
func (o *Origin) WithSourceColumn(text string) string {
	for _, name := range targetNames[code:] {
		if rest, ok := strings.CutPrefix(text, name); ok && (strings.HasPrefix(rest, " is ") || strings.HasPrefix(rest, " indicates ")) {
			return o.Header(name) + rest
		}
	}
	return text
}

// Columns returns the header for the results of Row.
func (o *Origin) Columns() []string { return o.names }

// Lost returns the unaccepted losses so far.
func (o *Origin) Lost() (lost []Loss) {
	for _, l := range o.lost {
		if l.Rows > 0 {
			lost = append(lost, l)
		}
	}
	return lost
}

// Row translates a row or returns why it is rejected. The result is valid until the next call.
func (o *Origin) Row(cells []string) (output []string, rejection string) {
	r := &o.row
	r.cells, r.out, r.losses = cells, [targetsEnd]string{}, r.losses[:0]
	rejection = r.readAll()
	r.applyCorrections()
	if rejection = cmp.Or(rejection, r.skipped()); rejection != "" {
		return nil, rejection
	}
	r.countLosses()
	o.output = o.output[:0]
	for _, t := range o.targets {
		o.output = append(o.output, r.out[t])
	}
	for _, i := range o.passed {
		cell := ""
		if i < len(cells) && !o.dropped[i] {
			cell = o.sys.unescape(cells[i])
		}
		o.output = append(o.output, cell)
	}
	return o.output, ""
}

func folded(header []string) []string {
	names := make([]string, len(header))
	for i, name := range header {
		names[i] = fold(name)
	}
	return names
}

// fold lowercases name and keeps only letters, digits and combining marks.
func fold(name string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) || unicode.IsMark(c) {
			return unicode.ToLower(c)
		}
		return -1
	}, spelling.ASCII(name))
}
