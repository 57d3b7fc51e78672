package follower

import (
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
)

// Stored reads a record that must exist, without decrypting it. Do not use its lines or metadata.
func Stored(co *core.Core, ref views.Ref) (*shard.Record, error) {
	rec := new(shard.Record)
	if found, err := domain.StoredRecord(co.Shards[ref.Shard], ref.Seq, rec); !found {
		return nil, errors.Join(node.ErrHistory, err)
	}

	return rec, nil
}

// Scan is Stored for a record that is needed only until the scanner's next read.
func Scan(scanner *domain.RecordScanner, co *core.Core, ref views.Ref) (*shard.Record, error) {
	rec, found, err := scanner.Read(co.Shards[ref.Shard], ref.Seq)
	if !found {
		return nil, errors.Join(node.ErrHistory, err)
	}

	return rec, nil
}

// OrderHead returns the record that names rec's order: rec itself, or the stored request that it is part
// of or reverses.
func OrderHead(co *core.Core, rec *shard.Record) (*shard.Record, error) {
	for IsReversal(rec) || rec.Kind == shard.KindRedeem && rec.Flags&shard.RecordChild != 0 {
		g, parent := co.ShardOf(rec.Ref.Slot), new(shard.Record)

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
func HasOrder(head *shard.Record) bool {
	return head.Kind == shard.KindSale || shard.HasField(head.Details, shard.TagOrderStatus)
}

// IsReversal reports whether rec is a rollback or a return.
func IsReversal(rec *shard.Record) bool {
	return rec.Kind == shard.KindRollback || rec.Kind == shard.KindOrderRollback || rec.Kind == shard.KindReturn
}
