package core

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// With several logs, each stored keys and names in its own slots. After a merge joins the logs,
// those entries remain in place, so lookups check the former slots first. New entries never go
// there.

// SlotIn maps a hash to one of g's slots, for data that must be colocated in g.
func (co *Core) SlotIn(g *ShardGroup, of uint64) uint16 {
	return slotOfLog(g.Index, len(co.Shards), of)
}

func slotOfLog(log, logs int, of uint64) uint16 {
	first, next := FirstSlot(log, logs), FirstSlot(log+1, logs)
	return first + uint16(of%uint64(next-first))
}

// FormerSlots returns the result of SlotIn for each joined log, if any.
func (co *Core) FormerSlots(of uint64) (slots []uint16) {
	logs := int(co.Catalog.View().Cluster().FormerShards)
	for log := range logs {
		slots = append(slots, slotOfLog(log, logs, of))
	}
	return slots
}

// ReceiptSlot returns the former slot that holds the receipt of k, or else k.Slot.
func (co *Core) ReceiptSlot(g *ShardGroup, of uint64, k shard.KeyRef) (uint16, error) {
	former := k
	for _, former.Slot = range co.FormerSlots(of) {
		if found, err := g.Receipt(former, new(journal.Record)); found || err != nil {
			return former.Slot, err
		}
	}
	return k.Slot, nil
}

// HadSeveralLogs reports whether the directory was merged from several logs.
func (co *Core) HadSeveralLogs() bool {
	return co.Catalog.View().Cluster().FormerShards > 0
}

// Sequences maps old record sequences to joined ones; see tables.Joining.
type Sequences interface {
	Seq(log int, seq uint64) uint64
	After(read []uint64) uint64
	// EventCursor returns the cursor before the first event that is unread at an old one. It returns
	// an invalid cursor unchanged.
	EventCursor(old string) string
}

// Renumber returns a document's body with its record sequences updated after a join, or nil if it
// has none.
type Renumber func(d *catalog.Document, now Sequences) (json.RawMessage, error)

// Renumbered decodes, changes and re-encodes a document's body, for use in a Renumber.
func Renumbered[T any](d *catalog.Document, change func(content *T)) (json.RawMessage, error) {
	content := new(T)
	if err := json.Unmarshal(d.Body, content); err != nil {
		return nil, err
	}
	change(content)
	return json.Marshal(content)
}
