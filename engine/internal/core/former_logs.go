package core

import (
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/shard"
)

// Each of several logs puts keys and names on slots of its own. When a restore has made one log of them, these lie where they
// were put, and nothing is added there: who looks for one asks those slots first.

// SlotIn is a slot of a group, for what lies there only because something else does.
func (e *Core) SlotIn(g *ShardGroup, of uint64) uint16 { return slotOfLog(g.Index, len(e.Shards), of) }

func slotOfLog(log, logs int, of uint64) uint16 {
	first, next := FirstSlot(log, logs), FirstSlot(log+1, logs)
	return first + uint16(of%uint64(next-first))
}

// FormerSlots are those that SlotIn gave in the logs which were joined; none in a directory that never had several.
func (e *Core) FormerSlots(of uint64) (slots []uint16) {
	logs := int(e.Catalog.View().Cluster().FormerShards)
	for log := range logs {
		slots = append(slots, slotOfLog(log, logs, of))
	}
	return slots
}

// FormerSlot is the one of them that has something, or else the slot for what is new.
func (e *Core) FormerSlot(of uint64, has func(slot uint16) bool, otherwise uint16) uint16 {
	slots := e.FormerSlots(of)
	if i := slices.IndexFunc(slots, has); i >= 0 {
		return slots[i]
	}
	return otherwise
}

// ReceiptSlot returns the former slot that holds the receipt of k, or else k.Slot.
func (e *Core) ReceiptSlot(g *ShardGroup, of uint64, k shard.KeyRef) (uint16, error) {
	former := k
	for _, former.Slot = range e.FormerSlots(of) {
		if found, err := g.Receipt(former, new(shard.Record)); found || err != nil {
			return former.Slot, err
		}
	}
	return k.Slot, nil
}

// HadSeveralLogs reports a directory that has several logs, or had.
func (e *Core) HadSeveralLogs() bool {
	return len(e.Shards) > 1 || e.Catalog.View().Cluster().FormerShards > 0
}

// Sequences tells what became of the records of logs that are joined: see shard.Joining.
type Sequences interface {
	Seq(log int, seq uint64) uint64
	After(read []uint64) uint64
}

// Renumber is how a part keeps its documents true when logs are joined. It returns another body for one that names
// records, and nil for all others.
type Renumber func(d *catalog.Document, now Sequences) (json.RawMessage, error)

// Renumbered is for a Renumber: the body of a document, with its content changed.
func Renumbered[T any](d *catalog.Document, change func(content *T)) (json.RawMessage, error) {
	content := new(T)
	if err := json.Unmarshal(d.Body, content); err != nil {
		return nil, err
	}
	change(content)
	return json.Marshal(content)
}
