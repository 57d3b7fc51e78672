package orderstate

import (
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// OrderRequest is one redemption request on an order, with its current status.
type OrderRequest struct {
	*render.StoredOrder
	RolledBackAt []ledger.Moment // per member; zero while active
	Remaining    []int64         // per member, net of rollbacks
	replacedBy   coupon.ID       // an order change, or zero

	LastReturn  *journal.Record  // with this request as its parent, or nil
	ReturnBasis []render.PaidUse // the redemptions used to compute that return
}

func (s *OrderRequest) IsActive() bool { return slices.Contains(s.RolledBackAt, ledger.Moment{}) }

func (s *OrderRequest) At() ledger.Moment { return ledger.MomentOf(s.Parent) }

// wasActiveAt reports whether any of s was redeemed and not yet rolled back at a moment.
func (s *OrderRequest) wasActiveAt(at ledger.Moment) bool {
	return s.At().Compare(at) <= 0 && slices.ContainsFunc(s.RolledBackAt, func(rolledBackAt ledger.Moment) bool {
		return rolledBackAt == ledger.Moment{} || rolledBackAt.Compare(at) > 0
	})
}

// has reports whether any of uses belongs to s.
func (s *OrderRequest) has(uses []render.PaidUse) bool {
	return slices.ContainsFunc(uses, func(u render.PaidUse) bool { return s.IndexOf(u.ID) >= 0 })
}

// IsReversed reports whether any part of s was rolled back.
func (s *OrderRequest) IsReversed() bool {
	for i := range s.Children {
		if s.RolledBackAt[i] != (ledger.Moment{}) || s.Remaining[i] < render.DeductionOf(&s.Children[i]) {
			return true
		}
	}
	return false
}

// Continues reports whether the order has been a sale at all times since s. If not, it
// was placed again and counts as a new order.
func (s *OrderRequest) Continues(all []*OrderRequest) bool {
	reached := []*OrderRequest{s}
	for i := 0; i < len(reached); i++ {
		from := reached[i]
		if from.IsActive() || len(from.Members()) == 0 {
			return true
		}
		end := slices.MaxFunc(from.RolledBackAt, ledger.Moment.Compare)
		for _, next := range all {
			takesOver := next.Parent.ID == from.replacedBy || continuedBy(next.Parent) == from.Parent.ID
			if (takesOver || next.wasActiveAt(end)) && !slices.Contains(reached, next) {
				reached = append(reached, next)
			}
		}
	}
	return false
}

func (s *OrderRequest) IsReplaced() bool { return s.replacedBy != coupon.ID{} }

// LastReturn returns the request with the order's latest return, or nil. named, if non-nil, counts
// even when inactive.
func LastReturn(all []*OrderRequest, named *OrderRequest) (last *OrderRequest) {
	for _, s := range all {
		counts := func(request *OrderRequest) bool {
			return (request == named || request.IsActive()) && request.isCoveredBy(s.ReturnBasis, ledger.MomentOf(s.LastReturn))
		}
		if s.LastReturn != nil && (last == nil || s.LastReturn.Seq > last.LastReturn.Seq) && slices.ContainsFunc(all, counts) {
			last = s
		}
	}
	return last
}

func (s *OrderRequest) hasPaidStatus() bool { return isPaid(s.Head.Status) }

func isPaid(status string) bool { return status == wire.OrderPaid || status == wire.OrderFulfilled }

// ReadOrderRequest loads the rollbacks and returns of a request.
func ReadOrderRequest(g *core.ShardGroup, stored *render.StoredOrder) (*OrderRequest, error) {
	members := stored.Members()
	s := &OrderRequest{StoredOrder: stored, RolledBackAt: make([]ledger.Moment, len(members)), Remaining: make([]int64, len(members))}

	var replacedAt ledger.Moment

	for k := range members {
		member, err := ReadRedemption(g, &members[k])
		if err != nil {
			return nil, err
		}

		s.RolledBackAt[k], s.Remaining[k] = member.EndedAt, member.Remaining()

		if member.IsReplaced() {
			s.replacedBy, replacedAt = member.ReplacedBy, ledger.Latest(replacedAt, member.EndedAt)
		}
	}

	if s.IsReplaced() { // spent points outlive a change, but the request no longer describes the order
		for k, at := range s.RolledBackAt {
			if at == (ledger.Moment{}) || at.Compare(replacedAt) > 0 {
				s.RolledBackAt[k] = replacedAt
			}
		}
	}

	back := new(journal.Record)
	found, err := domain.NewestReversal(g, journal.KindReturn, stored.Parent, back)
	if err != nil || !found {
		return s, err
	}
	s.LastReturn = back
	s.ReturnBasis, err = returnedWith(back)
	if s.ReturnBasis == nil {
		s.ReturnBasis = stored.Uses()
	}
	return s, err
}

// orderMilestones records when an order became paid, and its last cancellation and change.
type orderMilestones struct {
	Paid, cancelled, changed ledger.Moment
	As                       *journal.Record // the order when paid; nil if unpaid
	lastPaid                 *journal.Record // like As, but kept after a cancellation
	reservations             []lateReservation
}

func (svc *Service) MilestonesOf(project uint32, name []byte) (m orderMilestones, err error) {
	refs, _, err := svc.domain.Views.OrderChanges(project, name)
	for _, ref := range refs {
		rec := new(journal.Record)
		if ok, err := domain.Record(svc.core.Shards[ref.Shard], ref.Seq, rec); !ok {
			return m, errors.Join(node.ErrHistory, err)
		}
		at := ledger.MomentOf(rec)
		switch {
		case rec.IsCancelled():
			m.Paid, m.cancelled, m.As = ledger.Moment{}, at, nil
		case rec.Uses > 0 && m.Paid == ledger.Moment{}:
			m.Paid, m.As, m.lastPaid = at, rec, rec
		}
		if rec.IsChanged() {
			m.changed = at
		}
		if held, noted := uncapturedOf(rec); noted {
			m.reservations = append(m.reservations, lateReservation{at, held})
		}
	}
	return m, err
}

// deductionAt returns a redemption's deduction as of a moment.
func (svc *Service) deductionAt(s *OrderRequest, i int, at ledger.Moment) (int64, error) {
	red := &s.Children[i]
	status, err := cutoff{at, svc.domain}.readRedemption(svc.core.ShardOf(red.ID.Slot), red)

	return status.Remaining(), err
}

// rolledBackSince returns each redemption's amount rolled back since payment, excluding returns.
func rolledBackSince(with []render.PaidUse, all []*OrderRequest, last *OrderRequest) ([]int64, error) {
	gone := make([]int64, len(with))
	var done ReturnTotals
	if last != nil {
		var err error
		if done, err = DecodeReturn(last.LastReturn); err != nil {
			return nil, err
		}
	}
	for i := range with {
		gone[i] = with[i].Amount
		if i < len(done.Sum.Steps) {
			gone[i] -= done.Sum.Steps[i]
		}
		for _, s := range all {
			if k := s.IndexOf(with[i].ID); k >= 0 {
				gone[i] = max(gone[i]-s.Remaining[k], 0)
			}
		}
	}
	return gone, nil
}
