package mapping

import (
	"hash/maphash"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
)

const (
	// valuesMax limits the distinct values sampled per column (Q5).
	valuesMax = 64
	// valueBytesMax truncates cells; longer ones are prose.
	valueBytesMax = 80
	// codesMax limits the codes retained for cross-column matching to about 2 MB.
	codesMax = 100_000
)

// Survey holds a file's column statistics. It is not safe for concurrent use.
type Survey struct {
	columns []*column
	rows    int64
	code    int // index of the code column, or -1
	codes   map[uint64]struct{}
	seed    maphash.Seed
}

type column struct {
	index  int
	header string
	field  string // detected field

	values    []*value // in file order
	byKey     map[string]*value
	repeats   int64 // rows repeating a sampled value
	empty     value
	filled    value // all non-empty rows
	last      string
	unordered bool // not strictly increasing, so not row numbers
}

// value is a distinct cell value and its statistics.
type value struct {
	key, text string // normalized by codefile.CellValue, and as first written
	rows      int64
	line      int
	code      string // code in that line
	cards     int64  // gift card rows
	money     int64  // their total balance
}

func (v *value) add(line int) {
	if v.rows++; v.line == 0 {
		v.line = line
	}
}

func (s *Survey) watch(at int, header, field string) {
	s.columns = append(s.columns, &column{index: at, header: strings.TrimSpace(header), field: field, byKey: map[string]*value{}})
}

// Add records a row.
func (s *Survey) Add(cells []string, line int) {
	if s.isTotalsRow(cells) || s.isCaption(cells) {
		return
	}
	s.rows++
	for _, c := range s.columns {
		key := c.keyOf(cells)
		if key == "" {
			c.empty.add(line)
			continue
		}
		if c.index == s.code && len(s.codes) < codesMax {
			s.codes[maphash.String(s.seed, key)] = struct{}{}
		}
		c.filled.add(line)
		if !c.unordered {
			c.unordered, c.last = len(key) < len(c.last) || len(key) == len(c.last) && key <= c.last, strings.Clone(key)
		}
		v := c.byKey[key]
		switch {
		case v != nil:
			c.repeats++
		case len(c.values) == valuesMax:
			continue
		default:
			v = &value{key: strings.Clone(key), text: strings.Clone(truncate(strings.TrimSpace(codefile.FromSheet(cells[c.index])), valueBytesMax))}
			if s.code >= 0 && s.code < len(cells) {
				v.code = strings.Clone(truncate(strings.TrimSpace(codefile.FromSheet(cells[s.code])), valueBytesMax))
			}
			c.values, c.byKey[v.key] = append(c.values, v), v
		}
		v.add(line)
	}
}

// isTotalsRow recognizes a totals row, whose blanks would make every column look sparse.
func (s *Survey) isTotalsRow(cells []string) bool {
	return s.rows > 1 && s.code >= 0 && s.code < len(cells) && !strings.ContainsAny(cells[s.code], spelling.Digits) &&
		vocabulary.Has(vocabulary.SumWords, spelling.Fold(cells[s.code])) && !slices.ContainsFunc(s.columns, func(c *column) bool {
		key := c.keyOf(cells)
		return c.index != s.code && key != "" && !codefile.FormOf(key).Number
	})
}

// isCaption recognizes a heading or footer, with text only in its first cell.
func (s *Survey) isCaption(cells []string) bool {
	return s.rows > 2 && len(s.columns) > 2 && len(cells) > 0 && (strings.Contains(strings.TrimSpace(cells[0]), " ") || !strings.ContainsAny(cells[0], spelling.Digits)) &&
		!slices.ContainsFunc(cells[1:], func(cell string) bool { return strings.TrimSpace(cell) != "" })
}

func (c *column) keyOf(cells []string) string {
	if c.index >= len(cells) {
		return ""
	}
	return truncate(codefile.CellValue(cells[c.index]), valueBytesMax)
}

func truncate(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit], "")
}

// hasCodes reports whether c is sparse and at least half its values are codes of the file.
func (s *Survey) hasCodes(c *column) bool {
	return c.empty.rows > 0 && 2*c.count(func(v *value) bool {
		_, is := s.codes[maphash.String(s.seed, v.key)]
		return is
	}) >= len(c.values)
}

// credit adds a gift card balance to its row's values.
func (s *Survey) credit(cells []string, money int64) {
	for _, c := range s.columns {
		key := c.keyOf(cells)
		all := &c.filled
		if key == "" {
			all = &c.empty
		}
		for _, v := range [...]*value{all, c.byKey[key]} {
			if v != nil {
				v.cards, v.money = v.cards+1, v.money+money
			}
		}
	}
}

func (s *Survey) resetBalances() {
	for _, c := range s.columns {
		for _, v := range append([]*value{&c.empty, &c.filled}, c.values...) {
			v.cards, v.money = 0, 0
		}
	}
}
