package orderstate

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Reserved returns the amount that an order's open multi-capture reservations hold.
func (svc *Service) Reserved(project uint32, order []byte) (sum int64) {
	for _, g := range svc.core.Shards {
		_, credits := g.State.MultiCapturesOf(project, order, svc.core.Clock.UnixMilli())
		sum += credits
	}
	return sum
}

// leftToCapture returns what a capture or order change left reserved, and whether s recorded that.
func (s *OrderRequest) leftToCapture() (amount int64, recorded bool) {
	return uncapturedOf(s.Parent)
}

func uncapturedOf(rec *journal.Record) (amount int64, recorded bool) {
	left, n := binary.Uvarint(journal.DetailOf(rec.Details, journal.TagUncaptured))

	return int64(left), n > 0
}

func (s *OrderRequest) isCapture() bool {
	_, recorded := s.leftToCapture()

	return recorded && !IsChange(s.Parent)
}

// ComposeReservation returns a write that leaves a paid order as it is, and notes what its open
// reservations hold. It returns nil if the order needs none.
func (svc *Service) ComposeReservation(c *core.Call, p *catalog.Project, o *ShopOrder) (*shard.Sale, error) {
	if isPaid := o.Sale != nil && o.Sale.Uses > 0; !isPaid || o.IsPast() {
		return nil, nil
	}

	reserved := svc.Reserved(p.Ordinal, o.Name)
	noted, _ := uncapturedOf(o.Sale)

	if isRenewal := reserved <= noted && !o.isRedeemedSinceWrite(); isRenewal {
		return nil, nil
	}

	sale, err := svc.ComposeSale(c, p, &OrderWrite{Ref: string(o.Name), Req: new(wire.OrderPut)}, o)
	if err != nil {
		return nil, err
	}

	sale.Details = journal.AppendDetail(sale.Details, journal.TagUncaptured, binary.AppendUvarint(nil, uint64(reserved)))

	return sale, nil
}

// lateReservation is what the reservations of a paid order held when one of them opened.
type lateReservation struct {
	at   ledger.Moment
	held int64
}

// applyReservations adds the reservations that opened in a period to the payment. The zero moment
// ends it in the present. Those of an order that was since placed again do not count.
func (h *paymentHistory) applyReservations(p *Payment, after, until ledger.Moment) {
	for _, r := range h.reservations {
		inPeriod := r.at.Compare(after) > 0 && (until == ledger.Moment{} || r.at.Compare(until) < 0)

		if inPeriod && h.isOfCurrentSale(r.at) {
			p.reserve(r.held)
		}
	}
}

// isOfCurrentSale reports whether a moment belongs to the order as it is placed now. One at which no request was
// active belongs to the next.
func (h *paymentHistory) isOfCurrentSale(at ledger.Moment) bool {
	if h.wasRedeemedAt(at) {
		return slices.ContainsFunc(h.requests, func(s *OrderRequest) bool { return s.wasActiveAt(at) && h.isCurrent(s) })
	}

	next := slices.IndexFunc(h.requests, func(s *OrderRequest) bool { return at.Compare(s.At()) < 0 })

	return next >= 0 && h.isCurrent(h.requests[next])
}
