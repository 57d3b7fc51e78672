package orderstate

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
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
	// Holds encodes a list of cardHold. It needs format 8.
	Holds []byte `json:"holds,omitempty"`
}

// sellerSales is a cardSales with its holds decoded.
type sellerSales struct {
	cardSales
	holds []cardHold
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

	sale := cardHold{Session: ch.Session, Order: svc.orderMark(was.Name), Amount: ch.sells}

	return svc.chargeSale(ctx, c, p, svc.saleFingerprint(ch, was), sale, dry)
}

// ChargeStoreCredit is ChargeSalesLimit for a key that pays a refund as store credit. name identifies the refund.
func (svc *Service) ChargeStoreCredit(ctx context.Context, c *core.Call, p *catalog.Project, name uint64, amount int64, dry bool) error {
	switch {
	case sellsFreely(c):
		return nil
	case p.CardSalesADay == 0:
		return core.Field(c, wire.KeyForbidden, "store_credit", "needs the scope balances or the project setting card_sales_a_day")
	}

	return svc.chargeSale(ctx, c, p, name, cardHold{Amount: amount}, dry)
}

// ChargeTopUp is ChargeSalesLimit for credit that is sold for an existing card. name identifies the sale.
func (svc *Service) ChargeTopUp(ctx context.Context, c *core.Call, p *catalog.Project, name uint64, amount int64) error {
	if err := maySell(c, p); err != nil || sellsFreely(c) {
		return err
	}

	return svc.chargeSale(ctx, c, p, name, cardHold{Amount: amount}, false)
}

func (svc *Service) chargeSale(ctx context.Context, c *core.Call, p *catalog.Project, name uint64, sale cardHold, dry bool) error {
	return svc.editSales(ctx, c, p, func(sales *sellerSales) (isChanged bool, err error) {
		if slices.Contains(sales.Last, name) {
			return false, nil
		}

		if err := svc.admitSale(ctx, c, p, sales, sale); err != nil {
			return false, err
		}

		sales.Sum += sale.Amount
		sales.Last = append(sales.Last[max(0, len(sales.Last)+1-recentSalesMax):], name)

		return !dry, nil
	})
}

// admitSale checks that a sale fits its own hold or the rest of the limit, and removes that hold.
func (svc *Service) admitSale(ctx context.Context, c *core.Call, p *catalog.Project, sales *sellerSales, sale cardHold) error {
	if err := svc.dropEndedHolds(ctx, c, sales); err != nil {
		return err
	}

	var own, others int64

	for _, hold := range sales.holds {
		if hold.isOfSameSale(sale) {
			own += hold.Amount
		} else {
			others += hold.Amount
		}
	}

	sales.holds = slices.DeleteFunc(sales.holds, sale.isOfSameSale)

	left := max(p.CardSalesADay-sales.Sum-others, own)
	if sale.Amount <= left {
		return nil
	}

	details := fmt.Sprintf("These gift cards total %s, but only %s of card_sales_a_day remains today",
		wire.Money(sale.Amount, p.Currency), wire.Money(left, p.Currency))

	return core.Fail(c, wire.KeyForbidden, details)
}

// editSales applies edit to the caller's sales of today, and stores them if it reports a change. It
// repeats edit after a concurrent write.
func (svc *Service) editSales(ctx context.Context, c *core.Call, p *catalog.Project, edit func(*sellerSales) (isChanged bool, err error)) error {
	seller := svc.sellerOf(c)
	day := svc.core.Clock.Now().In(svc.domain.ZoneOf(p, new(catalog.Campaign))).Format(time.DateOnly)

	for range core.EditAttemptsMax {
		stored, _ := svc.core.Catalog.View().DocumentByRef(p.Ordinal, catalog.DocumentCardSales, seller)

		sales, err := readSales(stored, day)
		if err != nil {
			return core.AsWire(c, err)
		}

		if isChanged, err := edit(sales); !isChanged || err != nil {
			return err
		}

		if sales.Holds, err = binary.Append(nil, binary.LittleEndian, sales.holds); err != nil {
			return core.AsWire(c, err)
		}

		if err := svc.core.PutSystemDocument(ctx, p.Ordinal, catalog.DocumentCardSales, seller, stored, &sales.cardSales); !core.IsWriteConflict(err) {
			return domain.WireError(c, err)
		}
	}

	return core.Fail(c, wire.KeyUnavailable, "Too many concurrent gift card sales with this key; try again")
}

// sellerOf names the caller's total: that of their register, or else their own.
func (svc *Service) sellerOf(c *core.Call) string {
	if at, _ := svc.core.LocationOf(c, svc.core.Catalog.View()); at.Till != 0 { // a closed register keeps its total
		return "till/" + strconv.FormatUint(uint64(at.Till), 10)
	}

	return strconv.FormatUint(uint64(svc.core.ShardActor(c)), 10)
}

// readSales decodes a seller's document, which may be nil. Holds carry over to a new day.
func readSales(stored *catalog.Document, day string) (sales *sellerSales, err error) {
	sales = new(sellerSales)

	if stored != nil {
		if err := domain.ReadContent(stored.Body, &sales.cardSales); err != nil {
			return nil, err
		}
	}

	if sales.Day < day {
		sales.cardSales = cardSales{Day: day, Holds: sales.Holds}
	}

	sales.holds, err = decodeHolds(sales.Holds)

	return sales, err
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
