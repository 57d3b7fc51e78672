package dialect

import (
	"slices"
	"strings"
)

// system is one format of files.
type system struct {
	name   string // of --from
	family string // several formats of one maker, as --from may say it too
	title  string
	about  string // where the file comes from
	unit   Unit
	// digits are how many decimals a currency has in their smallest unit, where ISO 4217 has others.
	digits  map[string]int
	columns []column
	// only: the file has no other columns, unless it has all of these. Without it a list of somebody's own with
	// the same few names would be taken for one of this system.
	only  bool
	proof int // how many marks its columns need; 0 for two
	// never: with one of these columns, parted by blanks, the file is somebody else's.
	never   string
	guarded bool     // text that a spreadsheet would compute has an apostrophe before it
	sets    []target // what finish writes, also where the file lacks the column for it
	// needs are columns without which nobody knows what a code is worth, or what is left of it. Of those with a | between
	// them one is enough.
	needs   []string
	finish  func(*row) string
	bare    bool     // the file does not say what its codes give
	refused string   // why the files cannot be imported, unless somebody added a column of codes
	notes   []string // for whoever imports one
}

// column is one column of theirs.
type column struct {
	name string // as the file has it; others by which it goes stand after a |
	mark int    // how well it proves the format: two are enough
	to   target
	how  how
	says string // what it becomes; of a lost one why it is lost
}

// how a cell is read.
type how uint8

const (
	left     how = iota // not read, or by the system's finish
	text                // as it is
	id                  // the same; 31.0 is 31
	word                // the same, with the signs of programs
	money               // an amount without its sign and currency
	limit               // a number; 0 and nothing are no limit
	count               // a number
	moment              // an instant, or a whole day
	morning             // the same, but a day means its beginning: the file has times, and a spreadsheet does not show midnight
	state               // yes or no
	same                // as in any file: it passes through under its own name
	kept                // as metadata
	somebody            // a person, whom whoever sees a code would read: left out
	lost                // cannot be carried over, unless it says nothing
	loses               // the same, where finish says so
	atLeast             // a condition on the order; 0 and nothing are none
	onlyYes             // yes; no is nothing
	either              // the discount, where the column for per cent says nothing
)

// key names the column for row.theirs.
func (c *column) key() string {
	name, _, _ := strings.Cut(c.name, "|")
	return fold(name)
}

// column finds the column that goes by a folded name, and which of its names that is.
func (s *system) column(name string) (c *column, nth int) {
	for i := range s.columns {
		for n, one := range strings.Split(s.columns[i].name, "|") {
			if prefix, ok := strings.CutSuffix(one, "*"); ok && strings.HasPrefix(name, fold(prefix)) || fold(one) == name {
				return &s.columns[i], n
			}
		}
	}
	if plain, utc := strings.CutSuffix(name, "utc"); utc { // Redeem By (UTC)
		return s.column(plain)
	}
	return nil, 0
}

// marks says how well a header proves the format; 0 for no.
func (s *system) marks(header []string) (n int) {
	found, others := map[*column]bool{}, false
	for _, name := range header {
		c, _ := s.column(name)
		switch {
		case slices.Contains(strings.Fields(s.never), name):
			return 0
		case c != nil:
			found[c] = true
			n += c.mark
		default:
			others = others || name != ""
		}
	}
	if n < max(s.proof, 2) || s.only && others && len(found) < len(s.columns) {
		return 0
	}
	return n
}

// says returns what the table says of a column.
func (s *system) says(name string) string {
	c, _ := s.column(fold(name))
	return c.says
}

// code is what the column of codes is called.
func (s *system) code() string {
	for i := range s.columns {
		if s.columns[i].to == code {
			name, _, _ := strings.Cut(s.columns[i].name, "|")
			return name
		}
	}
	return ""
}

// plain takes the apostrophe away that stands before text which a spreadsheet would compute.
func (s *system) plain(cell string) string {
	if s.guarded && len(cell) > 1 && cell[0] == '\'' && strings.ContainsRune("=+-@", rune(cell[1])) {
		return cell[1:]
	}
	return cell
}
