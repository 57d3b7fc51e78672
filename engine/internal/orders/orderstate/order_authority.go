package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A paid order issues gift cards and earns points, and a canceled one refunds. This file decides what
// a redemption or an order change may put into an order (docs/adr/0078):
//
//   - Only a caller that may write orders decides the status. Another's may be shown, but no write
//     inherits it.
//   - A public key joins only an unpaid order of the customer that it names, and keeps its lines.
//   - The gift cards of a public key need confirmation; see card_sale_public.go.

// StatusEffect is what the order status in a caller's redemption or change does.
type StatusEffect uint8

const (
	statusIsStored  StatusEffect = iota // with the request, and the order's first write inherits it
	StatusPays                          // likewise, and a paid status in a redemption writes the order
	statusIsShown                       // with the request, and no write inherits it
	statusIsIgnored                     // the request is handled as if it had none
)

// decides reports whether the caller's status becomes the order's.
func (e StatusEffect) decides() bool { return e == statusIsStored || e == StatusPays }

// EffectOfStatus returns the effect of a caller's status. Team members never pay with a redemption: the
// point of sale undoes a sale with a rollback, which would leave its order paid.
func EffectOfStatus(c *core.Call) StatusEffect {
	isHistory := IsJobCall(c) || core.CallerState(&c.Caller).Reconciled != nil
	pays := !isHistory && c.Caller.Staff == 0

	switch mayWrite := c.Caller.MayWriteOrders(); {
	case mayWrite && pays:
		return StatusPays
	case mayWrite:
		return statusIsStored
	case pays:
		return statusIsIgnored // the caller would take a paid status in the response for a payment
	}

	return statusIsShown
}

// RequestStatus is the order status that a redemption or change records.
type RequestStatus struct {
	Shown string
	// IsProvisional prevents writes from inheriting Shown.
	IsProvisional bool
}

// Append adds the status to the details of the request's record.
func (s RequestStatus) Append(details []byte) []byte {
	details = journal.AppendDetail(details, journal.TagOrderStatus, []byte(s.Shown))
	if s.IsProvisional {
		details = journal.AppendDetail(details, journal.TagProvisional, []byte{1})
	}

	return details
}

// StatusOfRedemption returns what a redemption records for the requested status. stored may be nil.
func StatusOfRedemption(c *core.Call, requested string, stored *ShopOrder) RequestStatus {
	status := RequestStatus{Shown: OrderCreated}

	// Even the default status would replace that of an earlier request.
	followsRequest := stored != nil && stored.Sale == nil && len(stored.Redemptions) > 0
	if requested == "" && !followsRequest {
		return status
	}

	effect := EffectOfStatus(c)
	if requested != "" && effect != statusIsIgnored {
		status.Shown = requested
	}

	couldBeInherited := status.Shown != OrderCreated || followsRequest
	status.IsProvisional = couldBeInherited && !effect.decides()

	return status
}

// StatusOfChange returns what a change records for the requested status, and the status for its order
// write. shown is the status that the order shows.
func (svc *Service) StatusOfChange(c *core.Call, requested, shown string, o *ShopOrder) (recorded RequestStatus, written string, err error) {
	effect := EffectOfStatus(c)
	if requested != "" && effect.decides() {
		return RequestStatus{Shown: requested}, requested, nil
	}

	if written, err = svc.decidedStatus(o); err != nil {
		return recorded, "", err
	}

	if o.Sale != nil {
		return RequestStatus{Shown: written}, written, nil
	}

	// A canceled status would also decline the order's codes.
	if effect == statusIsShown && requested != "" && requested != wire.OrderCanceled {
		shown = requested
	}

	return RequestStatus{Shown: shown, IsProvisional: shown != written}, written, nil
}

// decidedStatus returns the status that the order's next write inherits.
func (svc *Service) decidedStatus(o *ShopOrder) (string, error) {
	if o.Sale != nil {
		return statusOf(o.Sale), nil
	}

	if len(o.Redemptions) == 0 {
		return OrderCreated, nil
	}

	basis, err := svc.basis(o)
	if err != nil {
		return "", err
	}

	if svc.decidesStatus(&basis.Rec) {
		return statusOf(&basis.Rec), nil
	}

	l, err := o.Ledger()
	if err != nil {
		return "", err
	}

	for i := range slices.Backward(o.Redemptions) {
		if rec := &o.Redemptions[i].Rec; !l.Requests[i].IsRolledBack() && svc.decidesStatus(rec) {
			return statusOf(rec), nil
		}
	}

	return OrderCreated, nil
}

func statusOf(rec *journal.Record) string {
	return string(journal.DetailOf(rec.Details, journal.TagOrderStatus))
}

// decidesStatus reports whether a write may inherit a request's status. Records before format 8 have
// no mark, but name their key, whose permissions never change.
func (svc *Service) decidesStatus(request *journal.Record) bool {
	if journal.HasField(request.Details, journal.TagProvisional) {
		return false
	}

	key := svc.keyOf(request)
	if key == nil {
		return true
	}

	caller := core.Caller{Role: key.Role, Limits: core.LimitsOf(key)}

	return caller.MayWriteOrders()
}

// keyOf returns the API key that wrote a record, or nil for any other actor.
func (svc *Service) keyOf(rec *journal.Record) *catalog.Key {
	return svc.core.Catalog.View().Key(rec.Actor)
}

func (svc *Service) isFromPublicKey(rec *journal.Record) bool {
	key := svc.keyOf(rec)

	return key != nil && key.Role == core.RoleClient
}

// basis returns the request from which an order's first write takes its lines and customer. That is the
// basis of its ledger, unless a public key sent it and the shop has redeemed another cart: a visitor can
// use an order number before the shop does.
func (svc *Service) basis(o *ShopOrder) (*RedeemedOn, error) {
	if len(o.Redemptions) == 1 {
		return &o.Redemptions[0], nil
	}

	l, err := o.Ledger()
	if err != nil {
		return nil, err
	}

	basis := &o.Redemptions[l.Basis]
	if !svc.isFromPublicKey(&basis.Rec) {
		return basis, nil
	}

	var largest *ledger.Request

	for i := range l.Requests {
		request := &l.Requests[i]

		statesCart := len(request.Items) > 0 || request.Amount() > 0 && request.Amount() < l.Amount
		if !request.PricesOrder() || !statesCart || svc.isFromPublicKey(&o.Redemptions[i].Rec) {
			continue
		}

		if largest == nil || ledger.CompareOrders(request.Order, largest.Order) >= 0 {
			largest, basis = request, &o.Redemptions[i]
		}
	}

	return basis, nil
}

// HasPublicLines reports whether the order's next write would inherit its lines from a public key.
func (svc *Service) HasPublicLines(p *catalog.Project, o *ShopOrder) (bool, error) {
	if isWithheld, err := svc.hasWithheldCards(p, o); isWithheld || err != nil {
		return isWithheld, err
	}

	if o.Sale != nil || len(o.Redemptions) == 0 {
		return false, nil
	}

	basis, err := svc.basis(o)

	return err == nil && svc.isFromPublicKey(&basis.Rec), err
}

// mayReplaceLines reports whether a request since the order's write may have replaced its lines.
func (svc *Service) mayReplaceLines(o *ShopOrder) bool {
	written := ledger.MomentOf(o.Sale)

	for i := range o.Redemptions {
		if rec := &o.Redemptions[i].Rec; written.IsBefore(rec) && !svc.isFromPublicKey(rec) {
			return true
		}
	}

	return false
}

// PublicKeyMayJoin reports whether a public key that names a customer may redeem on a stored order.
func (svc *Service) PublicKeyMayJoin(o *ShopOrder, l *ledger.Ledger, named coupon.ID) bool {
	owner := o.Customer()
	if owner == (coupon.ID{}) || named == (coupon.ID{}) || !svc.domain.IsSameCustomer(named, owner) {
		return false
	}

	if len(l.Returns) > 0 { // a return implies payment
		return false
	}

	if o.Sale != nil && o.Sale.Counted().Settled {
		return !o.IsPaid() && !o.Sale.IsCancelled()
	}

	// A register cannot mark its order as paid, but has charged for it.
	for i := range o.Redemptions {
		if rec := &o.Redemptions[i].Rec; l.Requests[i].IsActive() && isPaid(statusOf(rec)) && !svc.isFromPublicKey(rec) {
			return false
		}
	}

	return !o.IsPaid()
}
