package views

import (
	"errors"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Located is the result of a search in one shard's journal, up to a record. The caller must search the
// later ones itself, so a view that lags or cannot be read never hides a record. The zero value covers
// nothing.
type Located struct {
	Seqs []uint64 // oldest first
	UpTo uint64
}

// LocateReversal finds the newest rollback or return of a record. kind is a journal.Record.ReversalKind.
func (v *Views) LocateReversal(shardAt int, kind journal.Kind, of coupon.ID) (Located, error) {
	return v.locate(shardAt, func(sn *snapshot) (seqs []uint64, isComplete bool, err error) {
		if v.layout.index < indexOfReversals {
			return nil, false, nil
		}

		var newest recordSeq
		err = sn.value(appendReversal(nil, shardAt, kind, of), &newest)
		if newest.seq != 0 {
			seqs = append(seqs, newest.seq)
		}

		return seqs, true, err
	})
}

// LocateRedemptions finds the redemptions and empty selections of an order.
func (v *Views) LocateRedemptions(shardAt int, project uint32, name []byte) (Located, error) {
	order := orderScope(project, name)
	if upTo, isAbsent := v.followers[shardAt].lacksRequests(order); isAbsent {
		return Located{UpTo: upTo}, nil
	}

	return v.locate(shardAt, func(sn *snapshot) (seqs []uint64, isComplete bool, err error) {
		refs, err := sn.recordsOfOrder(order, requestClasses())
		for _, ref := range refs {
			if ref.Shard == shardAt {
				seqs = append(seqs, ref.Seq)
			}
		}

		return seqs, len(refs) < orderRecordsMax, err
	})
}

// lacksRequests reports from memory that an order has no request up to a record, as at most checkouts.
func (f *follower) lacksRequests(order scope) (upTo uint64, isAbsent bool) {
	f.mu.Lock()
	isReady, upTo, filter := f.verified && f.caughtUp, f.published.seq, f.exists.Load()
	f.mu.Unlock()

	return upTo, isReady && filter.lacksLists(order, requestClasses()...)
}

// locate runs a search on the committed store. It never waits, because the projection itself reads
// orders, and does so with v.mu held.
func (v *Views) locate(shardAt int, search func(*snapshot) (seqs []uint64, isComplete bool, err error)) (found Located, err error) {
	if !v.mu.TryRLock() {
		return Located{}, nil
	}
	defer v.mu.RUnlock()

	err = v.readLocked((*snapshot).open, func(sn *snapshot) error {
		seqs, isComplete, err := search(sn)
		if err == nil && isComplete {
			found = Located{Seqs: seqs, UpTo: sn.marks[shardAt].seq}
		}

		return err
	})

	if isUnavailable := errors.Is(err, ErrNotReady) || errors.Is(err, ErrNoRoom) || errors.Is(err, ErrClosed); isUnavailable {
		return Located{}, nil
	}

	return found, err
}
