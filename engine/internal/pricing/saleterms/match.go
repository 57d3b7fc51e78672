package saleterms

import (
	"bytes"
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Facts belong to a product and the line's own data, so equal lines have equal facts, and it does not
// matter which of them a line is matched with.

// likeness is how closely a line resembles one that was sold.
type likeness int

const (
	unlike    likeness = iota
	sameGoods          // the same SKU, or the same product without one
	identical          // also with the same source ID
)

// soldLine is a line of a request.
type soldLine struct {
	*request
	position int
	likeness likeness
}

func (s soldLine) facts() *LineFacts { return &s.Lines[s.position] }

// match returns the sold lines that a line continues, in order of precedence.
func (t *Terms) match(line *productindex.Line, position int) (sold []soldLine) {
	for _, req := range t.requests {
		best := req.closest(line, position)
		if best.likeness != unlike {
			sold = append(sold, best)
		}
	}

	return sold
}

// closest starts at the line's own position, where it usually ends.
func (r *request) closest(line *productindex.Line, start int) soldLine {
	best := soldLine{request: r}

	for i := 0; i < len(r.Lines) && best.likeness != identical; i++ {
		position := (start + i) % len(r.Lines)

		if found := compare(line, &r.items[position], &r.Lines[position]); found > best.likeness {
			best.position, best.likeness = position, found
		}
	}

	return best
}

func compare(line *productindex.Line, stored *wire.OrderItem, facts *LineFacts) likeness {
	item := line.Requested

	keepsMetadata := sameMetadata(item.Metadata, stored.Metadata) &&
		repeats(item.Product.Metadata, stored.Product.Metadata, facts.OwnsProductMetadata, line.Content)
	if !keepsMetadata {
		return unlike
	}

	now, then := orderlines.ToItem(item), orderlines.ToItem(stored)
	isSamePrice := !now.HasPrice && !now.HasAmount || then.IsAtPriceOf(&now)

	if !isSameGoods(line, &now, &then, facts) {
		return unlike
	}

	switch {
	case !repeats(item.SKU.Metadata, stored.SKU.Metadata, facts.OwnsSKUMetadata, line.SKU):
		return unlike
	case facts.Product.ID == "" && !isSamePrice: // filters read the price of such a line
		return unlike
	case now.SourceID == then.SourceID && item.Product.Name == stored.Product.Name:
		return identical
	}

	return sameGoods
}

// isSameGoods compares by the line's most specific ID. The stored line may have more IDs, from a
// product that has been deleted since.
func isSameGoods(line *productindex.Line, now, then *discount.Item, facts *LineFacts) bool {
	sku := cmp.Or(now.SKUID, line.Requested.SKU.SourceID)
	if facts.SKU.is(cmp.Or(sku, now.SourceID)) {
		return true
	}

	if now.SKUID != "" || then.SKUID != "" || facts.SKU.ID != "" {
		namesOtherProduct := now.ProductID != "" && then.ProductID != "" && !isSameProduct(line, now, then, facts)

		return now.SKUID != "" && now.SKUID == then.SKUID && !namesOtherProduct
	}

	if facts.Product.ID != "" {
		return facts.Product.is(cmp.Or(now.ProductID, line.Requested.Product.SourceID)) || facts.Product.is(now.SourceID)
	}

	// Without the catalog, the source ID may be the shop's SKU.
	return now.SourceID == then.SourceID && now.ProductID == then.ProductID
}

func isSameProduct(line *productindex.Line, now, then *discount.Item, facts *LineFacts) bool {
	if now.ProductID != "" && now.ProductID == then.ProductID {
		return true
	}

	return facts.Product.is(now.ProductID) || facts.Product.is(IdentityOf(line.Product).ID)
}

// repeats reports whether a line's product or SKU metadata is no edit of the stored one. Responses add
// the catalog's to a line without its own, and shops send them back.
func repeats(sent, stored wire.Raw, wasOwn bool, today *productindex.Content) bool {
	if sameMetadata(sent, stored) {
		return true
	}

	isCatalogs := isEmpty(sent) || today != nil && bytes.Equal(sent, today.Metadata)

	return !wasOwn && isCatalogs
}

func sameMetadata(a, b wire.Raw) bool { return bytes.Equal(a, b) || isEmpty(a) && isEmpty(b) }

func isEmpty(metadata wire.Raw) bool { return len(metadata) <= len("{}") }
