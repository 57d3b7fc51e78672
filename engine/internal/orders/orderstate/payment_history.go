package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/journal"
)

// paymentHistory holds the records that determine an order's payment.
type paymentHistory struct {
	orderMilestones
	service  *Service
	requests []*OrderRequest // oldest first
}

// paymentEvent fixes the payment: the status PAID, an order change or a return.
type paymentEvent struct {
	record  *journal.Record // nil if the order has had none
	request *OrderRequest   // that was changed to or returned from; nil for the status
}

func (s paymentEvent) at() ledger.Moment {
	if s.record == nil {
		return ledger.Moment{}
	}

	return ledger.MomentOf(s.record)
}

func (svc *Service) readPaymentHistory(project uint32, name []byte, requests []*OrderRequest) (h *paymentHistory, err error) {
	h = &paymentHistory{service: svc, requests: requests}
	if name != nil {
		h.orderMilestones, err = svc.MilestonesOf(project, name)
	}

	return h, err
}

// payment is the only place that chooses between a recorded and an inferred payment.
func (h *paymentHistory) payment(named *OrderRequest) (*Payment, error) {
	latest := h.latestEvent()

	recorded, err := latest.payment()
	if err != nil {
		return nil, err
	}

	isImported := slices.ContainsFunc(h.requests, func(s *OrderRequest) bool { return s.Parent.IsPast() && s.IsActive() })

	if recorded == nil || isImported || !h.isCoveredBy(recorded, latest.at()) {
		return h.inferPayment(named)
	}

	return h.adjust(recorded, latest)
}

func (h *paymentHistory) latestEvent() paymentEvent {
	var latest paymentEvent
	consider := func(s paymentEvent) {
		if s.at().Compare(latest.at()) > 0 {
			latest = s
		}
	}

	for _, s := range h.requests {
		if IsChange(s.Parent) {
			consider(paymentEvent{s.Parent, s})
		}
		consider(paymentEvent{s.LastReturn, s})
	}

	if h.lastPaid == nil || h.lastPaid.IsChanged() || h.impliesStatus(latest) {
		return latest
	}

	status := paymentEvent{record: h.lastPaid}
	if journal.HasField(h.lastPaid.Details, journal.TagPayment) || h.wasRedeemedAt(status.at()) {
		consider(status)
	}

	return latest
}

// impliesStatus reports whether s is a return to which the order's paid status adds nothing. Such a
// status records no payment, so it does not count after the order is placed again either.
func (h *paymentHistory) impliesStatus(s paymentEvent) bool {
	if s.record == nil || s.record.Kind != journal.KindReturn {
		return false
	}

	return h.isCurrent(s.request) || !journal.HasField(h.lastPaid.Details, journal.TagPayment)
}

// isCoveredBy reports whether a payment that was recorded at a moment is that of exactly these
// requests. It is not if they are returned separately, as parcels.
func (h *paymentHistory) isCoveredBy(p *Payment, at ledger.Moment) bool {
	isUnknown := func(use render.PaidUse) bool {
		s, _ := h.find(use)
		return s == nil
	}
	isOmitted := func(s *OrderRequest) bool { return s.wasActiveAt(at) && s.IsActive() && !s.isCoveredBy(p.Uses, at) }

	return !slices.ContainsFunc(p.Uses, isUnknown) && !slices.ContainsFunc(h.requests, isOmitted)
}

// find returns the request of a redemption and its index there, or nil.
func (h *paymentHistory) find(use render.PaidUse) (*OrderRequest, int) {
	for _, s := range h.requests {
		if i := s.IndexOf(use.ID); i >= 0 {
			return s, i
		}
	}

	return nil, 0
}

// isCurrent reports whether the order was neither changed nor placed again since s.
func (h *paymentHistory) isCurrent(s *OrderRequest) bool {
	return !s.IsReplaced() && s.Continues(h.requests)
}

func (h *paymentHistory) isPaid() bool { return h.Paid != ledger.Moment{} }

// wasPaidAt reports whether a moment lies in the order's latest period with a paid status.
func (h *paymentHistory) wasPaidAt(at ledger.Moment) bool {
	if h.lastPaid == nil || ledger.MomentOf(h.lastPaid).Compare(at) > 0 {
		return false
	}

	return h.isPaid() || at.Compare(h.cancelled) < 0
}

// reportsPayment reports whether s sent a paid status that no cancellation has followed.
func (h *paymentHistory) reportsPayment(s *OrderRequest) bool {
	return s.hasPaidStatus() && s.At().Compare(h.cancelled) > 0
}

func (h *paymentHistory) wasRedeemedAt(at ledger.Moment) bool {
	return slices.ContainsFunc(h.requests, func(s *OrderRequest) bool { return s.wasActiveAt(at) })
}

// sortUses puts discounts before cards, and drops rolled-back redemptions that cover nothing. Those
// of an earlier return keep their positions, to which its totals refer.
func (h *paymentHistory) sortUses(p *Payment) {
	fixed := 0
	if p.Returned != nil {
		fixed = len(p.Returned.ReturnBasis)
	}

	sorted := append(make([]render.PaidUse, 0, len(p.Uses)), p.Uses[:fixed]...)

	var cards []render.PaidUse
	for _, use := range p.Uses[fixed:] {
		switch s, i := h.find(use); {
		case use.Amount == 0 && s.RolledBackAt[i] != ledger.Moment{}:
		case isCardPayment(s.Children[i]):
			cards = append(cards, use)
		default:
			sorted = append(sorted, use)
		}
	}

	sorted = append(sorted, cards...)
	p.Uses = sorted
}

// isCardPayment reports whether a redemption spent a gift card's balance or points.
func isCardPayment(red journal.Record) bool { return red.Flags&journal.RecordIsGift != 0 }
