package core

import (
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// ErrHistory reports a failed read of the archive. It never means that a record does not exist.
var ErrHistory = errors.New("the history cannot be read")

// Evicted returns the newest record that has left memory or is leaving it.
func (g *ShardGroup) Evicted() uint64 {
	early, _ := g.State.EarlyArchive()
	archived, _ := g.State.Archived()
	return max(early, archived)
}

// CompleteHistory returns once this node's history has every record that has left memory.
func (g *ShardGroup) CompleteHistory() error {
	if g.History.Durable() >= g.Evicted() {
		return nil
	}
	return historyError(g.CatchUp())
}

func historyError(err error) error {
	if err != nil {
		return fmt.Errorf("%w: %w", ErrHistory, err)
	}
	return nil
}

// Receipt reads the receipt of a key that is not scoped to a code, from memory or the archive.
func (g *ShardGroup) Receipt(k shard.KeyRef, rec *journal.Record) (found bool, err error) {
	switch k.Kind {
	case journal.KindOrder:
		found = g.State.OrderReceipt(k.Slot, k.Anchor, k.Key, rec)
	case journal.KindRollback, journal.KindOrderRollback, journal.KindReturn:
		k.Slot = k.Of.Slot
		found = g.State.ReversalReceipt(k.Kind, k.Of, k.Key, rec)
	case journal.KindClaim:
		found = g.State.Claimed(k.Slot, k.Key, rec)
	default:
		found = g.State.CustomerReceipt(k.Slot, k.Kind, k.Key, rec)
	}
	if found {
		return true, nil
	}
	return g.ArchivedReceipt(k, rec)
}

// ArchivedReceipt reads the receipt of a live key from the archive, and leaves rec unchanged if
// there is none. Call it after a miss in memory: records move only in that direction.
func (g *ShardGroup) ArchivedReceipt(k shard.KeyRef, rec *journal.Record) (bool, error) {
	if k.Key.IsZero() || !g.State.HasArchivedKeys() {
		return false, nil
	}
	var receipt journal.Record
	expired := g.History.Before(g.State.Now() - coupon.KeyMemoryMillis)
	var checkErr error
	isReceipt := func(b []byte) (endsSearch bool) {
		endsSearch, checkErr = g.State.CheckReceipt(&k, b)
		return endsSearch || checkErr != nil
	}
	found, err := g.NewestArchived(&ArchiveSearch{Trace: k.Trace(), From: expired + 1, Match: isReceipt}, &receipt)
	if !found || checkErr != nil {
		return false, errors.Join(err, checkErr)
	}
	if released, err := g.isReleased(&receipt); released || err != nil {
		return false, err
	}
	*rec = receipt
	return true, nil
}

// isReleased reports whether the receipt's key was derived from the request body and all of its
// redemptions were rolled back.
func (g *ShardGroup) isReleased(receipt *journal.Record) (bool, error) {
	if receipt.Flags&journal.RecordDerived == 0 {
		return false, nil
	}
	for _, id := range receipt.Members() {
		var reversal journal.Record
		if found, err := g.NewestReversal(journal.KindRollback, id, receipt.Seq, &reversal); !found || reversal.Flags&journal.RecordEnd == 0 {
			return false, err
		}
	}
	return true, nil
}

// NewestReversal reads the newest rollback or return of a record whose sequence is at least from.
func (g *ShardGroup) NewestReversal(kind journal.Kind, redemptionID coupon.ID, from uint64, rec *journal.Record) (bool, error) {
	if g.State.NewestReversal(kind, redemptionID, rec) {
		return true, nil
	}
	if from > g.Evicted() {
		return false, nil
	}

	return g.archivedReversal(kind, redemptionID, from, rec)
}

func (g *ShardGroup) archivedReversal(kind journal.Kind, of coupon.ID, from uint64, rec *journal.Record) (bool, error) {
	search := ArchiveSearch{Trace: journal.ReversalTrace(kind, of), From: from, Match: func(b []byte) bool {
		var reversal journal.Record
		return journal.DecodeRecord(b, &reversal) == nil && reversal.ReversalKind() == kind && reversal.Ref == of
	}}
	if g.LocateReversal != nil {
		search.Candidates = g.LocateReversal(kind, of)
	}

	return g.NewestArchived(&search, rec)
}

// checkKey returns cmd with the result of searching the archive for its key, and the last record
// searched. While the archive has no live keys, it returns cmd itself.
func (g *ShardGroup) checkKey(cmd []byte) (checked []byte, upTo uint64, err error) {
	if !g.State.HasArchivedKeys() || !isKeyed(cmd) {
		return cmd, 0, nil
	}
	refs, err := shard.KeyRefsOf(cmd)
	if err != nil {
		return nil, 0, err
	}
	if err := g.CompleteHistory(); err != nil {
		return nil, 0, err
	}
	upTo = g.History.Durable()
	var rec journal.Record
	for _, k := range refs {
		switch found, err := g.ArchivedReceipt(k, &rec); {
		case err != nil:
			return nil, 0, err
		case found:
			return shard.WithKeyCheck(cmd, upTo, &rec), upTo, nil
		}
	}
	return shard.WithKeyCheck(cmd, upTo, nil), upTo, nil
}

func isKeyed(cmd []byte) bool {
	var h shard.Header
	_, err := shard.DecodeHeader(cmd, &h)
	return err == nil && !h.Key.IsZero()
}

// isCheckOutdated reports whether the shard rejected a command because archiving passed its key
// check, which had searched up to a record.
func (g *ShardGroup) isCheckOutdated(cmd []byte, upTo uint64, r *shard.Reply) bool {
	if r.Outcome != coupon.LookAgain {
		return false
	}
	early, _ := g.State.EarlyArchive()
	return upTo < early && g.State.HasArchivedKeys() && isKeyed(cmd)
}
