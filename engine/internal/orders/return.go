package orders

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// recomputedBytesMax bounds the record of a RECOMPUTE return, which stores the repriced order. Later
// returns copy it, so this leaves them room within the shard's 512 KiB.
const recomputedBytesMax = 448 << 10

// Return records returned items, reports the customer's refund, and atomically credits gift cards
// and budgets. Codes stay used; use Rollback to undo the order. The two can be combined in any
// order without refunding anything twice.
//
// Amounts are computed from stored records, and the shard accepts them only if no other return has
// intervened.
func (svc *Service) Return(ctx context.Context, c core.Call, id string, req *wire.ReturnRequest) (*wire.Return, error) {
	if err := svc.core.AdmitOrderWrite(ctx, &c); err != nil {
		return nil, err
	}
	if err := core.StillAllowed(&c, svc.core.Catalog.View()); err != nil {
		return nil, err
	}
	red, ok := svc.core.Secret.ParseID(coupon.PrefixRedemption, id)
	if !ok {
		return nil, core.Missing(&c, "redemption", id)
	}
	if err := svc.checkReturn(&c, req); err != nil {
		return nil, err
	}
	named, err := svc.redemption.CurrentID(ctx, &c, red)
	if err != nil {
		return nil, err
	}

	out, err := svc.returnFrom(ctx, &c, id, named, req)
	if core.IsKey(err, wire.KeyAlreadyRolledBack) {
		out, err = svc.returnAfterRollback(ctx, &c, named, req, err)
	}

	if err != nil {
		return nil, err
	}

	return out, nil
}

// returnFrom makes a return from the sale of a redemption. id is its public form.
func (svc *Service) returnFrom(ctx context.Context, c *core.Call, id string, named coupon.ID, req *wire.ReturnRequest) (*wire.Return, error) {
	g := svc.core.ShardOf(named.Slot)
	rid := svc.core.Identify(c, core.OpReturn, svc.fingerprintOfReturn(req))
	resolve := func() (coupon.ID, error) { return orderstate.CurrentSale(g, named) }

	return onCurrentRedemption(ctx, c, g, resolve, func(current coupon.ID, seen uint64) (*wire.Return, error) {
		s, err := orderstate.SaleOf(g, current, c.Caller.Project)
		switch {
		case err != nil:
			return nil, domain.HistoryError(c, err)
		case s == nil:
			return nil, core.Missing(c, "redemption", id)
		}

		r := &ItemReturn{Service: svc, Call: c, Group: g, Sold: s, named: s, Req: req, id: rid}

		return r.attempt(ctx, id, named, seen)
	})
}

// checkReturn validates a return without its order.
func (svc *Service) checkReturn(c *core.Call, req *wire.ReturnRequest) error {
	if review := svc.NewReview(c, req.IgnoredLimit); review.Err != nil {
		return review.Err
	}

	if err := mayPayOut(c, req); err != nil {
		return err
	}

	if req.Amount.Set {
		return checkGoodwill(c, req)
	}

	switch {
	case len(req.Items) == 0 && !req.Rest:
		return core.Field(c, wire.KeyInvalidRollbackParams, "items", "must list the returned items. For a refund without a return, send amount instead")
	case req.Line.Set:
		return core.Field(c, wire.KeyInvalidRollbackParams, "line", "is only allowed with amount: name a returned line in items")
	}

	return nil
}

// attempt makes the return once. named is the redemption in the request, and id its public form.
func (r *ItemReturn) attempt(ctx context.Context, id string, named coupon.ID, seen uint64) (*wire.Return, error) {
	e, c, g := r.Service, r.Call, r.Group
	if r.Req.Dry {
		return r.dryRun(ctx, id, named)
	}
	reply, err := r.propose(ctx, named, seen)
	if err != nil {
		return nil, err
	}
	if reply.Outcome != coupon.OK {
		return nil, rollbackError(c, reply.Outcome, id, true)
	}
	var rec journal.Record
	if ok, err := domain.Record(g, reply.Seq, &rec); !ok {
		return nil, domain.HistoryError(c, err)
	}
	out, err := e.loadReturn(c, g, &rec)
	if err != nil {
		return nil, err
	}
	out.Replayed = reply.Replayed
	r.noteUnrefunded(out)
	out.Debts = e.domain.DebtsAfter(ctx, g, rec.Project, rec.Seq)
	e.redemption.Metrics.Returns.Inc()
	r.audit(ctx, out)
	if err := r.cancelReturnedCards(ctx, out); err != nil {
		return nil, orderstate.ErrCardsPending(c, err)
	}

	if err := r.issueStoreCredit(ctx, &rec, out); err != nil {
		return nil, err
	}
	return out, nil
}

// audit adds a team member's return to the audit log.
func (r *ItemReturn) audit(ctx context.Context, out *wire.Return) {
	if !domain.AuditsOrders(r.Call) {
		return
	}

	action := domain.OrderAction{Event: domain.AuditOrderReturned, Due: -out.RefundAmount.Or(out.Amount), Reason: r.Req.Reason}
	if r.Req.Amount.Set {
		action.Event = domain.AuditOrderRefunded
	}

	action.Order = r.Service.render.OrderOf(r.named.Parent)
	r.Service.domain.AuditOrder(ctx, r.Call, action)
}

func (svc *Service) fingerprintOfReturn(req *wire.ReturnRequest) uint64 {
	requested := []byte{byte(policyOf(req))}
	if req.Rest {
		requested = append(requested, 1)
	}
	parts := [][]byte{requested, []byte(req.Reason), req.Metadata}
	for i := range req.Items {
		it := &req.Items[i]
		n := binary.LittleEndian.AppendUint64(nil, uint64(cmp.Or(-int64(it.Measure), it.Quantity.Or(1))))
		parts = append(parts, []byte(it.SourceID), []byte(it.ProductID), []byte(it.SKUID),
			binary.LittleEndian.AppendUint64(n, uint64(it.Line.Or(-1))))
	}
	if hasPayout(req) {
		parts = append(parts, fmt.Append(nil, req.Amount.Value, req.Line.Or(-1), req.Fee, req.StoreCredit))
	}

	return svc.core.FingerprintOf(core.OpReturn, parts...)
}

func policyOf(req *wire.ReturnRequest) discount.Policy {
	if req.Policy == wire.PolicyRecompute {
		return discount.Recompute
	}
	return discount.Keep
}

// ItemReturn holds the state of one attempt at a return.
type ItemReturn struct {
	Service *Service
	Call    *core.Call
	Group   *core.ShardGroup
	Sold    *render.StoredOrder // all redemptions on the order; see loadJoinedSale
	Req     *wire.ReturnRequest
	// named is the redemption that the request names.
	named  *render.StoredOrder
	order  *orderstate.ShopOrder // nil if named suffices
	id     core.Identity
	joined []*orderstate.OrderRequest // the requests on the order, if Sold is joined

	pending *orderstate.PendingSale // set if named is not stored yet, which allows only a dry run

	payment  *orderstate.Payment // nil if the redemption has no order
	withheld orderstate.Withheld // set by Command
	payout   orderstate.Payout   // set by Command
	spent    []int64             // from the returned gift cards, by line; set by Command

	unrefunded discount.Unrefunded // set by Command
}

// propose computes the refund and proposes it, unless the idempotency key already has a result.
func (r *ItemReturn) propose(ctx context.Context, named coupon.ID, seen uint64) (shard.Reply, error) {
	switch receipt, err := r.receiptBeforeChange(ctx, named); {
	case err != nil:
		return shard.Reply{}, err
	case receipt != nil:
		return shard.Reply{Outcome: coupon.OK, Seq: receipt.Seq, Replayed: true}, domain.SameRequest(r.Call, receipt, r.id.Fingerprint)
	}
	if err := r.loadJoinedSale(ctx); err != nil {
		return shard.Reply{}, err
	}
	q, err := r.Command(ctx)
	if err != nil {
		return r.replayOr(err)
	}
	if err := r.Service.orderState.RequireSpent(ctx, r.Call, owed.Sum(r.spent)); err != nil {
		return shard.Reply{}, err
	}

	undoAllowance, err := r.preparePayout(ctx)
	if err != nil {
		return r.replayOr(err)
	}
	cmd := reversal{kind: journal.KindReturn, id: r.id, redemption: q.Parent, seen: seen, body: shard.AppendReversal(nil, q), children: q.Children}
	if r.Sold.IsJoined {
		cmd.flags = shard.FlagWhole
	}
	reply, err := r.Service.proposeReversal(ctx, r.Call, r.Group, cmd)
	if err == nil && reply.Outcome != coupon.OK || errors.Is(err, errConflict) {
		undoAllowance()
	}

	return reply, err
}

// replayOr replays the key's receipt, if any, in place of an error that the first attempt may have
// caused (P3).
func (r *ItemReturn) replayOr(rejection error) (shard.Reply, error) {
	rec, err := reversalReceipt(r.Group, journal.KindReturn, r.Sold.Parent.ID, r.id.Key)
	if err != nil {
		return shard.Reply{}, domain.HistoryError(r.Call, err)
	}
	if rec == nil {
		return shard.Reply{}, rejection
	}
	return shard.Reply{Outcome: coupon.OK, Seq: rec.Seq, Replayed: true}, domain.SameRequest(r.Call, rec, r.id.Fingerprint)
}

// coin returns the smallest refundable amount.
func (r *ItemReturn) coin() int64 {
	p := domain.ProjectOf(r.Call, r.Service.core.Catalog.View())
	currency, err := money.ParseCurrency(cmp.Or(r.Sold.Head.Currency, p.Currency))
	if err != nil {
		return 1
	}
	return currency.Coin()
}

// loadUnits returns the requested units, and reads what was spent from the gift cards among them.
func (r *ItemReturn) loadUnits(ctx context.Context, refunded *discount.Refund) ([]int64, error) {
	units, err := r.units(refunded)
	if err != nil {
		return nil, err
	}

	if err := r.checkCardsCancellable(units); err != nil {
		return nil, err
	}

	return units, r.readSpent(ctx, units, refunded)
}

// Command computes the refund, taking earlier returns into account.
func (r *ItemReturn) Command(ctx context.Context) (*shard.Reversal, error) {
	if err := cmp.Or(r.checkCaptured(), r.checkNotDissolved(), r.checkNotCancelled(ctx), r.order.CheckRevision(r.Call, r.Req.OrderVersion)); err != nil {
		return nil, err
	}
	s, c := r.Sold, r.Call
	r.withheld = orderstate.Withheld{} // of an earlier attempt
	before, sum, err := orderstate.ReturnedBefore(r.Group, s)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}
	policy := policyOf(r.Req)
	if policy == discount.Recompute && s.LacksDiscount() {
		return nil, core.Field(c, wire.KeyInvalidRollbackParams, "policy", "The discount was not stored with this redemption; use KEEP to refund the amount paid")
	}
	units, err := r.loadUnits(ctx, &sum)
	if err != nil {
		return nil, err
	}
	sale, err := r.saleToRefund(sum)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}
	back, err := r.refund(ctx, sale, units)
	if err != nil {
		return nil, err
	}
	r.unrefunded = back.Unrefunded
	moved, err := r.settle(&back, sum)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}
	spent := r.withholdSpent(&back, moved.Spent)

	cash, err := r.payOut(sale, &back)
	if err != nil {
		return nil, err
	}

	sum.Add(&back)
	q := &shard.Reversal{Parent: s.Parent.ID, Project: c.Caller.Project, Goods: true, Before: before}
	if q.Details, err = r.requestDetails(); err != nil {
		return nil, err
	}
	cards, err := r.returnedCards(units)
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}
	q.Details = journal.AppendCardsBack(s.AppendJoined((&orderstate.ReturnTotals{Policy: policy, Before: before, Sum: sum}).Append(q.Details)), cards)
	q.Details = journal.AppendSpent(q.Details, spent)
	q.Details = r.withheld.Append(r.appendPayment(q.Details, moved.Released()))
	q.Details = r.appendRefund(q.Details, cash)
	if policy == discount.Recompute && len(q.Details) > recomputedBytesMax {
		return nil, core.Field(c, wire.KeyInvalidRollbackParams, "policy", "The order has too many discounts and items to recompute; use KEEP to refund the amount paid")
	}
	if err := r.attachArchived(q, moved.Uses); err != nil {
		return nil, err
	}
	r.retainUnits(q, sale, &back)
	return q, nil
}

// requestDetails encodes the request's tracking ID, metadata and reason.
func (r *ItemReturn) requestDetails() (details []byte, err error) {
	details = journal.AppendDetail(details, journal.TagTracking, []byte(r.Req.TrackingID))
	details = journal.AppendDetail(details, journal.TagMetadata, r.Req.Metadata)
	details = journal.AppendDetail(details, journal.TagReason, []byte(r.Req.Reason))
	if len(details) > coupon.TailBytesMax {
		return nil, core.Field(r.Call, wire.KeyInvalidPayload, "metadata", "Reason, tracking ID and metadata must not exceed 8 KiB in total")
	}
	if domain.HasStrings(r.Req.Metadata) {
		details = r.Service.domain.EncryptMetadata(journal.KindReturn, r.Call.Caller.Project, r.Sold.Parent.Customer, details, coupon.TailBytesMax)
	}

	return details, nil
}

// attachArchived adds the child rollbacks, with any archived records that the shard needs.
func (r *ItemReturn) attachArchived(q *shard.Reversal, amounts []int64) error {
	if r.Sold.Parent.Kind == journal.KindOrder && r.Group.State.IsArchived(q.Parent) {
		q.Archived = journal.AppendArchived(nil, r.Sold.Parent)
	}
	for i := range r.Sold.Children {
		one := shard.Rollback{Redemption: r.Sold.Children[i].ID, Project: q.Project, Amount: amounts[i]}
		if err := orderstate.AttachArchived(r.Group, &one); err != nil {
			return domain.HistoryError(r.Call, err)
		}
		q.Children = append(q.Children, one)
	}
	for _, selection := range r.emptySelections() {
		named, err := orderstate.NameEmptySelection(r.Group, selection)
		if err != nil {
			return domain.HistoryError(r.Call, err)
		}
		q.Empty = append(q.Empty, named)
	}
	return nil
}
