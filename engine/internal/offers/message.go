package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
)

// KnowsMessages makes a subsequent FindMessage linearizable.
func (e *Offers) KnowsMessages(ctx context.Context, c *core.Call) error {
	for _, g := range e.core.Shards {
		if _, err := g.Log.ReadIndex(ctx); err != nil {
			return core.Replication(c, err)
		}
	}
	return nil
}

// FindMessage reads the record of a processed queue message of any age, from memory or else the
// history.
func (e *Offers) FindMessage(c *core.Call, m *core.Message, rec *shard.Record) (bool, error) {
	for _, slot := range e.slotsOf(m) {
		g := e.core.ShardOf(slot)
		if g.State.Message(slot, m.Key, rec) {
			return true, nil
		}
		if g.Evicted() == 0 {
			continue
		}
		past, err := node.Past(g)
		if err != nil {
			return false, HistoryError(c, err)
		}
		b, err := past.Newest(nil, shard.MessageTrace(slot, m.Key), 0, func(b []byte) bool {
			var one shard.Record
			return shard.DecodeRecord(b, &one) == nil && one.Kind == shard.KindMessage && one.Key == m.Key
		})
		if found, err := old(b, err, rec); found || err != nil {
			return found, OrNil(c, err)
		}
	}
	return false, nil
}

// slotsOf returns the slots that may hold a message's record.
func (e *Offers) slotsOf(m *core.Message) []uint16 {
	slots := e.core.FormerSlots(m.Key.Hi)
	for _, g := range e.core.Shards {
		slots = append(slots, e.core.SlotIn(g, m.Key.Hi))
	}
	return slots
}

// RememberMessage stores a message's result, unless the change that it caused already did.
func (e *Offers) RememberMessage(ctx context.Context, c *core.Call, m *core.Message, answer []byte) error {
	var rec shard.Record
	for _, slot := range e.slotsOf(m) {
		if e.core.ShardOf(slot).State.Message(slot, m.Key, &rec) {
			return nil
		}
	}
	g := e.core.Shards[0]
	said := m.For(e.core, g, c.Caller.Project)
	said.Answer = answer
	if err := e.core.MayChange(c); err != nil {
		return err
	}
	h := e.core.Header(core.WithoutMessage(c), shard.KindMessage, said.Slot, core.Identity{}, e.core.Catalog.View().Index())
	reply, err := e.core.Propose(ctx, g, shard.AppendAnswered(nil, &h, said))
	switch {
	case err != nil:
		return core.Replication(c, err)
	case reply.Outcome != coupon.OK:
		return core.Refused(c, reply.Outcome, "")
	}
	return nil
}

// NameOfCode returns the canonical name of a code: its ID, if it exists.
func (e *Offers) NameOfCode(c *core.Call, ref string) string {
	var l shard.Look
	if r := e.ResolveText(ProjectOf(c, e.core.Catalog.View()), ref, nil); r.Known {
		r.Look(&l)
	}
	if l.View.Found {
		return e.VoucherID(l.View.Slot, l.View.Ordinal)
	}
	return ref
}

// Concerns returns an order's name and its codes' IDs. ref is its ID, source ID or a redemption ID.
func (e *Offers) Concerns(ctx context.Context, c *core.Call, ref string) (order string, codes []string, err error) {
	o := new(ShopOrder)
	if id, ok := e.core.Secret.ParseID(coupon.PrefixRedemption, ref); ok {
		if id, err = e.nowKnownAs(ctx, c, id); err != nil {
			return "", nil, err
		}
		g := e.core.ShardOf(id.Slot)
		s, err := SaleOf(g, id, c.Caller.Project)
		if s == nil || err != nil {
			return "", nil, OrNil(c, err)
		}
		o.Name, o.Redemptions = s.parent.OrderName(), []RedeemedOn{{G: g, Rec: *s.parent}}
		if ref = ""; s.has {
			ref = e.core.Secret.FormatID(coupon.PrefixOrder, s.parent.OrderID())
		}
	}
	if ref != "" {
		if o, err = e.FindOrder(ctx, c, ProjectOf(c, e.core.Catalog.View()), ref); err != nil {
			return "", nil, err
		}
	}
	err = o.EachCode(func(red *shard.Record, _ int64, _ bool) error {
		codes = append(codes, e.VoucherID(red.ID.Slot, red.Ordinal))
		return nil
	})
	return string(o.Name), codes, OrNil(c, err)
}
