package orderstate

import (
	"cmp"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Returns, changes and rollbacks refer to a request. A paid order has no active one if the shop only wrote
// it, or if its codes were rolled back one by one. It then gets an empty selection when it first needs one
// (docs/adr/0080). Until that is stored, previews and sums use a pending record.

// PendingSale is the empty selection that a paid order lacks.
type PendingSale struct {
	// Order is the order as it is with the selection, which is its last request.
	Order *ShopOrder

	origin journal.SaleOrigin
	group  *core.ShardGroup
	slot   uint16
	body   shard.Order // not encrypted
	lines  []wire.OrderItem
}

// Request returns the selection. Its ID is provisional.
func (s *PendingSale) Request() *RedeemedOn { return &s.Order.Redemptions[len(s.Order.Redemptions)-1] }

// ReadSale is SaleOf for a request that may be pending.
func (r *RedeemedOn) ReadSale() (*render.StoredOrder, error) {
	if _, isOpened := r.Rec.Opened(); isOpened && r.request != nil {
		return render.ReadStoredOrder(nil, r.Group, &r.request.parent)
	}

	return SaleOf(r.Group, r.Rec.ID, r.Rec.Project)
}

// continuedBy returns the rolled-back request whose sale a request takes over, or zero.
func continuedBy(request *journal.Record) coupon.ID {
	origin, _ := request.Opened()

	return origin.Continues
}

// SaleToOpen returns the sale that an order lacks, or nil. It fails once the rollback window has passed.
func (svc *Service) SaleToOpen(c *core.Call, p *catalog.Project, o *ShopOrder) (*PendingSale, error) {
	pending, err := svc.pendingSale(c, p, o)
	if pending == nil || err != nil {
		return nil, err
	}

	if svc.IsPastWindow(p, pending.origin.SoldAt) {
		return nil, core.Declined(c, coupon.InvalidRollback, RollbackWindowPassed)
	}

	return pending, nil
}

// RollbackWindowPassed explains why an order can no longer be returned, changed or rolled back.
const RollbackWindowPassed = "The project's rollback window (rollback_window_seconds) has passed"

// IsPastWindow reports whether the rollback window that began at a Unix millisecond has ended.
func (svc *Service) IsPastWindow(p *catalog.Project, soldAt int64) bool {
	return p.RollbackWindow > 0 && svc.core.Clock.UnixMilli() >= soldAt+p.RollbackWindow
}

// pendingSale returns nil unless the order is paid, has no active request, and was not undone.
func (svc *Service) pendingSale(c *core.Call, p *catalog.Project, o *ShopOrder) (*PendingSale, error) {
	if isUnpaid := o.Sale != nil && !o.IsPaid(); isUnpaid || o.ID == (coupon.ID{}) {
		return nil, nil
	}

	l, err := o.Ledger()
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	if l.IsActive() || endsWithoutCodes(l) {
		return nil, nil
	}

	sold, err := svc.soldOrder(c, p, o, l)
	if sold == nil || err != nil {
		return nil, domain.WireError(c, err)
	}

	return svc.newPendingSale(c, p, o, sold)
}

// endsWithoutCodes reports whether the order's last request is a change that removed all codes and is no
// empty selection. Returns refer to that change.
func endsWithoutCodes(l *ledger.Ledger) bool {
	return slices.ContainsFunc(l.Requests[max(l.PlacedBy(), 0):], func(r ledger.Request) bool {
		return r.Successor != nil && !l.IsChangedSince(r.Redemptions.EndedAt())
	})
}

// soldOrder is what a pending sale holds.
type soldOrder struct {
	wire.Order
	origin   journal.SaleOrigin
	source   *journal.Record // the write or request that has the lines
	discount int64           // the shop's own
}

// soldOrder returns the purchase of a paid order without an active request, or nil if it was undone.
func (svc *Service) soldOrder(c *core.Call, p *catalog.Project, o *ShopOrder, l *ledger.Ledger) (*soldOrder, error) {
	writes, err := svc.paymentWritesOf(c, o)
	if err != nil || writes.refunded != nil {
		return nil, err
	}

	last, endedAt := lastEnded(l)

	var rollback *journal.Record
	if last != ledger.None {
		if rollback, err = svc.EndOf(&l.Requests[last]); err != nil {
			return nil, err
		}
	}

	// A paid write after a failed attempt is a new payment. After a return or refund, it reports the old one.
	hasReturn := func(r ledger.Request) bool { return r.Return != nil }
	wasPaid := rollback != nil && (RefundOf(rollback).Set || slices.ContainsFunc(l.Requests[l.PlacedBy():], hasReturn))

	if o.IsPaid() && !wasPaid && endedAt.Compare(writes.paidAt()) < 0 {
		return soldAsWritten(o, l, domain.HappenedAt(writes.firstPaid)), nil
	}

	keepsSale := rollback != nil && journal.HasField(rollback.Details, journal.TagKeepsSale)
	if !keepsSale {
		return nil, nil
	}

	// Without a number or a paid status, the order is nothing but its redemption.
	if !o.HasSourceID() && !o.IsPaid() && !isPaid(statusOf(o.Stored(last).Parent)) {
		return nil, nil
	}

	return svc.soldAsRedeemed(c, p, o, l, last)
}

// lastEnded returns the request that ended last, or ledger.None.
func lastEnded(l *ledger.Ledger) (last int, at ledger.Moment) {
	last = ledger.None

	for i := range l.Requests {
		if request := &l.Requests[i]; request.IsRolledBack() && request.Redemptions.EndedAt().Compare(at) > 0 {
			last, at = i, request.Redemptions.EndedAt()
		}
	}

	return last, at
}

// EndOf returns the rollback that ended a request: that of its parent, or else of its last code.
func (svc *Service) EndOf(request *ledger.Request) (*journal.Record, error) {
	last := slices.MaxFunc(request.Redemptions, func(a, b ledger.Redemption) int { return a.EndedAt.Compare(b.EndedAt) })
	g := svc.core.ShardOf(last.LastRollback.Slot)

	rollback, parent := new(journal.Record), new(journal.Record)
	if found, err := domain.Event(g, last.LastRollback, rollback); !found {
		return nil, errors.Join(node.ErrHistory, err)
	}

	if isChild, err := ReversalOf(g, rollback, parent); isChild || err != nil {
		return parent, err
	}

	return rollback, nil
}

// soldAsWritten returns the order as the shop last wrote it.
func soldAsWritten(o *ShopOrder, l *ledger.Ledger, paidAt int64) *soldOrder {
	sold := &soldOrder{source: o.Sale, origin: journal.SaleOrigin{SoldAt: paidAt}}
	sold.Items, sold.Amount = l.Write.Items, wire.Some(l.Write.Amount)

	if len(l.Requests) == 0 { // the write's discount includes its over-limit amounts
		sold.discount = max(l.Write.Discount-l.Write.OverLimit.Total(), 0)
	}

	return sold
}

// soldAsRedeemed returns the order of the request that the customer has paid for, or nil if no record reports
// a payment. last is the request that ended last.
func (svc *Service) soldAsRedeemed(c *core.Call, p *catalog.Project, o *ShopOrder, l *ledger.Ledger, last int) (*soldOrder, error) {
	sold := &soldOrder{source: o.Stored(last).Parent}
	sold.origin = journal.SaleOrigin{SoldAt: soldAt(&o.Redemptions[l.PlacedBy()].Rec), Continues: sold.source.ID}

	// A payment applies only while the sale continues. A selection without goods adds nothing to it.
	continued, err := svc.newPendingSale(c, p, o, sold)
	if err != nil {
		return nil, err
	}

	requests, err := continued.Order.ReadRequests()
	if err != nil {
		return nil, err
	}

	payment, err := svc.PaymentOf(p.Ordinal, o.Name, requests, nil)
	if err != nil || !payment.Settled {
		return nil, err
	}

	paid := slices.Index(requests[:len(l.Requests)], cmp.Or(payment.Returned, payment.LargestSale(requests)))
	if paid < 0 {
		paid = last
	}

	sold.Items, sold.Amount = l.Requests[paid].Items, wire.Some(l.Requests[paid].Amount())

	return sold, nil
}

func (svc *Service) newPendingSale(c *core.Call, p *catalog.Project, o *ShopOrder, sold *soldOrder) (*PendingSale, error) {
	head, _ := render.OrderHead(nil, cmp.Or(o.Sale, sold.source))
	sold.SourceID, sold.Status, sold.Metadata = head.SourceID, head.Status, head.Metadata

	currency, err := money.ParseCurrency(cmp.Or(head.Currency, p.Currency))
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	details, err := svc.detailsOfPendingSale(c, p, o, sold)
	if err != nil {
		return nil, err
	}

	pending := &PendingSale{origin: sold.origin, slot: sold.source.ID.Slot, group: svc.core.ShardOf(sold.source.ID.Slot), lines: sold.Items}
	pending.body = shard.Order{
		Project: p.Ordinal, Customer: svc.ExistingCustomer(o.Customer()), Currency: currency.Numeric(), Amount: sold.Amount.Value, Details: details,
		Anchor: journal.NoCode, Name: shard.NameOf(svc.core.Secret.Hash(p.ID, coupon.DomainOrder, o.Name)),
	}

	state := pending.group.State
	parent, _ := pending.body.Preview(state.LastSeq(), max(svc.core.Clock.UnixMilli(), state.Now()), nil)
	parent.ID.Slot = pending.slot

	after := *o
	after.Redemptions = append(slices.Clip(o.Redemptions), PendingRequest(pending.group, &parent, nil, nil, nil, nil))
	pending.Order = &after

	return pending, nil
}

func (svc *Service) detailsOfPendingSale(c *core.Call, p *catalog.Project, o *ShopOrder, sold *soldOrder) ([]byte, error) {
	details, err := svc.encodeOrder(c, &sold.Order)
	if err != nil {
		return nil, err
	}

	details = journal.AppendDetail(details, journal.TagOrderID, []byte(svc.core.Secret.FormatID(coupon.PrefixOrder, o.ID)))
	if !o.HasSourceID() {
		details = journal.AppendDetail(details, journal.TagOrderName, o.Name)
	}

	// Like an over-limit amount, the shop's own discount was never paid and has no redemption.
	if sold.discount > 0 {
		shares := owed.Divide(sold.discount, ledger.Costs(sold.Items, sold.Amount.Value), 1)
		details = AppendOverLimit(details, ledger.OverLimits{{Shares: shares}})
	}

	terms := saleterms.Record{At: sold.origin.SoldAt, Settings: svc.core.Catalog.View().Index()}
	details = journal.AppendLong(details, journal.TagTerms, terms.Append(nil, sold.Items))

	return journal.AppendOpened(details, sold.origin), nil
}

// ExistingCustomer returns a customer's current ID, or zero if they were erased.
func (svc *Service) ExistingCustomer(customer coupon.ID) coupon.ID {
	if customer == (coupon.ID{}) {
		return customer
	}

	customer = svc.domain.CanonicalCustomerID(customer)
	if _, exists := svc.core.ShardOf(customer.Slot).State.CustomerProject(customer); !exists {
		return coupon.ID{}
	}

	return customer
}
