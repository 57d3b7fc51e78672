package domain

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// FindMessage reads the record of a processed queue message of any age, from memory or else the
// history.
func (svc *Service) FindMessage(c *core.Call, m *core.Message, rec *journal.Record) (bool, error) {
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
			var record journal.Record
			return journal.DecodeRecord(b, &record) == nil && record.Kind == journal.KindMessage && record.Key == m.Key
		})
		if found, err := decodeArchived(b, err, rec); found || err != nil {
			return found, WireError(c, err)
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
	var rec journal.Record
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
	h := svc.core.Header(core.WithoutMessage(c), journal.KindMessage, requested.Slot, core.Identity{}, svc.core.Catalog.View().Index())
	reply, err := svc.core.Propose(ctx, g, shard.AppendAnswered(nil, &h, requested))
	switch {
	case err != nil:
		return core.Replication(c, err)
	case reply.Outcome != coupon.OK:
		return core.Declined(c, reply.Outcome, "")
	}
	return nil
}
