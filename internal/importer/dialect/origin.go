package dialect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
)

// Unit says what an amount of 1 is worth.
type Unit uint8

const (
	// Major is 1 euro.
	Major Unit = iota
	// Minor is 1 cent.
	Minor
	// Unsaid is for files that may have either.
	Unsaid
)

// Origin reads the rows of one file of another system. It is for one goroutine.
type Origin struct {
	sys     *system
	header  []string
	columns []*column // of the header; nil for one that nobody knows
	at      map[string]int
	targets []target // the columns of ours that are written
	others  []int    // cells that pass through
	names   []string // of targets and others
	lost    []Loss   // by the header
	skipped []bool   // columns whose codes are left out where they would lose what cannot be carried over
	dropped []bool   // columns of which the codes may lose what cannot be carried over
	seen    string   // for row.differs
	row     row
	ours    []string

	corrected func(code, columns string) bool // nil where nobody has said
}

// Loss is a column with content that cannot be carried over.
type Loss struct {
	Column string // as the file has it
	Reason string
	Rows   int64
	Code   string // the first one that loses by it
}

// Recognise returns the reader for the files whose header this is; nil for a file of no
// system that is known here.
func Recognise(header []string) *Origin {
	names := folded(header)
	var best *Origin
	most := 0
	for i := range systems {
		if systems[i].name == voucherify.name && repeatsFieldAsPath(header) {
			continue
		}
		n := systems[i].marks(names)
		if n < most || n == 0 || n == most && best != nil {
			continue
		}
		best, most = open(&systems[i], header), n
		if best.Refused() == "" && best.Key() < 0 {
			best = nil // another one with as many marks may have the column of codes
		}
	}
	return best
}

// Named returns the reader for the files of a system of Names.
func Named(name string, header []string) (*Origin, error) {
	names := folded(header)
	var best *system
	most := -1
	for i := range systems {
		s := &systems[i]
		if n := s.marks(names); (SameName(s.name, name) || SameName(s.family, name)) && n > most {
			best, most = s, n
		}
	}
	if best == nil {
		return nil, fmt.Errorf("unknown system %q; valid values: %s", name, strings.Join(Names(), ", "))
	}
	o := open(best, header)
	if o.Refused() == "" && o.Key() < 0 {
		return nil, fmt.Errorf("the code column of %s (%s) is missing from the header: %s", best.title, best.code(), strings.Join(header, ", "))
	}
	return o, nil
}

// Names lists what Named knows.
func Names() (names []string) {
	for i := range systems {
		names = append(names, systems[i].name)
	}
	return names
}

// SameName reports that two headers are the same but for case and the signs between words.
func SameName(a, b string) bool { return fold(a) == fold(b) }

// KeepingPersons returns a reader of the same file that keeps names and addresses as metadata.
// Call it before Skip and Drop.
func (o *Origin) KeepingPersons() *Origin {
	s := *o.sys
	s.columns = slices.Clone(s.columns)
	for i := range s.columns {
		if c := &s.columns[i]; c.how == somebody {
			c.how, c.says = kept, "kept as metadata"
		}
	}
	return open(&s, o.header)
}

func open(s *system, header []string) *Origin {
	o := &Origin{sys: s, header: header, at: map[string]int{}, lost: make([]Loss, len(header)), skipped: make([]bool, len(header)), dropped: make([]bool, len(header))}
	o.row.o = o
	o.bind(folded(header))
	writes := make([]bool, targetsEnd)
	for _, t := range s.sets {
		writes[t] = true
	}
	for i, c := range o.columns {
		if c == nil || c.how == same || c.how == kept {
			o.others = append(o.others, i)
		} else {
			writes[c.to] = true
		}
	}
	for t := nothing + 1; t < targetsEnd; t++ {
		if writes[t] {
			o.targets, o.names = append(o.targets, t), append(o.names, targetNames[t])
		}
	}
	for _, i := range o.others {
		name, c := strings.TrimSpace(header[i]), o.columns[i]
		if name != "" && (c != nil && c.how == kept || slices.ContainsFunc(o.names, func(own string) bool { return SameName(own, name) })) {
			name = "metadata." + name
		}
		o.names = append(o.names, name)
	}
	return o
}

// bind finds the column of the table for each one of the header. Where two go by names of one,
// the name counts that stands first in the table, whatever their order; the other column passes through.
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
		case c.to == nothing: // several of one kind, as meta:…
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

// Name is what --from calls the format.
func (o *Origin) Name() string { return o.sys.name }

// Title is its name in a sentence.
func (o *Origin) Title() string { return o.sys.title }

// Unit says what the amounts are that Row returns.
func (o *Origin) Unit() Unit { return o.sys.unit }

// Digits are how many decimals a currency has in the smallest unit of that system, where ISO 4217 has others.
func (o *Origin) Digits() map[string]int { return o.sys.digits }

// Refused says why nothing of the file can be imported; "" for most.
func (o *Origin) Refused() string {
	if o.sys.refused != "" && o.Key() < 0 {
		return o.sys.refused
	}
	for _, need := range o.sys.needs {
		if !slices.ContainsFunc(strings.Split(need, "|"), o.row.has) {
			return "the file has no column " + strings.ReplaceAll(need, "|", " or ") + ": include it in the export"
		}
	}
	return ""
}

// Bare reports a file that does not say what its codes give, so that a campaign has to.
func (o *Origin) Bare() bool { return o.sys.bare }

// Notes are what somebody should know who imports the file.
func (o *Origin) Notes() []string {
	notes, limits := slices.Clone(o.sys.notes), ""
	var persons []string
	for i, c := range o.columns {
		if c != nil && c.how == somebody {
			persons = append(persons, strings.TrimSpace(o.header[i]))
		}
	}
	if persons != nil {
		notes = append(notes, spelling.LeftOut(persons))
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

// Drop accepts that the codes lose what a column says, as far as it cannot be carried over.
func (o *Origin) Drop(i int) { o.dropped[i] = true }

// Skip refuses the rows that would lose what a column says.
func (o *Origin) Skip(i int) { o.skipped[i] = true }

// Dropped reports a column of which nothing is read.
func (o *Origin) Dropped(i int) bool {
	c := o.columns[i]
	return o.dropped[i] && (c == nil || c.how == lost || c.how == same || c.how == kept)
}

// Means says how a column of the file is understood; "" for one that passes through.
func (o *Origin) Means(i int) string {
	switch c := o.columns[i]; {
	case c == nil, o.Dropped(i):
		return ""
	case c.how == lost:
		return "cannot be carried over: " + withoutMarks(c.says)
	default:
		return withoutMarks(c.says)
	}
}

// withoutMarks takes the marks of a page out of a text.
func withoutMarks(text string) string { return strings.NewReplacer("`", "", "**", "").Replace(text) }

// Key is the column of the file that has the codes; -1 if there is none.
func (o *Origin) Key() int {
	return slices.IndexFunc(o.columns, func(c *column) bool { return c != nil && c.to == code })
}

// Header is the column of the file from which one that Row returns is filled; that one itself where it passes through
// or comes from several.
func (o *Origin) Header(ours string) string {
	var names []string
	for i, c := range o.columns {
		if c != nil && c.to != nothing && (names == nil && c.how != either && targetNames[c.to] == ours || c.how == either && targetNames[value] == ours) {
			names = append(names, strings.TrimSpace(o.header[i]))
		}
	}
	if names == nil {
		return ours
	}
	return strings.Join(names, " or ")
}

// InTheirs puts the column of the file into a text that says something of one of ours.
func (o *Origin) InTheirs(text string) string {
	for _, name := range targetNames[code:] {
		if rest, ok := strings.CutPrefix(text, name); ok && (strings.HasPrefix(rest, " is ") || strings.HasPrefix(rest, " indicates ")) {
			return o.Header(name) + rest
		}
	}
	return text
}

// Columns are the headers of what Row returns, in the names of docs/reference/import-formats.md.
func (o *Origin) Columns() []string { return o.names }

// Lost lists the columns with content that cannot be carried over, as far as rows were read.
func (o *Origin) Lost() (lost []Loss) {
	for _, l := range o.lost {
		if l.Rows > 0 {
			lost = append(lost, l)
		}
	}
	return lost
}

// Row translates a row. What it returns is valid until the next call. Refused says why this
// row cannot be imported.
func (o *Origin) Row(cells []string) (ours []string, refused string) {
	r := &o.row
	r.cells, r.out, r.losses = cells, [targetsEnd]string{}, r.losses[:0]
	refused = r.readAll()
	r.mend()
	if refused = cmp.Or(refused, r.skipped()); refused != "" {
		return nil, refused
	}
	r.count()
	o.ours = o.ours[:0]
	for _, t := range o.targets {
		o.ours = append(o.ours, r.out[t])
	}
	for _, i := range o.others {
		cell := ""
		if i < len(cells) && !o.dropped[i] {
			cell = o.sys.plain(cells[i])
		}
		o.ours = append(o.ours, cell)
	}
	return o.ours, ""
}

func folded(header []string) []string {
	names := make([]string, len(header))
	for i, name := range header {
		names[i] = fold(name)
	}
	return names
}

// fold leaves letters and digits of a name, in small letters, and the sign that tells a name
// like Expired? from Expired.
func fold(name string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) || unicode.IsMark(c) {
			return unicode.ToLower(c)
		}
		return -1
	}, spelling.ASCII(name))
}
