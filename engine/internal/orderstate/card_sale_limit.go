package orderstate

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Marking an order as paid creates gift card value, so it requires the balances permission or must
// fit the project's daily limit. A seller's total is written before the order, so concurrent
// requests on any node cannot exceed it. An order that then fails still counts, which errs on the
// safe side.

// cardSales is one seller's total for a day.
type cardSales struct {
	Day string `json:"day"`
	Sum int64  `json:"sum"`
	// Last holds recent sales, so that a retry counts once.
	Last []uint64 `json:"last"`
}

// recentSalesMax exceeds one seller's concurrent sales.
const recentSalesMax = 200

func sellsFreely(c *core.Call) bool { return c.Caller.May(staff.Balances, staff.Change) }

// IsJobCall reports whether c is a job's call, which has all permissions regardless of its creator.
func IsJobCall(c *core.Call) bool { return core.CallerState(&c.Caller).Actor != 0 }

// maySell rejects callers that cannot sell cards at all.
func maySell(c *core.Call, p *catalog.Project) error {
	switch {
	case IsJobCall(c):
		return core.Field(c, wire.KeyInvalidOrder, "past", "is required for an imported order that includes gift cards: imports do not issue them")
	case sellsFreely(c) || p.CardSalesADay > 0:
		return nil
	}
	return core.Fail(c, wire.KeyForbidden, c.Caller.Staff.Named()+" cannot sell gift cards without the scope balances or the project setting card_sales_a_day")
}

// ChargeSalesLimit charges newly sold cards to the caller's daily limit. With dry, it only checks
// the limit.
func (svc *Service) ChargeSalesLimit(ctx context.Context, c *core.Call, p *catalog.Project, ch *OrderWrite, was *ShopOrder, dry bool) error {
	if ch.sells == 0 {
		return nil
	}
	if _, err := svc.core.LocationOf(c, svc.core.Catalog.View()); err != nil || sellsFreely(c) || core.CallerState(&c.Caller).DryRun {
		return err // a closed register cannot sell
	}
	seller, name := strconv.FormatUint(uint64(svc.core.ShardActor(c)), 10), svc.saleFingerprint(ch, was)
	day := svc.core.Clock.Now().In(svc.domain.ZoneOf(p, new(catalog.Campaign))).Format(time.DateOnly)
	for range core.EditAttemptsMax {
		var sold cardSales
		d, ok := svc.core.Catalog.View().DocumentByRef(p.Ordinal, catalog.DocumentCardSales, seller)
		if ok {
			if err := domain.ReadContent(d.Body, &sold); err != nil {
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
		sold.Sum, sold.Last = sold.Sum+ch.sells, append(sold.Last[max(0, len(sold.Last)+1-recentSalesMax):], name)
		if err := svc.core.PutSystemDocument(ctx, p.Ordinal, catalog.DocumentCardSales, seller, d, &sold); !core.IsWriteConflict(err) {
			return domain.WireError(c, err)
		}
	}
	return core.Fail(c, wire.KeyUnavailable, "Too many concurrent gift card sales with this key; try again")
}

// saleFingerprint is equal for all attempts to write the same next record, of which the shard accepts
// one.
func (svc *Service) saleFingerprint(ch *OrderWrite, was *ShopOrder) uint64 {
	le := binary.LittleEndian
	of := le.AppendUint64(nil, uint64(ch.sells))
	if was.Sale != nil {
		of = le.AppendUint64(of, was.Sale.Seq)
	}
	if len(was.Name) == 0 {
		of = le.AppendUint64(le.AppendUint64(of, ch.ID.Key.Hi), ch.ID.Key.Lo)
	}
	return svc.core.FingerprintOf(OpOrder, was.Name, of)
}
