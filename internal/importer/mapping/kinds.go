package mapping

import (
	"fmt"
	"hash/crc32"
	"slices"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

var kindChoiceTexts = map[string]string{
	wire.MeansCard:       "gift cards: any unused amount stays on the card",
	wire.MeansDiscount:   "discounts: a percentage or an amount, depending on the cell",
	wire.MeansPercent:    "a percentage off the order",
	wire.MeansAmount:     "an amount off the order: any unused amount is lost",
	wire.MeansFixedPrice: "a fixed price: the whole order costs this amount",
	wire.MeansShipping:   "free shipping",
	wire.MeansNote:       "ignore this value and use the other columns",
	wire.MeansSkip:       "skip these codes",
}

// raiseKind asks what an unknown type value means and reports whether how changed. The answer is
// saved per column and value (Q3).
func (t *Talk) raiseKind(d *codefile.Doubt, how *wire.ImportReading) (reparse bool) {
	word := codefile.CellValue(d.Cell)
	if t.entry(valueTarget(d.Column, word)).means != "" || slices.ContainsFunc(t.raised, func(q *question) bool {
		return q.kind == d.Kind && q.ambiguity.Column == d.Column && codefile.CellValue(q.ambiguity.Cell) == word
	}) {
		return false
	}
	sum := crc32.ChecksumIEEE([]byte(d.Kind + "\x00" + nameOf(d.Column) + "\x00" + word))
	q := &question{id: t.newID(sum), kind: d.Kind, ambiguity: d}
	for _, option := range d.Ways {
		q.add(option.Means).Value = option.Value
	}
	t.raised = append(t.raised, q)
	key := t.key(fmt.Sprintf("%s %08x", d.Kind, sum), d.Column)
	answered := t.takeAnswer(q)
	if at := slices.IndexFunc(q.choices, func(opt *choice) bool { return opt.Means == t.saved[key].Means }); !answered && at >= 0 {
		q.chosen, q.remembered = q.choices[at:at+1], true
	}
	if q.chosen == nil {
		return false
	}
	m := wire.ColumnMeaning{Column: d.Column, Means: q.chosen[0].Means, Works: []string{word}}
	if answered {
		t.saveAnswer(key, q.kind, m)
	}
	if m.Means == wire.MeansFixedPrice { // the reader's default
		return false
	}
	how.Kinds = append(slices.Clip(how.Kinds), m)
	return true
}
