package orders

import (
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// assembler builds orders from grouped rows.
type assembler struct {
	*File
	yield func(*Order) error

	order *Order // nil before the first row
	first row
	rows  int // of the order
}

func (a *assembler) add(r *row) error {
	if !r.continues(&a.first) {
		if err := a.finishOrder(); err != nil {
			return err
		}
		a.startOrder(r)
	}

	a.rows++
	switch {
	case r.problem != "":
		a.order.fail(r.line, r.problem)
	case a.rows == 1:
		r.begin(a.order)
	case a.order.Bad == "":
		r.checkShared(a.order, &a.first)
		r.addLineDiscount(a.order)
		if r.has(object) {
			r.addRedemption(a.order)
		}
	}
	r.addLine(a.order)

	return nil
}

func (a *assembler) startOrder(first *row) {
	a.order = &Order{Number: first.number, Line: first.line}
	first.copyTo(&a.first)
	a.rows = 0
}

func (a *assembler) finishOrder() error {
	o := a.order
	if o == nil {
		return nil
	}

	if o.Bad != "" {
		return a.yield(o)
	}

	if o.Customer == (wire.Person{}) {
		a.anonymous++
	}
	a.resolveRepeatedLines(o, a.rows)
	if a.sumsLines() {
		o.Amount = max(o.Amount, o.lineSum)
	}

	return a.yield(o)
}

// resolveRepeatedLines handles an order in which every line is repeated, as when overlapping
// exports are joined. A register also repeats a line that is scanned twice, so the copies are
// dropped only if the total rules them out: two lines of 10.00 are one in an order of 12.00.
func (f *File) resolveRepeatedLines(o *Order, rows int) {
	if rows == 1 {
		return
	}

	copies := countCopies(o.Items)
	if copies < 2 {
		return
	}

	hasTotal := f.has(total, gross)
	if hasTotal && o.lineSum == o.Amount {
		return
	}

	onlyOneCopyFits := hasTotal && o.lineSum > o.Amount && o.lineSum/int64(copies) <= o.Amount
	if !onlyOneCopyFits {
		f.repeated++
		return
	}

	o.lineSum /= int64(copies)
	seen := map[lineKey]int{}
	o.Items = slices.DeleteFunc(o.Items, func(item wire.OrderItem) bool {
		key := keyOf(&item)
		seen[key]++
		return seen[key]%copies != 1
	})
}

type lineKey struct {
	id, name         string
	quantity, amount int64
}

func keyOf(item *wire.OrderItem) lineKey {
	return lineKey{item.SourceID, item.Product.Name, item.Portions(), item.Amount.Value}
}

// countCopies returns the greatest common divisor of how often each line occurs.
func countCopies(items []wire.OrderItem) int {
	copies := 0
	for i := 0; i < len(items) && copies != 1; i++ {
		key, count := keyOf(&items[i]), 0
		for j := range items {
			if keyOf(&items[j]) == key {
				count++
			}
		}

		for count != 0 {
			copies, count = count, copies%count
		}
	}

	return copies
}

// addTime dates the order by its earliest row, since registers stamp each line. It reports whether
// the rows can still be one purchase: on one day, or within an hour around midnight.
func (o *Order) addTime(at wire.Time, zone *time.Location) bool {
	o.latest = max(o.latest, o.Placed, at)
	o.Placed = min(o.Placed, at)

	from := time.UnixMilli(int64(o.Placed)).In(zone)
	to := time.UnixMilli(int64(o.latest)).In(zone)
	sameDay := from.Year() == to.Year() && from.YearDay() == to.YearDay()

	return sameDay || to.Sub(from) <= time.Hour
}

// addRedemption adds a further row of a redemption export to its order.
func (r *row) addRedemption(o *Order) {
	other := Order{Number: o.Number}
	r.begin(&other)
	if other.Bad != "" {
		o.Bad = other.Bad
		return
	}

	o.Placed = min(o.Placed, other.Placed)
	o.Unclear = o.Unclear || other.Unclear

	redeemed := other.Codes[0]
	switch at := slices.IndexFunc(o.Codes, func(c Code) bool { return c.Code == redeemed.Code }); {
	case at < 0:
		o.addCode(redeemed)
		o.Discount += other.Discount
	case o.Codes[at] != redeemed:
		o.fail(r.line, fmt.Sprintf("the order redeems %q twice with different amounts: combine the rows", redeemed.Code))
	}

	covered := o.Discount
	for _, c := range o.Codes {
		if c.Card {
			covered += c.Amount
		}
	}
	o.Amount = max(o.Amount, other.Amount, covered)
}
