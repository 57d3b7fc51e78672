package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
)

// FindMessage reads the record of a processed queue message of any age, from memory or else the
// history.
func (svc *Service) FindMessage(c *core.Call, m *core.Message, rec *shard.Record) (bool, error) {
	for _, slot := range svc.slotsOf(m) {
		g := svc.core.ShardOf(slot)
		if g.State.Message(slot, m.Key, rec) {
			return true, nil
		}
		if g.Evicted() == 0 {
			continue
		}
		past, err := node.CaughtUpHistory(g)
		if err != nil {
			return false, domain.HistoryError(c, err)
		}
		b, err := past.Newest(nil, shard.MessageTrace(slot, m.Key), 0, func(b []byte) bool {
			var record shard.Record
			return shard.DecodeRecord(b, &record) == nil && record.Kind == shard.KindMessage && record.Key == m.Key
		})
		if found, err := domain.DecodeArchived(b, err, rec); found || err != nil {
			return found, domain.WireError(c, err)
		}
	}
	return false, nil
}

// slotsOf returns the slots that may hold a message's record.
func (svc *Service) slotsOf(m *core.Message) []uint16 {
	slots := svc.core.FormerSlots(m.Key.Hi)
	for _, g := range svc.core.Shards {
		slots = append(slots, svc.core.SlotIn(g, m.Key.Hi))
	}
	return slots
}

// RecordMessage stores a message's result, unless the change that it caused already did.
func (svc *Service) RecordMessage(ctx context.Context, c *core.Call, m *core.Message, response []byte) error {
	var rec shard.Record
	for _, slot := range svc.slotsOf(m) {
		if svc.core.ShardOf(slot).State.Message(slot, m.Key, &rec) {
			return nil
		}
	}
	g := svc.core.Shards[0]
	requested := m.For(svc.core, g, c.Caller.Project)
	requested.Answer = response
	if err := svc.core.CheckWritable(c); err != nil {
		return err
	}
	h := svc.core.Header(core.WithoutMessage(c), shard.KindMessage, requested.Slot, core.Identity{}, svc.core.Catalog.View().Index())
	reply, err := svc.core.Propose(ctx, g, shard.AppendAnswered(nil, &h, requested))
	switch {
	case err != nil:
		return core.Replication(c, err)
	case reply.Outcome != coupon.OK:
		return core.Declined(c, reply.Outcome, "")
	}
	return nil
}

// NameOfCode returns the canonical name of a code: its ID, if it exists.
func (svc *Service) NameOfCode(c *core.Call, ref string) string {
	var l shard.Look
	if r := svc.domain.ResolveText(domain.ProjectOf(c, svc.core.Catalog.View()), ref, nil); r.Known {
		r.Lookup(&l)
	}
	if l.View.Found {
		return svc.domain.VoucherID(l.View.Slot, l.View.Ordinal)
	}
	return ref
}

// OrderAndCodes returns an order's name and its codes' IDs. ref is its ID, source ID or a redemption ID.
func (svc *Service) OrderAndCodes(ctx context.Context, c *core.Call, ref string) (order string, codes []string, err error) {
	o := new(orderstate.ShopOrder)
	if id, ok := svc.core.Secret.ParseID(coupon.PrefixRedemption, ref); ok {
		if id, err = svc.CurrentID(ctx, c, id); err != nil {
			return "", nil, err
		}
		g := svc.core.ShardOf(id.Slot)
		s, err := orderstate.SaleOf(g, id, c.Caller.Project)
		if s == nil || err != nil {
			return "", nil, domain.WireError(c, err)
		}
		o.Name, o.Redemptions = s.Parent.OrderName(), []orderstate.RedeemedOn{{Group: g, Rec: *s.Parent}}
		if ref = ""; s.HasOrder {
			ref = svc.core.Secret.FormatID(coupon.PrefixOrder, s.Parent.OrderID())
		}
	}
	if ref != "" {
		if o, err = svc.orderState.FindOrder(ctx, c, domain.ProjectOf(c, svc.core.Catalog.View()), ref); err != nil {
			return "", nil, err
		}
	}
	err = o.EachCode(func(red *shard.Record, _ int64, _ bool) error {
		codes = append(codes, svc.domain.VoucherID(red.ID.Slot, red.Ordinal))
		return nil
	})
	return string(o.Name), codes, domain.WireError(c, err)
}
