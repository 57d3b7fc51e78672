package core

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

const (
	// scanStep bounds the archived records that one call of RecordsOf reads.
	scanStep = 4096
	// reindexMax is twice the number of orders that the shard's tables of recent orders hold.
	reindexMax = 1 << 19
)

// RecordsOf returns the next records of the given kinds after a sequence, and how far it has read.
// Unlike the shard's method, it does not skip archived records.
func (g *ShardGroup) RecordsOf(after uint64, kinds ...journal.Kind) (found []uint64, upTo uint64, err error) {
	found, upTo = g.State.RecordsOf(nil, after, kinds...)
	archived, _ := g.State.Archived()
	if after >= archived {
		return found, upTo, nil
	}
	found, upTo = found[:0], min(archived, after+scanStep)
	err = g.scanArchive(after, upTo, func(rec *journal.Record) {
		if slices.Contains(kinds, rec.Kind) {
			found = append(found, rec.Seq)
		}
	})
	return found, upTo, err
}

func (g *ShardGroup) scanArchive(after, upTo uint64, visit func(*journal.Record)) error {
	if err := g.CompleteHistory(); err != nil {
		return err
	}
	var rec journal.Record
	return historyError(g.History.Scan(after, upTo, func(b []byte) error {
		err := journal.DecodeRecord(b, &rec)
		if err == nil {
			visit(&rec)
		}
		return err
	}))
}

// RecentStart returns the sequence after which recovery looks for unfinished work. That covers
// memory and the last day of early-archived records, however long the server was down.
func (g *ShardGroup) RecentStart() uint64 {
	archived, _ := g.State.Archived()
	early, until := g.State.EarlyArchive()
	if early < archived {
		return archived
	}

	// until stays in the future after replicated time was turned back.
	newest := until - coupon.KeyMemoryMillis
	if segments := g.History.Segments(); len(segments) > 0 {
		newest = min(newest, segments[len(segments)-1].LastStamp)
	}

	// The records just before that day can be the last ones before a long outage.
	dayStart := min(archived, g.History.Before(newest-coupon.KeyMemoryMillis))

	return dayStart - min(dayStart, scanStep)
}

// ReindexRecent restores early-archived records to the shard's tables of recent orders at startup.
// Redemptions rely on those until the views have caught up. A start does not wait for remote segments.
func (g *ShardGroup) ReindexRecent() error {
	archived, _ := g.State.Archived()
	g.Untracked = max(g.RecentStart(), archived-min(archived, reindexMax), min(archived, g.History.LastRemote()))

	return g.scanArchive(g.Untracked, archived, g.State.Reindex)
}
