package mapping

import (
	"hash/maphash"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/spelling"
	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// valuesMax is how many different cells of a column are kept (Q5). More tell nothing new of its form.
	valuesMax = 64
	// valueBytesMax is how much of a cell is kept. A longer one is a sentence.
	valueBytesMax = 80
	// codesMax is how many codes are kept to find them in other columns: some 2 MB.
	codesMax = 100_000
)

// Survey is what was seen of a list. It is for one goroutine.
type Survey struct {
	columns []*column // that may be asked about
	rows    int64
	code    int // the column whose cells are looked for in others; -1 for none
	codes   map[uint64]struct{}
	seed    maphash.Seed
}

// column is what was seen of one.
type column struct {
	at     int
	header string
	field  string // what the reader takes it for

	values  []*value // in the order of the list
	byKey   map[string]*value
	repeats int64 // rows with a value that was kept before
	empty   value
	filled  value // all rows with something
	last    string
	falls   bool // a cell is not above the one before it, as it is where rows are numbered
}

// value is what some rows have.
type value struct {
	key, text string // as wire.CellValue has it, and as it was written first
	rows      int64
	line      int
	code      string // in that line
	cards     int64  // rows that have become gift cards
	money     int64  // on these
}

func (v *value) add(line int) {
	if v.rows++; v.line == 0 {
		v.line = line
	}
}

// watch has a column noted.
func (s *Survey) watch(at int, header, field string) {
	s.columns = append(s.columns, &column{at: at, header: strings.TrimSpace(header), field: field, byKey: map[string]*value{}})
}

// Add notes a row.
func (s *Survey) Add(cells []string, line int) {
	if s.isSum(cells) || s.isCaption(cells) {
		return
	}
	s.rows++
	for _, c := range s.columns {
		key := c.keyOf(cells)
		if key == "" {
			c.empty.add(line)
			continue
		}
		if c.at == s.code && len(s.codes) < codesMax {
			s.codes[maphash.String(s.seed, key)] = struct{}{}
		}
		c.filled.add(line)
		if !c.falls {
			c.falls, c.last = len(key) < len(c.last) || len(key) == len(c.last) && key <= c.last, strings.Clone(key)
		}
		v := c.byKey[key]
		switch {
		case v != nil:
			c.repeats++
		case len(c.values) == valuesMax:
			continue
		default:
			v = &value{key: strings.Clone(key), text: strings.Clone(cut(strings.TrimSpace(wire.FromSheet(cells[c.at])), valueBytesMax))}
			if s.code >= 0 && s.code < len(cells) {
				v.code = strings.Clone(cut(strings.TrimSpace(wire.FromSheet(cells[s.code])), valueBytesMax))
			}
			c.values, c.byKey[v.key] = append(c.values, v), v
		}
		v.add(line)
	}
}

// isSum reports a row with a word for one and numbers alone. With its empty cells each column would be one that only some rows fill.
func (s *Survey) isSum(cells []string) bool {
	return s.rows > 1 && s.code >= 0 && s.code < len(cells) && !strings.ContainsAny(cells[s.code], spelling.Digits) &&
		vocabulary.Has(vocabulary.SumWords, spelling.Fold(cells[s.code])) && !slices.ContainsFunc(s.columns, func(c *column) bool {
		key := c.keyOf(cells)
		return c.at != s.code && key != "" && !wire.FormOf(key).Number
	})
}

// isCaption reports a row of a wider table that has some words in its first cell, and nothing else: a heading, or the foot of a report.
func (s *Survey) isCaption(cells []string) bool {
	return s.rows > 2 && len(s.columns) > 2 && len(cells) > 0 && (strings.Contains(strings.TrimSpace(cells[0]), " ") || !strings.ContainsAny(cells[0], spelling.Digits)) &&
		!slices.ContainsFunc(cells[1:], func(cell string) bool { return strings.TrimSpace(cell) != "" })
}

func (c *column) keyOf(cells []string) string {
	if c.at >= len(cells) {
		return ""
	}
	return cut(wire.CellValue(cells[c.at]), valueBytesMax)
}

func cut(text string, most int) string {
	if len(text) <= most {
		return text
	}
	return strings.ToValidUTF8(text[:most], "")
}

// hasCodes reports a column of which half the values are codes of the list, and that not each row fills.
func (s *Survey) hasCodes(c *column) bool {
	return c.empty.rows > 0 && 2*c.count(func(v *value) bool {
		_, is := s.codes[maphash.String(s.seed, v.key)]
		return is
	}) >= len(c.values)
}

// credit adds a gift card to the values of its row.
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

// forgetMoney is for another reading of the list.
func (s *Survey) forgetMoney() {
	for _, c := range s.columns {
		for _, v := range append([]*value{&c.empty, &c.filled}, c.values...) {
			v.cards, v.money = 0, 0
		}
	}
}
