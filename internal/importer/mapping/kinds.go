package mapping

import (
	"fmt"
	"hash/crc32"
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

var kindMeans = map[string]string{
	wire.MeansCard:       "gift cards: any unused amount stays on the card",
	wire.MeansDiscount:   "discounts: a percentage or an amount, depending on the cell",
	wire.MeansPercent:    "a percentage off the order",
	wire.MeansAmount:     "an amount off the order: any unused amount is lost",
	wire.MeansFixedPrice: "a fixed price: the whole order costs this amount",
	wire.MeansShipping:   "free shipping",
	wire.MeansNote:       "ignore this value and use the other columns",
	wire.MeansSkip:       "skip these codes",
}

// putKind asks what an unknown type value means and reports whether how changed. The answer is
// saved per column and value (Q3).
func (t *Talk) putKind(d *wire.Doubt, how *wire.ImportReading) (again bool) {
	word := wire.CellValue(d.Cell)
	if t.entry(valueTarget(d.Column, word)).means != "" || slices.ContainsFunc(t.put, func(q *question) bool {
		return q.kind == d.Kind && q.doubt.Column == d.Column && wire.CellValue(q.doubt.Cell) == word
	}) {
		return false
	}
	sum := crc32.ChecksumIEEE([]byte(d.Kind + "\x00" + nameOf(d.Column) + "\x00" + word))
	q := &question{id: t.newID(sum), kind: d.Kind, doubt: d}
	for _, way := range d.Ways {
		q.add(way.Means).Value = way.Value
	}
	t.put = append(t.put, q)
	key := t.key(fmt.Sprintf("%s %08x", d.Kind, sum), d.Column)
	heard := t.hear(q)
	if at := slices.IndexFunc(q.choices, func(one *choice) bool { return one.Means == t.memory[key].Means }); !heard && at >= 0 {
		q.chosen, q.remembered = q.choices[at:at+1], true
	}
	if q.chosen == nil {
		return false
	}
	m := wire.ColumnMeaning{Column: d.Column, Means: q.chosen[0].Means, Works: []string{word}}
	if heard {
		t.learn(key, q.kind, m)
	}
	if m.Means == wire.MeansFixedPrice { // the reader's default
		return false
	}
	how.Kinds = append(slices.Clip(how.Kinds), m)
	return true
}
