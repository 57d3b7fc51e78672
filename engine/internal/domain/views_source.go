package domain

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

var errScanStopped = errors.New("scan stopped")

// ScanArchive visits the archived records from seq on, until visit returns false. Together with
// the shard's AppendEncoded, it lets the views read the journal without allocating per record.
func (w *WholeJournal) ScanArchive(seq uint64, visit func(encoded []byte) bool) {
	archived, _ := w.Archived()
	err := w.Group.CompleteHistory()
	if err == nil {
		err = w.Group.History.Scan(seq-1, archived, func(encoded []byte) error {
			if !visit(encoded) {
				return errScanStopped
			}
			return nil
		})
	}
	if err != nil && !errors.Is(err, errScanStopped) {
		w.Log.Error("cannot read the archive for the views", "shard", w.Group.Index, "seq", seq, "error", err)
	}
}

// ReadEvent is Event for views that must distinguish an absent record from an unreadable one.
func (w *WholeJournal) ReadEvent(id coupon.ID, rec *journal.Record) (bool, error) {
	return storedEvent(w.Group, id, rec)
}

// SeqOf lets the views locate a record that may be remote. The record must exist.
func (w *WholeJournal) SeqOf(id coupon.ID) (seq uint64, ok bool) {
	var rec journal.Record
	if w.Shard.Event(id, &rec) {
		return rec.Seq, true
	}

	past, err := node.CaughtUpHistory(w.Group)
	if err == nil {
		seq, err = past.SequenceOf(id.Slot, uint32(id.Seq))
	}

	return seq, w.logError(err == nil, err)
}

// RemoteReads lets the views flush what they could not project again during an outage.
func (w *WholeJournal) RemoteReads() uint64 { return w.Group.History.RemoteReads() }

// Untracked returns the record from which stalled views can serve checkouts.
func (w *WholeJournal) Untracked() uint64 { return w.Group.Untracked }

var OriginNames = [...]string{journal.OriginSold: wire.OriginSold, journal.OriginGiven: wire.OriginGiven,
	journal.OriginGoodwill: wire.OriginGoodwill, journal.OriginBrought: wire.OriginBrought}

// AwaitViewsUntil waits until the reports have a shard's records up to until or, if that is 0 or in the
// future, all acknowledged ones. It returns the time before which they are complete and final.
func (svc *Service) AwaitViewsUntil(ctx context.Context, c *core.Call, g *core.ShardGroup, until int64) (complete int64, err error) {
	past := until != 0 && until <= svc.core.Clock.UnixMilli()
	seq, stamp := svc.Views.Watermark(g.Index)
	if complete = stamp; !past || stamp < until {
		// A tick advances replicated time and doubles as a read index. A node that cannot write
		// uses a real read index.
		if (!past || g.State.Now() < until) && svc.Tick(ctx, c, g) != nil {
			if _, err := g.Log.ReadIndex(ctx); err != nil {
				return 0, core.Replication(c, err)
			}
		}
		complete = g.State.Now()
		seq = g.State.LastSeq()
	}
	if err := svc.Views.WaitForReports(ctx, g.Index, seq); err != nil {
		return 0, ViewError(c, err)
	}
	return complete, nil
}

// Tick advances a shard's replicated time to the clock with a no-op entry.
func (svc *Service) Tick(ctx context.Context, c *core.Call, g *core.ShardGroup) error {
	if err := svc.core.CheckWritable(c); err != nil {
		return err
	}
	q := shard.Fence{Scope: shard.FenceProject, Ordinal: 1} // no-op

	own := *c // a no-op does not count as the call's command
	cmd := shard.AppendFence(svc.core.Command(&own, journal.KindFence, core.FirstSlot(g.Index, len(svc.core.Shards)), core.Identity{}, 0), &q)
	if _, err := svc.core.Propose(ctx, g, cmd); err != nil {
		return core.Replication(c, err)
	}
	return nil
}

func ViewError(c *core.Call, err error) *wire.Error {
	switch {
	case errors.Is(err, views.ErrNoRoom):
		return core.OperatorRequired(c, "The disk is almost full: lists resume when space is available")
	case errors.Is(err, views.ErrNotReady):
		return core.Fail(c, wire.KeyUnavailable, "The view is being built")
	case errors.Is(err, views.ErrClosed):
		return core.Fail(c, wire.KeyDraining, "")
	case errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded):
		return core.Replication(c, err)
	}
	return core.AsWire(c, err)
}
