package node

import (
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A backup holds the keys that were revoked after it was made, and the secrets that
// rotations have ended since. Both are on the list of erasures beside the customers who
// were forgotten, under slots that no customer has, and end again after a restore.
const (
	// EndedKeySlot is that of a key: its sequence is the number in the key's id.
	EndedKeySlot = 0xffff
	// endedSecretSlot is that of a secret: its sequence is the mark of its SHA-256.
	endedSecretSlot = 0xfffe
)

// isErasure reports whether an entry of the list is a customer.
func isErasure(f shard.Forgotten) bool { return f.ID.Slot < coupon.Slots }

func countErasures(list []shard.Forgotten) (customers int) {
	for _, f := range list {
		if isErasure(f) {
			customers++
		}
	}
	return customers
}

// endedSecret names a secret on the list.
func endedSecret(token *catalog.Digest256) coupon.ID {
	return coupon.ID{Slot: endedSecretSlot, Seq: uint64(token.Mark())}
}

// endedKey names a key on the list.
func (e *Node) endedKey(k *catalog.Key) coupon.ID {
	number, ok := e.Secret.ParseCatalogID(coupon.PrefixKey, k.ID)
	if !ok {
		panic("C7: the key " + k.ID + " has an invalid ID")
	}
	return coupon.ID{Slot: EndedKeySlot, Seq: number}
}

// endedOf is what the list has to say of a key.
func (e *Node) endedOf(k *catalog.Key) (list []shard.Forgotten) {
	if k.Revoked != 0 {
		list = append(list, shard.Forgotten{ID: e.endedKey(k), Stamp: k.Revoked})
	}
	if k.Ended != (catalog.Digest256{}) {
		list = append(list, shard.Forgotten{ID: endedSecret(&k.Ended), Stamp: k.Updated})
	}
	return list
}

// ListEnded puts what a change of a key has ended on the list, before it is
// acknowledged.
func (e *Node) ListEnded(c *core.Call, key uint32) error {
	if err := e.Erasures.end(e.endedOf(e.Catalog.View().Key(key))); err != nil {
		e.Log.Error("a revoked key is not on the erasure list yet", "error", err)
		return core.Fail(c, wire.KeyOutcomeUnknown, "The key is revoked but not on the erasure list yet; retry the request")
	}
	return nil
}

// allEnded is what the list has to say of all keys.
func (e *Node) allEnded() (list []shard.Forgotten) {
	e.eachKey(func(k *catalog.Key) { list = append(list, e.endedOf(k)...) })
	return list
}

// has reports that the file has everybody whom the shards have forgotten, and what has ended.
func (l *erasureList) has(shards []*core.ShardGroup, ended []shard.Forgotten) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i, g := range shards {
		if l.seen[i] < g.State.ForgottenCount() {
			return false
		}
	}
	return !slices.ContainsFunc(ended, func(f shard.Forgotten) bool { return !l.ended[f.ID] })
}

// end adds what is not there yet, durably.
func (l *erasureList) end(list []shard.Forgotten) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.err != nil {
		return l.err
	}
	var b []byte
	for _, f := range list {
		if !l.ended[f.ID] {
			b = appendErasure(b, f, len(b)/erasureBytes)
		}
	}
	if len(b) > 0 {
		if err := l.append(b, l.seen); err != nil {
			return err
		}
	}
	for _, f := range list {
		l.ended[f.ID] = true
	}
	return nil
}

// keysToEnd are the changes that bring the keys to what the list says.
func (e *Node) keysToEnd(listed []shard.Forgotten) (owed []*catalog.RevokeKey) {
	ended := map[coupon.ID]bool{}
	for _, f := range listed {
		if !isErasure(f) {
			ended[f.ID] = true
		}
	}
	if len(ended) == 0 {
		return nil
	}
	e.eachKey(func(k *catalog.Key) {
		change := &catalog.RevokeKey{Project: k.Project, Key: k.Ordinal}
		switch {
		case k.Revoked != 0:
		case ended[e.endedKey(k)], ended[endedSecret(&k.Token)]: // the secret before it ended earlier
			owed = append(owed, change)
		case k.PreviousUntil != 0 && ended[endedSecret(&k.Previous)]:
			change.PreviousOnly = true
			owed = append(owed, change)
		}
	})
	return owed
}

func (e *Node) eachKey(visit func(*catalog.Key)) {
	v := e.Catalog.View()
	for _, p := range v.Projects() {
		for _, k := range v.Keys(p.Ordinal) {
			visit(k)
		}
	}
}

// endKeys ends keys again. The fences that it leaves are raised when the directory
// serves changes.
func (e *Node) endKeys(ctx context.Context, owed []*catalog.RevokeKey) error {
	for _, change := range owed {
		if _, err := e.Change(ctx, catalog.Header{NotAfter: e.NotAfter()}, change); err != nil {
			return fmt.Errorf("key %d: %w", change.Key, err)
		}
	}
	return nil
}

// warnIfShutOut says how to get in where no key can make another.
func (e *Node) warnIfShutOut() {
	found := false
	e.eachKey(func(k *catalog.Key) { found = found || k.Role == core.RoleAdmin && k.Open(e.DayOf(e.Catalog.View())) })
	if !found {
		e.Log.Warn("this data directory has no valid ADMIN key; stop the server and run: scrip keys create --offline --role ADMIN --data DIR",
			"data", e.Settings.Dir)
	}
}
