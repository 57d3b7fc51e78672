package bench

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// reservationMax is the longest reservation that a project grants by default.
const reservationMax = 15 * time.Minute

// flashCart is the cart of every shopper: one line with a quantity.
type flashCart struct{ quantity int64 }

func (flashCart) String() string { return "a flash sale" }

// AppendCart implements shopload.Source.
func (c flashCart) AppendCart(dst []byte, v *shopload.Visit) []byte {
	dst = append(append(dst, `"customer":{"source_id":"`...), v.Customer...)
	dst = append(append(dst, `"},"order":{"source_id":"`...), v.ID...)
	dst = strconv.AppendInt(append(dst, `","items":[{"product_id":"p1","quantity":`...), c.quantity, 10)
	dst = strconv.AppendInt(append(dst, `,"price":`...), unitPrice, 10)

	return append(dst, `}]}`...)
}

// reservedRun counts the shoppers of a run with reservations.
type reservedRun struct{ paid, abandoned, unredeemed int64 }

// abandonEnding spreads a share of abandoned quotes evenly over consecutive visits.
func abandonEnding(share float64) func(visit uint64) ending {
	return func(visit uint64) ending {
		if math.Floor(float64(visit+1)*share) > math.Floor(float64(visit)*share) {
			return abandons
		}

		return pays
	}
}

// runWithReservations runs p with shoppers who reserve, and then pay or leave.
func (s *flashSale) runWithReservations(ctx context.Context, b *bench, p *phase, run int) error {
	p.shape.shop = shopload.FromSource(b.prefix, flashCart{quantity: s.units.perCustomer + 1})
	p.shape.paysInRedemption, p.shape.reservation = true, b.Reserve

	var scripts []*checkoutScript
	var codes Counter
	var foreign atomic.Bool

	p.script = func(lane int, l *Ledger) Script {
		picker := b.picker(p.sets[0], true, &codes, lane)
		picker.again = true

		visits := &visitScript{redeemScript: redeemScript{ledger: l, codes: picker, keys: &b.keys}, foreign: &foreign}
		script := &checkoutScript{visitScript: visits, endingOf: abandonEnding(b.Abandon)}
		scripts = append(scripts, script)

		return script
	}

	start := time.Now()

	result, err := b.runPhase(ctx, p, run)
	if foreign.Load() {
		return errors.Join(errors.New("one of the project's own automatic promotions applies to the sale's carts; use another project"), err)
	}
	if err != nil {
		return err
	}

	counts := reservedRun{paid: result.Audit.Acknowledged + result.Audit.Settled}
	for _, script := range scripts {
		counts.abandoned += script.abandoned
		counts.unredeemed += script.unredeemed
	}
	s.reserved = append(s.reserved, counts)

	b.Say("run %d: %d of %d paid, %d abandoned, declined: %s", run+1, counts.paid, s.people, counts.abandoned, formatCounts(result.Refusals))

	served := min(s.uses, s.people-result.Dropped-result.Unfinished)
	if err := counts.check(served, s.uses, time.Since(start) >= b.Reserve); err != nil {
		b.fail("run %d: %v", run+1, err)
	}

	return nil
}

// check verifies that at least served shoppers got a quote, and that no use was promised twice.
func (r reservedRun) check(served, uses int64, mayHaveExpired bool) error {
	switch {
	case r.paid+r.unredeemed < served:
		return fmt.Errorf("%d customers got a quote, and there were %d uses", r.paid+r.unredeemed, served)
	case !mayHaveExpired && r.paid+r.abandoned > uses:
		return fmt.Errorf("%d customers paid and %d hold a reservation, but there were only %d uses", r.paid, r.abandoned, uses)
	}

	return nil
}

// outcome returns the run with the fewest sales. Without reservations, all runs are alike.
func (s *flashSale) outcome() reservedRun {
	if len(s.reserved) == 0 {
		return reservedRun{paid: min(s.uses, s.people)}
	}

	least := s.reserved[0]

	for _, r := range s.reserved {
		if r.paid < least.paid {
			least = r
		}
	}

	return least
}

// abandonmentNote explains a sale that declined customers without selling out.
func (s *flashSale) abandonmentNote(reservation time.Duration) string {
	r := s.outcome()

	unsold := min(s.uses, s.people-r.abandoned) - r.paid
	if unsold <= 0 || r.abandoned == 0 {
		return ""
	}

	return fmt.Sprintf(" Abandoned reservations, which last %s, blocked %s of %s possible orders until the last customer had left.",
		Spoken(reservation), formatThousands(unsold), formatThousands(s.uses))
}

func (c *Config) checkReservations() error {
	isShare := c.Abandon >= 0 && c.Abandon < 1

	switch {
	case !isShare:
		return fmt.Errorf("abandon: %g is not at least 0 and below 1", c.Abandon)
	case c.Reserve == 0 && c.Abandon != 0 && c.Scenario != Rehearse:
		return errors.New("abandon: requires a reservation time")
	case c.Reserve == 0:
		return nil
	case c.Scenario != "flash-sale" && c.Scenario != Rehearse:
		return errors.New("reserve: requires the rehearse or flash-sale scenario")
	case c.Reserve < time.Second || c.Reserve > reservationMax || c.Reserve%time.Second != 0:
		return fmt.Errorf("reserve: %v is not a whole number of seconds from 1s to %s", c.Reserve, Spoken(reservationMax))
	}

	return nil
}
