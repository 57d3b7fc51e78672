package mapping

import (
	"cmp"
	"math/big"
	"regexp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// compile translates the mapping into the instructions that answers also produce. Entries that the
// readers cannot express remain in how.Map as cell rewrites.
func (t *Talk) compile(how *wire.ImportReading) {
	how.Map = nil
	for at, name := range t.names {
		if slices.Contains(t.overridden, name) {
			t.compileColumn(name, t.fields[at], how)
		}
		if t.Setting("ids") == integer && isIDField(t.fields[at]) {
			how.Map = append(how.Map, name+"="+integer)
		}
	}
	for _, e := range t.entries {
		switch field := t.fieldOf(e.column); {
		case e.setting != "":
			applySetting(how, e.setting, e.means)
		case !e.isValue, e.means == keep:
		case e.means == wire.MeansSkip, e.means == wire.MeansFixedPrice, field == "status":
			how.Map = append(how.Map, e.String())
		case field != wire.MeansValues:
			means := strings.Replace(e.means, metadata, wire.MeansNote, 1)
			how.Kinds = append(how.Kinds, wire.ColumnMeaning{Column: e.column, Means: means, Works: []string{e.value}})
		}
	}
}

func (t *Talk) compileColumn(name, field string, how *wire.ImportReading) {
	m := wire.ColumnMeaning{Column: name, Means: field}
	switch {
	case field == ignore && t.list == codeFile:
		how.Drop = append(slices.Clip(how.Drop), name)
		return
	case field == ignore && t.list == orderFile, field == metadata && t.list == codeFile:
		m.Means = wire.MeansNote
	case field == ignore:
		how.Map = append(how.Map, name+"="+ignore)
		fallthrough
	case field == metadata:
		m.Means = "metadata." + strings.TrimPrefix(name, "metadata.")
	case field == fraction:
		how.Map = append(how.Map, name+"="+fraction)
		m.Means = wire.MeansPercent
	case strings.HasPrefix(field, "name."):
		m.Means = strings.TrimPrefix(field, "name.") + "_name"
	case field == wire.MeansValues:
		for _, e := range t.entries {
			if e.isValue && e.column == name && e.means == active {
				m.Works = append(m.Works, e.value)
			} else if e.isValue && e.column == name {
				m.Off = append(m.Off, e.value)
			}
		}
	}
	how.Meanings = append(how.Meanings, m)
}

// Rewriter returns a function that applies compiled cell rewrites to a row. The function returns
// nil for a skipped row and does not modify its argument.
func Rewriter(header, rewrites []string) func(cells []string) []string {
	header = trimmed(header)
	var entries []entry
	for _, text := range rewrites {
		if e, ok := parseEntry(header, text); ok && e.column != "" {
			entries = append(entries, e)
		}
	}
	return func(cells []string) []string {
		if entries == nil {
			return cells
		}
		out := make([]string, max(len(cells), len(header)))
		copy(out, cells)
		for _, e := range entries {
			at, cell := slices.Index(header, e.column), ""
			if at < len(cells) {
				cell = cells[at]
			}
			if e.isValue && codefile.CellValue(cell) != e.value {
				continue
			}
			if e.means == wire.MeansSkip {
				return nil
			}
			rewriteColumn(out, header, e, rewriteCell(cell, e.means))
		}
		return out
	}
}

// rewriteColumn sets the cell of an entry. Ignoring a name ignores all columns that have it.
func rewriteColumn(cells, header []string, e entry, text string) {
	for at, name := range header {
		if name != e.column {
			continue
		}

		cells[at] = text
		if e.means != ignore {
			return
		}
	}
}

var plainDecimal = regexp.MustCompile(`^\+?[0-9]{0,9}([.,]?)[0-9]{1,20}(?:[eE][-+]?[0-9]{1,2})?$`)

func rewriteCell(cell, means string) string {
	switch means {
	case ignore:
		return ""
	case integer:
		return spelling.Whole(strings.TrimSpace(cell))
	case wire.MeansFixedPrice:
		return wire.DiscountFixed
	case fraction:
		match := plainDecimal.FindStringSubmatch(strings.TrimSpace(spelling.ASCII(codefile.FromSheet(cell))))
		if match == nil {
			return cell // the reader accepts 20% and reports anything else
		}
		n, _ := new(big.Rat).SetString(strings.Replace(match[0], ",", ".", 1)) // the pattern admits only decimals
		percent := strings.TrimSuffix(strings.TrimRight(n.Mul(n, big.NewRat(100, 1)).FloatString(6), "0"), ".")
		return strings.Replace(percent, ".", cmp.Or(match[1], "."), 1) + "%"
	}
	return means // a status word that the readers recognize
}
