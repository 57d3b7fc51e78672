package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Placement is where an order has a gift. Its cost is always part of its redemption's discount, but
// part of the order's amount only if it is on a line.
type Placement uint8

const (
	// Omitted gifts are on no line.
	Omitted Placement = iota
	// Listed gifts are among the purchased units, because the shop sent them as such.
	Listed
	// Shown gifts are added to the lines of an order that the shop has not written.
	Shown
)

// Gift holds the free units that one redemption added to one line.
type Gift struct {
	Redemption coupon.ID
	Item       *wire.OrderItem // identifies the product
	Placement  Placement
	Position   int // None if a return cannot name it by position
	Line       int // in Ledger.Lines; None if omitted

	Units, Cost            int64
	Returned, ReturnedCost int64
	Charged, ChargedCost   int64 // kept and paid for, because a return voided the offer's condition

	request, step, soldLine int          // where it was added
	purchased               productUnits // of its product, that were bought
	isEnded                 bool         // its redemption is rolled back
	coveredBy               *Return      // nil if no return's sale has it
}

// Free returns the units that the customer still holds for free.
func (g *Gift) Free() int64 { return max(g.Units-g.Returned-g.Charged, 0) }

// FreeCost returns the cost of those units.
//
// More of the discount can remain. If a free unit and a purchased one of 60.00 share a line, a KEEP
// return refunds their average, which leaves 30.00 off the purchased unit.
func (g *Gift) FreeCost() int64 { return g.Cost - g.ReturnedCost - g.ChargedCost }

// AsItem returns some of the gift's units as a line of a request.
func (g *Gift) AsItem(units, cost int64) wire.OrderItem {
	product := orderlines.ToItem(g.Item)

	return wire.OrderItem{
		SourceID:  product.SourceID,
		ProductID: product.ProductID,
		SKUID:     product.SKUID,
		Quantity:  wire.Some(units),
		Amount:    wire.Some(cost),
	}
}

// GiftsOf returns the gifts that a step added for a redemption, before any return.
func (s *Sale) GiftsOf(step int, redemption coupon.ID) (gifts []Gift) {
	for _, free := range s.Steps[step].Units {
		if free.Added == 0 {
			continue
		}

		item := s.item(free.Line)
		product := orderlines.ToItem(item)

		gifts = append(gifts, Gift{
			Redemption: redemption, Item: item, Position: None, Line: None, Units: free.Added, Cost: free.Cost,
			step: step, soldLine: free.Line, purchased: countProduct(&product, s.lines()),
		})
	}

	return gifts
}

// FreeCost returns the cost of a redemption's gifts that the customer still holds for free.
func (l *Ledger) FreeCost(redemption coupon.ID) (cost int64) {
	for i := range l.Gifts {
		if l.Gifts[i].Redemption == redemption {
			cost += l.Gifts[i].FreeCost()
		}
	}

	return cost
}

// GiftCost returns the cost, before returns, of a redemption's gifts with some placements.
func (l *Ledger) GiftCost(redemption coupon.ID, placements ...Placement) (cost int64) {
	for i := range l.Gifts {
		if gift := &l.Gifts[i]; gift.Redemption == redemption && slices.Contains(placements, gift.Placement) {
			cost += gift.Cost
		}
	}

	return cost
}

// collectGifts sets l.Gifts.
func (l *Ledger) collectGifts() {
	for i := range l.Requests {
		if !l.Requests[i].Redemptions.AreReplaced() {
			l.addGiftsOf(i)
		}
	}

	if len(l.Gifts) == 0 {
		return
	}

	for i, line := range linesOfGifts(l.Gifts, l.Items) {
		if line != None {
			l.Gifts[i].Placement, l.Gifts[i].Line = Listed, line
		}
	}

	for _, last := range l.Returns {
		settleGifts(l.coverGifts(last), last)
	}

	if l.reference != nil {
		l.positionGifts()
	}
}

func (l *Ledger) addGiftsOf(index int) {
	request := &l.Requests[index]

	for step := range request.Steps {
		redemption := &request.Redemptions[step]

		for _, gift := range request.GiftsOf(step, redemption.ID) {
			gift.request, gift.isEnded = index, !redemption.IsActive()

			if index > l.Basis { // the request lacks the units that were returned before it
				product := orderlines.ToItem(gift.Item)
				gift.purchased = gift.purchased.atLeast(countProduct(&product, l.Requests[l.Basis].lines()))
			}

			l.Gifts = append(l.Gifts, gift)
		}
	}
}

// positionGifts sets the positions that the next return gives the gifts which no return covers yet.
// It appends the added lines of each request in turn.
func (l *Ledger) positionGifts() {
	next := len(l.reference.Items)
	if len(l.Returns) > 0 {
		next = l.reference.positions()
	}

	appended := map[*wire.OrderItem]int{}

	for i := range l.Gifts {
		gift := &l.Gifts[i]
		request := &l.Requests[gift.request]

		if last, _ := l.returnWith(gift.Redemption); last != nil {
			continue
		}

		// Whether such a gift takes a position depends on the payment, and so do those after it.
		if gift.isEnded || !l.joinsReference(request, gift.step) {
			return
		}

		gift.Position = gift.soldLine
		if gift.soldLine < len(request.Items) {
			continue
		}

		if _, found := appended[gift.Item]; !found {
			appended[gift.Item] = next + len(appended)
		}

		gift.Position = appended[gift.Item]
	}
}

// joinsReference reports whether a step keeps its gifts when it is applied to the reference sale.
func (l *Ledger) joinsReference(request *Request, index int) bool {
	step, purchased := &request.Steps[index], len(request.Items)
	onlyAddsLines := step.Units[0].Line >= purchased && sum(step.Lines[:min(purchased, len(step.Lines))]) == 0

	return onlyAddsLines || AreSameLines(request.lines(), l.reference.lines())
}

// showGifts adds the gifts of active requests to the lines, unless the shop has written those.
func (l *Ledger) showGifts() {
	if l.Write != nil {
		return
	}

	for i := range l.Gifts {
		if gift := &l.Gifts[i]; gift.request == l.Basis && l.Requests[l.Basis].IsActive() {
			l.show(gift, slices.IndexFunc(l.Lines, func(line Line) bool { return line.Item == gift.Item }))
		}
	}

	for i := range l.Gifts {
		gift := &l.Gifts[i]
		request := &l.Requests[gift.request]

		// A v1.1.0 discount is independent of the order's other requests.
		discount := request.Steps[gift.step].Discount
		joinsOrder := request.IsActive() && discount != nil && discount.WasOfGoods()

		if gift.Placement == Omitted && joinsOrder && gift.Cost > 0 {
			l.show(gift, l.lineOf(gift))
		}
	}
}

// lineOf returns the line to which a gift was added, or else the first of its product, or None.
func (l *Ledger) lineOf(gift *Gift) int {
	if own := slices.IndexFunc(l.Lines, func(line Line) bool { return line.hasPosition(gift.Position) }); own != None {
		return own
	}

	product := orderlines.ToItem(gift.Item)

	return slices.IndexFunc(l.Lines, func(line Line) bool {
		other := orderlines.ToItem(line.Item)
		return other.IsSame(&product)
	})
}

// show puts a gift on a line, or on a new one if line is None.
func (l *Ledger) show(gift *Gift, line int) {
	if line == None {
		line = len(l.Lines)
		l.Lines = append(l.Lines, Line{Item: gift.Item})
	}

	gift.Placement, gift.Line = Shown, line
	l.Lines[line].Gifts = append(l.Lines[line].Gifts, gift)
}
