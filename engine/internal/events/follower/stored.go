package follower

import (
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

// Stored reads a record that must exist, without decrypting it. Do not use its lines or metadata.
func Stored(co *core.Core, ref views.Ref) (*journal.Record, error) {
	rec := new(journal.Record)
	if found, err := domain.StoredRecord(co.Shards[ref.Shard], ref.Seq, rec); !found {
		return nil, errors.Join(node.ErrHistory, err)
	}

	return rec, nil
}

// Scan is Stored for a record that is needed only until the scanner's next read.
func Scan(scanner *domain.RecordScanner, co *core.Core, ref views.Ref) (*journal.Record, error) {
	rec, found, err := scanner.Read(co.Shards[ref.Shard], ref.Seq)
	if !found {
		return nil, errors.Join(node.ErrHistory, err)
	}

	return rec, nil
}

// OrderHead returns the record that names rec's order: rec itself, or the stored request that it is part
// of or reverses.
func OrderHead(co *core.Core, rec *journal.Record) (*journal.Record, error) {
	for IsReversal(rec) || rec.Kind == journal.KindRedeem && rec.Flags&journal.RecordChild != 0 {
		g, parent := co.ShardOf(rec.Ref.Slot), new(journal.Record)

		if !g.State.Event(rec.Ref, parent) {
			if found, err := domain.ArchivedEvent(g, rec.Ref, parent); !found {
				return nil, errors.Join(node.ErrHistory, err)
			}
		}

		rec = parent
	}

	return rec, nil
}

// HasOrder reports whether a result of OrderHead is an order write, or a request with an order.
func HasOrder(head *journal.Record) bool {
	return head.Kind == journal.KindSale || journal.HasField(head.Details, journal.TagOrderStatus)
}

// IsReversal reports whether rec is a rollback or a return.
func IsReversal(rec *journal.Record) bool {
	return rec.Kind == journal.KindRollback || rec.Kind == journal.KindOrderRollback || rec.Kind == journal.KindReturn
}
