package ledger

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// None is the absence of an index or a position.
const None = -1

// Ledger is the state of an order. It shares memory with its records, and is read-only.
type Ledger struct {
	Records

	Basis    int  // the index of the request that describes the order, or None without requests
	IsPriced bool // a redemption is active

	// Items and Amount are the purchase before returns: as the shop wrote it, or else as redeemed.
	Items  []wire.OrderItem
	Amount int64

	Lines []Line // one for each of Items, then those that only hold shown gifts
	Gifts []Gift

	// Returns has the latest return of each sale. Only an order that is returned in separate parts,
	// such as parcels, has several.
	Returns []*Return

	// ReturnedUnlisted is the cost of the returned units that Items lack, because the shop has removed them.
	ReturnedUnlisted int64

	reference *Sale // to which positions refer; may be nil
}

// Line is a line of the order.
type Line struct {
	Item *wire.OrderItem

	Purchased int64 // portions, before returns; see wire.OrderItem.Portions
	Cost      int64 // of those portions
	Returned  int64 // of those portions

	// Origins has the positions of the purchased units. Units that the shop added later have none.
	Origins []Origin
	// Gifts are shown on the line, in addition to the purchased units.
	Gifts []*Gift
}

// Origin is the part of a line that has one position.
type Origin struct {
	Position        int
	Units, Returned int64
}

// Fold computes the state of an order.
func Fold(records Records) *Ledger {
	l := &Ledger{Records: records, Returns: records.currentReturns()}
	l.Basis, l.IsPriced = l.chooseBasis()
	l.reference = l.chooseReference()
	l.Items, l.Amount = l.choosePurchase()

	l.Lines = make([]Line, len(l.Items))
	for i := range l.Items {
		item := orderlines.ToItem(&l.Items[i])
		l.Lines[i] = Line{Item: &l.Items[i], Purchased: item.Portions(), Cost: CostOf(&item)}
	}

	l.collectGifts()
	l.assignPositions()

	for _, last := range l.Returns {
		l.applyReturn(last)
	}

	l.showGifts()

	return l
}

// WithLines returns the ledger as if the shop had written other lines.
func (l *Ledger) WithLines(items []wire.OrderItem, amount int64) *Ledger {
	records := l.Records
	records.Write = &Write{Items: items, Amount: amount}

	if l.Write != nil {
		records.Write.OverLimit, records.Write.Restates = l.Write.OverLimit.Moved(l.Write.Items, items), l.Write.Restates
	}

	return Fold(records)
}

// WithPaidSale returns the ledger with Records.PaidSale set.
func (l *Ledger) WithPaidSale(sale *Sale) *Ledger {
	records := l.Records
	records.PaidSale = sale

	return Fold(records)
}

// choosePurchase returns the order's lines and amount.
func (l *Ledger) choosePurchase() ([]wire.OrderItem, int64) {
	basis := new(Request)
	if l.Basis != None {
		basis = &l.Requests[l.Basis]
	}

	switch {
	case l.Write == nil:
		return basis.Items, basis.Amount()
	case !l.IsPriced || !l.Write.yieldsTo(basis):
		return l.Write.Items, l.Write.Amount
	case basis.Amount() != costOfAll(basis.Items):
		return basis.Items, basis.Amount()
	}

	unitemized := max(l.Write.Amount-costOfAll(l.Write.Items), 0)

	return basis.Items, basis.Amount() + unitemized
}

// yieldsTo reports whether the write is a draft that was then redeemed with other lines. A product or
// price that a line omits is no difference.
func (w *Write) yieldsTo(request *Request) bool {
	haveLines := len(w.Items) > 0 && len(request.Items) > 0 && request.Amount() > 0
	if !w.IsDraft || !haveLines || request.At.Compare(w.At) < 0 {
		return false
	}

	return !slices.EqualFunc(w.Items, request.lines(), func(line wire.OrderItem, redeemed discount.Item) bool {
		written := orderlines.ToItem(&line)

		sameProduct := written.IsSame(&redeemed) || cmp.Or(redeemed.SourceID, redeemed.ProductID, redeemed.SKUID) == ""
		sameCost := CostOf(&written) == CostOf(&redeemed) || !hasPrice(&written) || !hasPrice(&redeemed)

		return sameProduct && sameCost && written.Portions() == redeemed.Portions()
	})
}

// Kept returns the purchased units that were not returned. A line without a quantity is returned as
// one unit.
func (line *Line) Kept() int64 { return max(line.Purchased, 1) - line.Returned }

// AsOrdered returns the line in request form, with an explicit quantity and amount.
func (line *Line) AsOrdered() wire.OrderItem {
	item := *line.Item
	item.SetPortions(line.Purchased)
	item.Amount = wire.Some(line.Cost)

	return item
}

// WithGifts returns the line's units, their cost and its returned units, including the shown gifts.
func (line *Line) WithGifts() (units, cost, returned int64) {
	units, cost, returned = line.Purchased, line.Cost, line.Returned

	for _, gift := range line.Gifts {
		units += gift.Units
		cost += gift.Cost
		returned += gift.Returned
	}

	return units, cost, returned
}

// Position returns the position by which a return names the line, or None.
func (line *Line) Position() int {
	switch {
	case len(line.Origins) > 0:
		return line.Origins[0].Position
	case len(line.Gifts) > 0:
		return line.Gifts[0].Position
	}

	return None
}

// MergedWith returns position, followed by the other positions of the lines that it names.
func (l *Ledger) MergedWith(position int) []int {
	positions := []int{position}

	add := func(other int) {
		if other != None && !slices.Contains(positions, other) {
			positions = append(positions, other)
		}
	}

	for _, line := range l.Lines {
		if line.Position() != position {
			continue
		}

		for _, origin := range line.Origins {
			add(origin.Position)
		}
		for _, gift := range line.Gifts {
			add(gift.Position)
		}
	}

	return positions
}
