package ledger

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// A shop may list a gift among its own lines, at its regular price. Those units were never paid for. The line that
// Scrip adds has the shop's ID as its source ID, but the shop may name the product by product_id or sku_id instead.

// productUnits counts the units of a product in some lines.
type productUnits struct {
	same int64 // on lines with the product's own IDs
	all  int64 // on those, and on lines that rename it
}

func countProduct(product *discount.Item, lines []discount.Item) productUnits {
	units := productUnits{same: unitsOf(product, lines)}
	units.all = units.same

	for i := range lines {
		if renames(&lines[i], product) {
			units.all += lines[i].Quantity
		}
	}

	return units
}

func (u productUnits) atLeast(other productUnits) productUnits {
	return productUnits{same: max(u.same, other.same), all: max(u.all, other.all)}
}

// renames reports whether a line names a gift's product without its source ID. A measured line has no gifts.
func renames(line, product *discount.Item) bool {
	id := cmp.Or(line.SKUID, line.ProductID)
	if line.SourceID != "" || product.SourceID == "" || id == "" || line.Measure != 0 {
		return false
	}

	return id == product.SourceID || id == cmp.Or(product.SKUID, product.ProductID)
}

// SplitCost returns the cost of the gifts that items include, and of the others.
func SplitCost(gifts []Gift, items []wire.OrderItem) (listed, omitted int64) {
	for i, line := range linesOfGifts(gifts, items) {
		if line == None {
			omitted += gifts[i].Cost
		} else {
			listed += gifts[i].Cost
		}
	}

	return listed, omitted
}

// OmittedGiftCost returns the cost of the active gifts that some lines omit.
func (l *Ledger) OmittedGiftCost(items []wire.OrderItem) int64 {
	active := slices.DeleteFunc(slices.Clone(l.Gifts), func(gift Gift) bool { return gift.isEnded })
	_, omitted := SplitCost(active, items)

	return omitted
}

// linesOfGifts returns a line that includes each gift, or None. Items include a gift if they have its
// units beyond the purchased ones and those of earlier gifts.
func linesOfGifts(gifts []Gift, items []wire.OrderItem) []int {
	if len(gifts) == 0 {
		return nil
	}

	type purchase struct {
		line  int
		units int64
	}

	listed := orderlines.AppendItems(nil, items)
	lines := slices.Repeat([]int{None}, len(gifts))
	consumed := map[purchase]int64{} // a request that bought more has already counted earlier gifts

	for i := range gifts {
		gift, product := &gifts[i], orderlines.ToItem(gifts[i].Item)

		own := slices.IndexFunc(listed, func(line discount.Item) bool { return line.IsSame(&product) })
		renamed := slices.IndexFunc(listed, func(line discount.Item) bool { return renames(&line, &product) })

		of := purchase{own, gift.purchased.same}
		if own == None {
			of.line = renamed
		}

		switch units, needed := countProduct(&product, listed), consumed[of]+gift.Units; {
		case units.same-gift.purchased.same >= needed:
			lines[i] = own
		case units.all-gift.purchased.all >= needed:
			lines[i] = renamed
		}

		if lines[i] != None && !gift.isEnded {
			consumed[of] += gift.Units
		}
	}

	return lines
}
