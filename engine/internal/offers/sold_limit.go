package offers

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Who says that an order is paid makes money of nothing if it is not. So it takes the right to change balances, or stays
// within the project's sum for a day. What a key or a member has sold is written down before the order is: no two requests,
// on whatever nodes, sell more together. An order that fails after that has counted, which is the safe side.

// cardSales is what one seller has sold on a day.
type cardSales struct {
	Day string `json:"day"`
	Sum int64  `json:"sum"`
	// Last are the newest sales, so that a retry counts once.
	Last []uint64 `json:"last"`
}

// cardSalesKept is more than one seller has on their way at once.
const cardSalesKept = 200

func sellsFreely(c *core.Call) bool { return c.Caller.May(staff.Balances, staff.Change) }

// isOfJob reports a call that has all rights, whoever began what it does.
func isOfJob(c *core.Call) bool { return core.Proof(&c.Caller).By != 0 }

// maySell refuses who sells no cards at all.
func maySell(c *core.Call, p *catalog.Project) error {
	switch {
	case isOfJob(c):
		return core.Field(c, wire.KeyInvalidOrder, "past", "is required for an imported order that includes gift cards: imports do not issue them")
	case sellsFreely(c) || p.CardSalesADay > 0:
		return nil
	}
	return core.Fail(c, wire.KeyForbidden, c.Caller.Staff.Named()+" cannot sell gift cards without the scope balances or the project setting card_sales_a_day")
}

// countSold takes what a change of an order sells from what the caller may sell today.
// With dry, it only checks the limit.
func (e *Offers) countSold(ctx context.Context, c *core.Call, p *catalog.Project, ch *OrderChange, was *ShopOrder, dry bool) error {
	if ch.sells == 0 {
		return nil
	}
	if _, err := e.core.SpotOf(c, e.core.Catalog.View()); err != nil || sellsFreely(c) || core.Proof(&c.Caller).Tries {
		return err // a closed till sells none
	}
	seller, name := strconv.FormatUint(uint64(e.core.Doer(c)), 10), e.nameOfSale(ch, was)
	day := e.core.Clock.Now().In(e.ZoneOf(p, new(catalog.Campaign))).Format(time.DateOnly)
	for range core.EditAttemptsMax {
		var sold cardSales
		d, ok := e.core.Catalog.View().DocumentByRef(p.Ordinal, catalog.DocumentCardSales, seller)
		if ok {
			if err := ReadContent(d.Body, &sold); err != nil {
				return core.AsWire(c, err)
			}
		}
		if sold.Day < day {
			sold = cardSales{Day: day}
		}
		if slices.Contains(sold.Last, name) {
			return nil
		}
		if left := max(p.CardSalesADay-sold.Sum, 0); ch.sells > left {
			return core.Fail(c, wire.KeyForbidden, fmt.Sprintf("These gift cards total %s, but only %s of card_sales_a_day remains today",
				wire.Money(ch.sells, p.Currency), wire.Money(left, p.Currency)))
		}
		if dry {
			return nil
		}
		sold.Sum, sold.Last = sold.Sum+ch.sells, append(sold.Last[max(0, len(sold.Last)+1-cardSalesKept):], name)
		if err := e.core.PutOwn(ctx, p.Ordinal, catalog.DocumentCardSales, seller, d, &sold); !core.IsOvertaken(err) {
			return OrNil(c, err)
		}
	}
	return core.Fail(c, wire.KeyUnavailable, "Too many concurrent gift card sales with this key; try again")
}

// nameOfSale is the same for all attempts to make one next record of an order, of which the shard lets one through.
func (e *Offers) nameOfSale(ch *OrderChange, was *ShopOrder) uint64 {
	le := binary.LittleEndian
	of := le.AppendUint64(nil, uint64(ch.sells))
	if was.Sale != nil {
		of = le.AppendUint64(of, was.Sale.Seq)
	}
	if len(was.Name) == 0 {
		of = le.AppendUint64(le.AppendUint64(of, ch.ID.Key.Hi), ch.ID.Key.Lo)
	}
	return e.core.FingerprintOf(opOrder, was.Name, of)
}
