package dialect

import (
	"slices"
	"strings"
	"unicode"
)

// system defines an export format.
type system struct {
	name   string // --from value
	family string // vendor; also accepted by --from
	title  string
	about  string // export instructions
	unit   Unit
	// digits overrides ISO 4217 exponents.
	digits  map[string]int
	columns []column
	// strict allows extra columns only if all known ones are present, to avoid matching generic
	// files.
	strict   bool
	minScore int // detection threshold; at least 2
	// excludedBy lists space-separated columns that rule out this format.
	excludedBy string
	escaped    bool     // formula-like text is escaped with an apostrophe
	sets       []target // columns that finish may always write
	// required lists the columns needed to determine value or balance. "|" separates alternatives.
	required     []string
	finish       func(*row) string
	bare         bool   // the file has no values
	rejectReason string // applies unless a code column was added
	notes        []string

	addsShipping     bool   // a code can have free shipping beside its discount
	shippingCampaign string // for such codes; see KeepingFreeShipping
}

// column defines a source column.
type column struct {
	name  string // header and aliases, separated by "|"
	score int    // contribution to the detection score
	to    target
	parse parseMode
	doc   string // meaning, or reason for loss
}

// parseMode selects how a cell is parsed.
type parseMode uint8

const (
	ignored parseMode = iota // ignored, or read by finish
	text                     // verbatim
	id                       // text, but 31.0 becomes 31
	word                     // text normalized to ASCII
	money                    // non-negative amount
	limit                    // 0 or empty is unlimited
	count
	timestamp   // instant or whole day
	startOfDay  // a date means midnight, which spreadsheets hide
	state       // boolean
	passThrough // passed to the generic reader
	asMetadata
	personalData     // dropped, since any viewer of the code would see it
	unsupported      // a loss unless neutral
	maybeUnsupported // a loss if finish reports one
	orderAmount      // order amount condition; 0 or empty is none
	onlyYes          // boolean, omitted if false
	fallbackAmount   // the discount if there is no percentage
)

// key returns the folded primary name.
func (c *column) key() string {
	name, _, _ := strings.Cut(c.name, "|")
	return fold(name)
}

// column finds a column by folded name and returns the alias index.
func (s *system) column(name string) (c *column, nth int) {
	for i := range s.columns {
		n := 0
		for alias := range strings.SplitSeq(s.columns[i].name, "|") {
			if matchesAlias(name, alias) {
				return &s.columns[i], n
			}
			n++
		}
	}
	if plain, utc := strings.CutSuffix(name, "utc"); utc { // Redeem By (UTC)
		return s.column(plain)
	}
	return nil, 0
}

// matchesAlias reports whether a folded name is the alias, or starts with one that ends in "*".
func matchesAlias(name, alias string) bool {
	if name != "" && alias != "" {
		// Folding every alias of every system would dominate header parsing.
		first := unicode.ToLower(rune(alias[0]))
		if 'a' <= first && first <= 'z' && first != rune(name[0]) {
			return false
		}
	}

	if prefix, ok := strings.CutSuffix(alias, "*"); ok {
		return strings.HasPrefix(name, fold(prefix))
	}

	return fold(alias) == name
}

// score returns the header's detection score, or 0 for no match.
func (s *system) score(header []string) (n int) {
	found, others := map[*column]bool{}, false
	for _, name := range header {
		c, _ := s.column(name)
		switch {
		case slices.Contains(strings.Fields(s.excludedBy), name):
			return 0
		case c != nil:
			found[c] = true
			n += c.score
		default:
			others = others || name != ""
		}
	}
	if n < max(s.minScore, 2) || s.strict && others && len(found) < len(s.columns) {
		return 0
	}
	return n
}

func (s *system) describe(name string) string {
	c, _ := s.column(fold(name))
	return c.doc
}

func (s *system) code() string {
	for i := range s.columns {
		if s.columns[i].to == code {
			name, _, _ := strings.Cut(s.columns[i].name, "|")
			return name
		}
	}
	return ""
}

// unescape strips a formula-escaping apostrophe.
func (s *system) unescape(cell string) string {
	if s.escaped && len(cell) > 1 && cell[0] == '\'' && strings.ContainsRune("=+-@", rune(cell[1])) {
		return cell[1:]
	}
	return cell
}
