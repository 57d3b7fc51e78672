package follower

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Key identifies an order, a customer, a card, or state that a whole project shares.
type Key struct {
	project  uint32
	order    string
	customer coupon.ID
	card     journal.CodePlace
}

// ProjectKey returns the key of a project's shared state. It does not cover the project's other keys.
func ProjectKey(project uint32) Key { return Key{project: project} }

// OrderKey returns the key of the order of a record that OrderHead returned.
func OrderKey(head *journal.Record) Key {
	return Key{project: head.Project, order: string(head.OrderName())}
}

// CardKey returns the key of a card or another code.
func CardKey(slot uint16, ordinal uint32) Key {
	return Key{card: journal.CodePlace{Slot: slot, Ordinal: ordinal}}
}

// CustomerKeys returns a key for each merged ID of a customer, and none for a guest. The canonical ID
// would not do, because a merge can change it between two calls.
func CustomerKeys(co *core.Core, customer coupon.ID) (keys []Key) {
	if customer == (coupon.ID{}) || customer.Slot >= coupon.Slots {
		return nil
	}

	for _, id := range co.ShardOf(customer.Slot).State.Persons(customer) {
		keys = append(keys, Key{customer: id})
	}

	return keys
}

// mergedKeys returns the keys of the IDs that were merged with a customer in keys since they were computed.
func (f *Follower) mergedKeys(keys []Key) (missing []Key) {
	for _, key := range keys {
		for _, merged := range CustomerKeys(f.core, key.customer) {
			if !slices.Contains(keys, merged) && !slices.Contains(missing, merged) {
				missing = append(missing, merged)
			}
		}
	}

	return missing
}
