package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
)

// SyncMessages makes a subsequent FindMessage linearizable.
func (svc *Offers) SyncMessages(ctx context.Context, c *core.Call) error {
	for _, g := range svc.core.Shards {
		if _, err := g.Log.ReadIndex(ctx); err != nil {
			return core.Replication(c, err)
		}
	}
	return nil
}

// FindMessage reads the record of a processed queue message of any age, from memory or else the
// history.
func (svc *Offers) FindMessage(c *core.Call, m *core.Message, rec *shard.Record) (bool, error) {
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
			return false, HistoryError(c, err)
		}
		b, err := past.Newest(nil, shard.MessageTrace(slot, m.Key), 0, func(b []byte) bool {
			var one shard.Record
			return shard.DecodeRecord(b, &one) == nil && one.Kind == shard.KindMessage && one.Key == m.Key
		})
		if found, err := decodeArchived(b, err, rec); found || err != nil {
			return found, WireError(c, err)
		}
	}
	return false, nil
}

// slotsOf returns the slots that may hold a message's record.
func (svc *Offers) slotsOf(m *core.Message) []uint16 {
	slots := svc.core.FormerSlots(m.Key.Hi)
	for _, g := range svc.core.Shards {
		slots = append(slots, svc.core.SlotIn(g, m.Key.Hi))
	}
	return slots
}

// RecordMessage stores a message's result, unless the change that it caused already did.
func (svc *Offers) RecordMessage(ctx context.Context, c *core.Call, m *core.Message, answer []byte) error {
	var rec shard.Record
	for _, slot := range svc.slotsOf(m) {
		if svc.core.ShardOf(slot).State.Message(slot, m.Key, &rec) {
			return nil
		}
	}
	g := svc.core.Shards[0]
	requested := m.For(svc.core, g, c.Caller.Project)
	requested.Answer = answer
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
func (svc *Offers) NameOfCode(c *core.Call, ref string) string {
	var l shard.Look
	if r := svc.ResolveText(ProjectOf(c, svc.core.Catalog.View()), ref, nil); r.Known {
		r.Lookup(&l)
	}
	if l.View.Found {
		return svc.VoucherID(l.View.Slot, l.View.Ordinal)
	}
	return ref
}

// OrderAndCodes returns an order's name and its codes' IDs. ref is its ID, source ID or a redemption ID.
func (svc *Offers) OrderAndCodes(ctx context.Context, c *core.Call, ref string) (order string, codes []string, err error) {
	o := new(ShopOrder)
	if id, ok := svc.core.Secret.ParseID(coupon.PrefixRedemption, ref); ok {
		if id, err = svc.currentID(ctx, c, id); err != nil {
			return "", nil, err
		}
		g := svc.core.ShardOf(id.Slot)
		s, err := SaleOf(g, id, c.Caller.Project)
		if s == nil || err != nil {
			return "", nil, WireError(c, err)
		}
		o.Name, o.Redemptions = s.parent.OrderName(), []RedeemedOn{{Group: g, Rec: *s.parent}}
		if ref = ""; s.hasOrder {
			ref = svc.core.Secret.FormatID(coupon.PrefixOrder, s.parent.OrderID())
		}
	}
	if ref != "" {
		if o, err = svc.FindOrder(ctx, c, ProjectOf(c, svc.core.Catalog.View()), ref); err != nil {
			return "", nil, err
		}
	}
	err = o.EachCode(func(red *shard.Record, _ int64, _ bool) error {
		codes = append(codes, svc.VoucherID(red.ID.Slot, red.Ordinal))
		return nil
	})
	return string(o.Name), codes, WireError(c, err)
}
