package render

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Responses are rendered from journal records instead of requests, so a retry returns the same
// result.

// Redemption renders the redemption of a record.
func (svc *Service) Redemption(c *core.Call, g *core.ShardGroup, rec *journal.Record) (*wire.Redemption, error) {
	out := new(wire.Redemption)
	return out, svc.RedemptionInto(out, c, g, rec, new(shard.Look))
}

// RedemptionInto renders into out. look is scratch space.
func (svc *Service) RedemptionInto(out *wire.Redemption, c *core.Call, g *core.ShardGroup, rec *journal.Record, look *shard.Look) error {
	order, details, err := svc.OrderOfEntry(g, rec)
	if err != nil {
		return core.AsWire(c, err)
	}
	return svc.Full(nil, out, c, g, rec, details, order, look)
}

// Full renders a redemption from its record, request details and order.
func (svc *Service) Full(b *Buffer, out *wire.Redemption, c *core.Call, g *core.ShardGroup, rec *journal.Record, details []byte, order *wire.OrderCalculated, look *shard.Look) error {
	v := svc.core.Catalog.View()
	*out = wire.Redemption{
		ID: svc.IDAndOrder(b, rec, order), Object: "redemption", Date: wire.Time(domain.HappenedAt(rec)), Past: rec.IsPast(),
		TrackingID: wire.Nullable(b.String(journal.DetailOf(details, journal.TagTracking))),
		Metadata:   b.metadata(journal.DetailOf(details, journal.TagMetadata)),
		Parent:     wire.Nullable(b.repeatedID(svc, roleParent, rec.Ref)),
		Result:     wire.ResultSuccess, Status: wire.StatusSucceeded,
		Channel: svc.Channel(c, v, rec.Actor),
		Order:   order,
	}
	out.BranchID, out.TillID = domain.LocationIDs(v, rec.Spot())
	FillAmount(out, rec)
	if err := svc.RollbackStatus(g, rec, out); err != nil {
		return domain.HistoryError(c, err)
	}
	if rec.Customer != (coupon.ID{}) {
		out.Customer = svc.renderCustomer(b, rec.Project, rec.Customer)
		out.CustomerID = wire.Nullable(out.Customer.ID)
		if order != nil {
			order.CustomerID = out.CustomerID
		}
	}
	if rec.Kind == journal.KindOrder {
		out.RelatedObjectType, out.RelatedObjectID = "redemption", out.ID
		return nil
	}
	if out.PromotionTier = svc.TierAsOf(b, v, g, rec); out.PromotionTier != nil {
		out.RelatedObjectType, out.RelatedObjectID = wire.ObjectPromotionTier, out.PromotionTier.ID
		return nil
	}
	out.RelatedObjectType = "voucher"
	var err error
	if out.Voucher, err = svc.VoucherAsOf(b, v, g, rec, look); err != nil {
		return core.AsWire(c, err)
	}
	if out.Voucher != nil {
		out.RelatedObjectID = out.Voucher.ID
	}
	if out.LoyaltyCard != nil && journal.HasField(rec.Details, journal.TagReward) {
		out.Reward = svc.RewardOf(v, rec)
	}
	return nil
}

// IDAndOrder returns the public ID of a redemption, and sets its order's unless the caller gave one.
func (svc *Service) IDAndOrder(b *Buffer, rec *journal.Record, order *wire.OrderCalculated) string {
	if order != nil && order.ID == "" && rec.ID.Seq != 0 {
		order.ID = b.repeatedID(svc, roleOrder, rec.OrderID())
	}
	return b.ID(svc, coupon.PrefixRedemption, domain.FormerID(rec, rec.ID))
}

// FillAmount sets the amount charged to a card. A discount has none, because it appears in the
// order and receipts would print it.
func FillAmount(out *wire.Redemption, rec *journal.Record) {
	if rec.Flags&journal.RecordIsGift != 0 {
		out.Amount = wire.Some(rec.Gift)
		out.Gift, out.LoyaltyCard = domain.Credits(rec)
	}
}

// RollbackStatus adds the effect of later rollbacks.
func (svc *Service) RollbackStatus(g *core.ShardGroup, rec *journal.Record, out *wire.Redemption) error {
	if rec.ID.Seq == 0 {
		return nil // a dry run
	}
	var back journal.Record
	if ok, err := domain.StoredReversal(g, journal.KindRollback, rec, &back); !ok {
		return err
	}
	refunded := back.Applied
	if back.Flags&journal.RecordEnd != 0 {
		out.Status = wire.StatusRolledBack
	} else if rec.IsDiscount() {
		out.ReturnedDiscount, refunded = back.Applied, rec.CreditsFor(back.Applied)
	}
	if rec.Flags&journal.RecordIsGift != 0 {
		out.RolledBackAmount = wire.Some(refunded)
	}
	if by, ok := back.Replaced(); ok { // totals should count the replacement instead
		if by.Next == (coupon.ID{}) {
			by.Next = by.By // the code has left the order
		}
		out.ReplacedBy = svc.domain.RedemptionID(by.Next)
	}
	return nil
}

// Channel identifies the API key or team member behind a redemption or rollback.
func (svc *Service) Channel(c *core.Call, v catalog.View, actor uint32) wire.Channel {
	ch := wire.Channel{ID: "embedded", Type: "API"}
	if k := v.Key(actor); k != nil {
		ch.ID = k.AppID
	} else if actor&catalog.ActorStaff != 0 && core.AsShopper(c) == nil {
		id, _ := svc.domain.LookupTeamMember(v, actor&^catalog.ActorStaff)
		ch.ID = cmp.Or(id, ch.ID)
	}
	return ch
}

// SimpleCustomer renders the summary of a customer. An erased customer has only an ID.
func (svc *Service) SimpleCustomer(project uint32, id coupon.ID) *wire.SimpleCustomer {
	return svc.renderCustomer(nil, project, id)
}

func (svc *Service) renderCustomer(b *Buffer, project uint32, id coupon.ID) *wire.SimpleCustomer {
	out, v := b.newCustomer()
	*out = wire.SimpleCustomer{ID: b.repeatedID(svc, roleCustomer, id), Object: "customer"}
	var known domain.DecryptedProfile
	if b != nil {
		known = b.Profile
	}
	if !known.Committed && !svc.core.ShardOf(id.Slot).State.Customer(project, id, v) {
		return out
	}
	if c, err := known.OrDecrypt(v); err == nil {
		out.SourceID, out.Name, out.Email, out.Metadata = c.SourceID, c.Name, c.Email, b.metadata(c.Metadata)
	}
	return out
}

// OrderOf renders a redemption's order, or nil if it has none.
func OrderOf(rec *journal.Record) (*wire.OrderCalculated, error) { return renderOrder(nil, rec) }

func renderOrder(b *Buffer, rec *journal.Record) (*wire.OrderCalculated, error) {
	items, err := b.orderLines(rec)
	if err != nil {
		return nil, err
	}

	return renderOrderWith(b, rec, items), nil
}

// renderOrderWith is renderOrder for a record whose lines are already decoded.
func renderOrderWith(b *Buffer, rec *journal.Record, items []wire.OrderItem) *wire.OrderCalculated {
	head, has := OrderHead(b, rec)
	if !has {
		return nil
	}
	out, res := b.newOrder(), b.scratchResult()
	*out = head
	if rec.IsDiscount() {
		DiscountLines(rec, items, res)
	} else {
		GiftLines(rec, items, res)
	}
	fillOrder(out, res)
	applyPriorDeduction(out, PriorDeduction(rec))
	out.Items = b.newItems(len(items))
	for i := range items {
		FillItem(&out.Items[i], &items[i], &res.Lines[i])
	}
	if rec.Flags&journal.RecordIsGift != 0 {
		out.AppliedPaymentAmount = OptionalPayment(out.TotalAppliedDiscountAmount)
		for i := range out.Items {
			out.Items[i].AppliedPaymentAmount = OptionalPayment(out.Items[i].TotalAppliedDiscountAmount.Value)
		}
	}
	return out
}

// OrderHead renders an order without amounts and lines. It returns false if rec has none.
func OrderHead(b *Buffer, rec *journal.Record) (wire.OrderCalculated, bool) {
	status := journal.DetailOf(rec.Details, journal.TagOrderStatus)
	return wire.OrderCalculated{
		ID:       b.String(journal.DetailOf(rec.Details, journal.TagOrderID)),
		SourceID: b.String(journal.DetailOf(rec.Details, journal.TagOrderSource)), Status: b.String(status),
		Currency: domain.RecordCurrency(rec),
		Metadata: b.metadata(journal.DetailOf(rec.Details, journal.TagOrderMetadata)),
		Past:     rec.IsPast(), Object: "order",
	}, status != nil
}

// OrderOf is OrderHead with the order's public ID. It returns nil if rec has no order.
func (svc *Service) OrderOf(rec *journal.Record) *wire.OrderCalculated {
	order, ok := OrderHead(nil, rec)
	if !ok {
		return nil
	}

	svc.IDAndOrder(nil, rec, &order)

	return &order
}

// GiftLines spreads a card payment proportionally over the lines, in whole coins.
func GiftLines(rec *journal.Record, items []wire.OrderItem, res *discount.Result) {
	o := discount.Order{Amount: rec.Order, HasAmount: true, Coin: money.Currency(rec.Currency).Coin()}
	o.Items = slices.Grow(o.Items, len(items))
	for i := range items {
		o.Items = append(o.Items, orderlines.ToItem(&items[i]))
	}
	discount.ApplyGift(rec.Money(), &o, res)
}

// DiscountLines restores per-line discounts from rec.
func DiscountLines(rec *journal.Record, items []wire.OrderItem, res *discount.Result) {
	*res = discount.Result{Lines: slices.Grow(res.Lines[:0], len(items)), HasOrder: true, Amount: rec.Order, InitialAmount: rec.Order,
		DiscountAmount: rec.Discount, TotalDiscountAmount: rec.Applied,
		ItemsDiscountAmount:   rec.Applied - rec.Discount,
		AppliedDiscountAmount: rec.Discount, TotalAppliedDiscountAmount: rec.Applied,
		ItemsAppliedDiscountAmount: rec.Applied - rec.Discount,
		TotalAmount:                rec.Order - rec.Applied}
	for i := range items {
		l := lineOf(&items[i])
		res.InitialAmount -= l.Amount - l.InitialAmount
		if i < len(rec.Lines) {
			l.OrderShare = rec.Lines[i]
		}
		res.Lines = append(res.Lines, l)
	}
}

// fillOrder copies evaluated amounts into a response order.
func fillOrder(out *wire.OrderCalculated, r *discount.Result) {
	out.Amount, out.InitialAmount = r.Amount, wire.Some(r.InitialAmount)
	out.TotalDiscountAmount, out.TotalAmount = r.TotalDiscountAmount, r.TotalAmount
	out.TotalAppliedDiscountAmount = r.TotalAppliedDiscountAmount
	out.DiscountAmount, out.AppliedDiscountAmount = wire.Some(r.DiscountAmount), wire.Some(r.AppliedDiscountAmount)
	if r.ItemsDiscountAmount != 0 {
		out.ItemsDiscountAmount = wire.Some(r.ItemsDiscountAmount)
		out.ItemsAppliedDiscountAmount = wire.Some(r.ItemsAppliedDiscountAmount)
	}
}

// FillItem renders a line. Its applied discount excludes its share of the order discount, which
// clients add themselves. Its total includes it.
func FillItem(out *wire.OrderItemCalculated, it *wire.OrderItem, l *discount.Line) {
	out.OrderItem = *it
	out.Adjustments = nil // out may be reused from another response
	out.Object, out.AppliedPaymentAmount = "order_item", wire.Opt[int64]{}
	named := &out.Product
	if it.RelatedObject == "sku" {
		named = &out.SKU
	}
	if it.RelatedObject != "" && named.SourceID == "" {
		named.SourceID = it.SourceID
	}
	out.Quantity, out.Amount = wire.Some(l.Quantity), wire.Some(l.Amount)
	out.AppliedDiscountAmount = wire.Some(l.DiscountAmount)
	out.TotalAppliedDiscountAmount = wire.Some(l.TotalDiscountAmount())
	out.SubtotalAmount = wire.Some(l.SubtotalAmount())
}
