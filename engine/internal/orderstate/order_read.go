package orderstate

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// An order consists of the shop's latest write (shard.KindSale) and its redemptions; either may be
// missing. The views index them by the order's name, which is its source ID if it has one.

// ShopOrder holds an order's journal records.
type ShopOrder struct {
	Name        []byte
	ID          coupon.ID     // of its first record
	Sale        *shard.Record // the latest write, or nil
	Redemptions []RedeemedOn
	Sales       []*shard.Record // cached by salesOf

	saleLines *render.Lines // see linesOfSale
	draft     *shard.Record // see markDraft
	until     cutoff
}

// RedeemedOn is a single or stacked redemption on an order. RedeemedOnOrder fills in its status.
type RedeemedOn struct {
	Group *core.ShardGroup
	Rec   shard.Record
	// EndedAt is when it was fully rolled back or replaced; zero while active.
	EndedAt domain.Moment
	// Reversed is set if any part was rolled back.
	Reversed bool
	// Replaced is set if an order change superseded it.
	Replaced bool
	read     bool          // the status is filled in
	Until    domain.Moment // time of the status; zero for the present
	paid     int64         // by gift cards and points, net of rollbacks

	request *requestRecords // nil until loaded
}

// HasOrder reports to team members whether a source ID has an order. It only logs errors, because
// its callers work without the views.
func (svc *Service) HasOrder(c *core.Call, number string) bool {
	if c.Caller.Staff == 0 || number == "" {
		return false
	}
	found, err := svc.domain.Views.Order(c.Caller.Project, []byte(number))
	if err != nil {
		svc.core.WarnThrottled("has_order", "failed to read orders; omitting them from a list", "error", err)
		return false
	}
	return found.Sale != (views.Ref{}) || len(found.Redemptions) > 0
}

// FindOrder reads an order by ID or source ID, including all writes that this node has applied. A
// missing order has a zero ID.
func (svc *Service) FindOrder(ctx context.Context, c *core.Call, p *catalog.Project, ref string) (*ShopOrder, error) {
	o, first, err := svc.resolveOrder(c, p, ref)
	if first == nil {
		return o, err
	}

	if err := svc.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(c, err)
	}

	return o, svc.ReadRecords(c, p, o, first)
}

// resolveOrder returns an order that has only its name. first is the record that ref identifies: empty
// for a source ID, and nil for an unknown ID or after an error.
func (svc *Service) resolveOrder(c *core.Call, p *catalog.Project, ref string) (o *ShopOrder, first *RedeemedOn, err error) {
	id, isID := svc.core.Secret.ParseID(coupon.PrefixOrder, ref)
	if !isID {
		return &ShopOrder{Name: []byte(ref)}, new(RedeemedOn), nil
	}

	first = &RedeemedOn{Group: svc.core.ShardOf(id.Slot)}

	found, err := domain.Event(first.Group, id, &first.Rec)
	if err != nil {
		return nil, nil, domain.HistoryError(c, err)
	}

	if !found || first.Rec.Project != p.Ordinal || first.Rec.OrderID() != id {
		return &ShopOrder{}, nil, nil
	}

	return &ShopOrder{Name: first.Rec.OrderName()}, first, nil
}

// ReadRecords loads an order's records, redemptions oldest first. known is a record that is already
// known.
func (svc *Service) ReadRecords(c *core.Call, p *catalog.Project, o *ShopOrder, known *RedeemedOn) error {
	found, err := svc.domain.Views.Order(p.Ordinal, o.Name)
	if err != nil {
		return domain.ViewError(c, err)
	}

	return svc.loadRecords(c, p, o, known, found)
}

func (svc *Service) loadRecords(c *core.Call, p *catalog.Project, o *ShopOrder, known *RedeemedOn, found views.OrderRecords) error {
	if found.Sale != (views.Ref{}) {
		o.Sale = new(shard.Record)
		if ok, err := domain.Record(svc.core.Shards[found.Sale.Shard], found.Sale.Seq, o.Sale); !ok {
			return domain.HistoryError(c, err)
		}
		o.ID = o.Sale.OrderID()
	}
	seen := map[coupon.ID]bool{}
	if k := known.Rec.Kind; k == shard.KindRedeem || k == shard.KindOrder {
		o.Redemptions, seen[known.Rec.ID] = append(o.Redemptions, *known), true
	} else if o.Sale != nil && !o.saleHasSourceID() {
		if err := svc.addFirstRedemption(o, seen); err != nil {
			return core.AsWire(c, err)
		}
	}
	for _, ref := range found.Redemptions {
		if err := svc.addRedeemed(o, ref, seen); err != nil {
			return core.AsWire(c, err)
		}
	}
	slices.SortStableFunc(o.Redemptions, func(a, b RedeemedOn) int { return domain.MomentOf(&a.Rec).Compare(domain.MomentOf(&b.Rec)) })
	if o.ID == (coupon.ID{}) && len(o.Redemptions) > 0 {
		o.ID = o.Redemptions[0].Rec.ID
	}
	return domain.WireError(c, errors.Join(o.SettleCurrency(p), svc.markDraft(p, o)))
}

// nameIfWritten returns the order's name, or nil if there are no writes to look up under it.
func (o *ShopOrder) nameIfWritten() []byte {
	if o.Sale == nil {
		return nil
	}

	return o.Name
}

func (o *ShopOrder) saleHasSourceID() bool {
	return shard.HasField(o.Sale.Details, shard.TagOrderSource)
}

// addFirstRedemption adds the redemption, if any, that created an order without a source ID.
func (svc *Service) addFirstRedemption(o *ShopOrder, seen map[coupon.ID]bool) error {
	r := RedeemedOn{Group: svc.core.ShardOf(o.ID.Slot)}
	ok, err := domain.Event(r.Group, o.ID, &r.Rec)
	if !ok {
		return errors.Join(node.ErrHistory, err)
	}
	if r.Rec.Kind != shard.KindSale {
		o.Redemptions, seen[r.Rec.ID] = append(o.Redemptions, r), true
	}
	return nil
}

// addRedeemed adds a redemption, or its parent, once.
func (svc *Service) addRedeemed(o *ShopOrder, ref views.Ref, seen map[coupon.ID]bool) error {
	g := svc.core.Shards[ref.Shard]

	if n := len(o.Redemptions); n > 0 {
		last := &o.Redemptions[n-1]
		if last.Group == g && last.request != nil && last.request.has(ref.Seq) {
			return nil
		}
	}

	var rec shard.Record
	if ok, err := domain.Record(g, ref.Seq, &rec); !ok {
		return errors.Join(node.ErrHistory, err)
	}

	if seen[rec.OrderID()] {
		return nil
	}
	seen[rec.OrderID()] = true

	request, err := readRequest(g, &rec)
	if err != nil {
		return err
	}
	o.Redemptions = append(o.Redemptions, RedeemedOn{Group: g, Rec: request.parent, request: request})

	return nil
}

// RenderOrder renders an order with its deductions, net of rollbacks.
func (svc *Service) RenderOrder(o *ShopOrder) (*wire.OrderCalculated, error) {
	out := &wire.OrderCalculated{Metadata: domain.MetadataOr(nil), Object: "order"}
	var off int64
	active := false
	for i := range o.Redemptions {
		r := &o.Redemptions[i]
		listed, left, err := svc.RedeemedOnOrder(r)
		if err != nil {
			return nil, err
		}
		off += left
		active = active || r.EndedAt == domain.Moment{}
		if r.Replaced {
			continue // its replacement is listed
		}
		if out.Redemptions == nil {
			out.Redemptions = map[string]wire.OrderRedemption{}
		}
		out.Redemptions[listed.RelatedObjectID] = listed
	}
	if err := svc.renderAmounts(o, out, off, active); err != nil {
		return nil, err
	}
	returned, err := ReturnedCost(o)
	if err != nil {
		return nil, err
	}
	if returned > 0 {
		beside, charged, err := o.UnlistedReturns(out.Items)
		if err != nil {
			return nil, err
		}
		out.ReturnedAmount = wire.Some(returned - beside - OrderAmount(&wire.Order{Items: charged}))
		if err := renderReturnedUnits(o, out.Items); err != nil {
			return nil, err
		}
	}
	return out, svc.renderOrderIdentity(o, out)
}

// renderAsRedeemed replaces out with the order of its redemptions.
func (o *ShopOrder) renderAsRedeemed(out *wire.OrderCalculated) error {
	b, err := o.sharedPurchase()
	if err != nil {
		return err
	}

	order, err := b.on.renderOrder(nil)
	if err != nil {
		return err
	}
	if order == nil {
		return fmt.Errorf("a redemption without an order: %w", node.ErrHistory)
	}
	*out = *order

	if b.IsFromRolledBack() {
		undiscount(out, true) // its free items left the order with its rollback
	}

	return o.renderAddedUnits(out, b.on)
}

// renderAsWritten replaces out with the order of its latest write, without discounts.
func (o *ShopOrder) renderAsWritten(out *wire.OrderCalculated) error {
	items, amount, err := o.sharedLines()
	if err != nil {
		return err
	}

	*out, _ = render.OrderHead(nil, o.Sale)
	out.Amount, out.InitialAmount = amount, wire.Some(amount)

	out.Items = slices.Grow(out.Items, len(items))[:len(items)]
	for i := range items {
		line := render.LineOf(&items[i])
		render.FillItem(&out.Items[i], &items[i], &line)
	}

	return nil
}

// renderAmounts fills in lines and amounts. off is the net deduction of all discounts and cards.
func (svc *Service) renderAmounts(o *ShopOrder, out *wire.OrderCalculated, off int64, active bool) (err error) {
	redemptions := out.Redemptions
	if o.Sale == nil {
		err = o.renderAsRedeemed(out)
	} else {
		err = o.renderAsWritten(out)
	}
	if err != nil {
		return err
	}

	if len(o.Redemptions) == 0 {
		off = o.Sale.Discount
	}
	out.Redemptions = redemptions
	if o.Sale == nil && len(o.Redemptions) == 1 && off == out.TotalDiscountAmount {
		return nil // unchanged since its only redemption
	}
	if o.Sale == nil {
		undiscount(out, !active)
	}

	scratch, ok := svc.render.Buffers.Get().(*render.Buffer)
	if !ok {
		scratch = new(render.Buffer)
	}
	defer svc.render.Recycle(scratch)

	if as, err := o.renderLineShares(scratch, out, off); as || err != nil {
		return err
	}
	beside, err := svc.unlistedDiscount(o, out.Items)
	if err != nil {
		return err
	}
	beyond := max(off-beside-out.Amount, 0) // cards pay last and absorb the excess
	off = min(off-beside, out.Amount)
	out.DiscountAmount, out.AppliedDiscountAmount = wire.Some(off), wire.Some(off)
	out.ItemsDiscountAmount, out.ItemsAppliedDiscountAmount = wire.Opt[int64]{}, wire.Opt[int64]{}
	out.TotalDiscountAmount, out.TotalAppliedDiscountAmount, out.TotalAmount = off, off, out.Amount-off
	paid := int64(0)
	for i := range o.Redemptions {
		paid += o.Redemptions[i].paid
	}
	out.AppliedPaymentAmount = render.OptionalPayment(min(max(paid-beyond, 0), off))
	return nil
}

// undiscount clears per-line discounts, so that they can be shown as an order total. If no
// redemption is active, it removes free units too.
func undiscount(out *wire.OrderCalculated, noneActive bool) {
	absent, lines := wire.Opt[int64]{}, out.Items[:0]
	for _, l := range out.Items {
		if noneActive && l.InitialQuantity.Set {
			l.Quantity, l.Amount = l.InitialQuantity, l.InitialAmount
		}
		l.DiscountQuantity, l.DiscountAmount, l.AppliedPaymentAmount = absent, absent, absent
		// otherwise they identify added units in a copy
		if l.InitialQuantity.Or(l.Quantity.Value) >= l.Quantity.Value {
			l.InitialQuantity, l.InitialAmount = absent, absent
		}
		l.AppliedDiscountAmount, l.TotalAppliedDiscountAmount, l.SubtotalAmount = wire.Some[int64](0), wire.Some[int64](0), l.Amount
		if !noneActive || l.Quantity.Value != 0 {
			lines = append(lines, l)
		}
	}
	if out.Items = lines; noneActive {
		out.Amount = out.InitialAmount.Or(out.Amount)
	}
}

// firstRecord returns the record with the order's ID.
func (svc *Service) firstRecord(o *ShopOrder) (*shard.Record, error) {
	if len(o.Redemptions) > 0 && o.Redemptions[0].Rec.ID == o.ID {
		return &o.Redemptions[0].Rec, nil
	}

	first := new(shard.Record)
	if ok, err := domain.Event(svc.core.ShardOf(o.ID.Slot), o.ID, first); !ok {
		return nil, errors.Join(node.ErrHistory, err)
	}

	return first, nil
}

func (svc *Service) renderOrderIdentity(o *ShopOrder, out *wire.OrderCalculated) error {
	out.ID = svc.core.Secret.FormatID(coupon.PrefixOrder, o.ID)
	first, err := svc.firstRecord(o)
	if err != nil {
		return err
	}
	// a change's record does not carry the import mark
	out.CreatedAt, out.Past = wire.Time(domain.HappenedAt(first)), o.IsPast()
	customer := coupon.ID{}
	for i := range o.Redemptions {
		if customer == (coupon.ID{}) {
			customer = o.Redemptions[i].Rec.Customer
		}
	}
	if o.Sale != nil {
		if o.Sale.Customer != (coupon.ID{}) {
			customer = o.Sale.Customer
		}
		if o.Sale.ID != first.ID {
			out.UpdatedAt = wire.Time(o.Sale.Stamp)
		}
	}
	if customer != (coupon.ID{}) {
		svc.render.SetOrderCustomer(out, svc.core.ShardOf(customer.Slot).State.Lead(customer))
	}
	return nil
}

// RedeemedOnOrder updates r's status and returns its list entry and net deduction.
func (svc *Service) RedeemedOnOrder(r *RedeemedOn) (out wire.OrderRedemption, left int64, err error) {
	out = wire.OrderRedemption{Date: wire.Time(domain.HappenedAt(&r.Rec)), RelatedObjectType: "redemption", RelatedObjectID: svc.domain.PublicID(&r.Rec)}
	codes, err := r.members()
	if err != nil {
		return out, 0, err
	}
	r.read, r.paid = true, 0
	back, ended, endedAt := shard.Record{}, 0, domain.Moment{}
	for i := range codes {
		record, id := &codes[i], codes[i].ID
		took := record.Applied + record.Money()
		returned, err := svc.lastRollback(r, record, &back)
		if err != nil {
			return out, 0, err
		}
		r.Reversed = r.Reversed || returned
		if returned {
			took -= min(took, back.Applied)
			if back.Flags&shard.RecordEnd != 0 {
				_, replaced := back.Replaced()
				r.Replaced = r.Replaced || replaced
				took = 0
				out.RollbackDate = wire.Time(back.Stamp)
				ended, endedAt = ended+1, domain.Latest(endedAt, domain.MomentOf(&back))
			}
		}
		if left += took; record.Flags&shard.RecordIsGift != 0 {
			r.paid += took
		}
		if id == r.Rec.ID {
			if out.RollbackDate != 0 {
				out.RollbackID = svc.core.Secret.FormatID(coupon.PrefixRollback, back.ID)
			}
			continue
		}
		out.Stacked = append(out.Stacked, svc.domain.RedemptionID(id))
		if returned && back.Flags&shard.RecordEnd != 0 {
			out.RollbackStacked = append(out.RollbackStacked, svc.core.Secret.FormatID(coupon.PrefixRollback, back.ID))
		}
	}
	if ended == len(codes) || r.Replaced {
		r.EndedAt = endedAt
	}
	return out, left, nil
}

// lastRollback reads the last rollback of one of r's members up to r.Until.
func (svc *Service) lastRollback(r *RedeemedOn, member, rollback *shard.Record) (found bool, err error) {
	found, err = domain.NewestRollback(r.Group, member, rollback)
	if !found || !r.Until.IsBefore(rollback) {
		return found, err
	}
	if member.IsEmptySelection() {
		return false, err // it has no earlier, partial rollback
	}

	return svc.domain.RollbackAsOf(member, r.Until, rollback)
}
