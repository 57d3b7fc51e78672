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

// Backups also contain API keys revoked later and secrets since rotated out. The erasure list
// records them under reserved slots, so a restore revokes them again.
const (
	// EndedKeySlot marks an API key. The sequence is the number in its ID.
	EndedKeySlot = 0xffff
	// endedSecretSlot marks a secret. The sequence is the Mark of its SHA-256.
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

func endedSecret(token *catalog.Digest256) coupon.ID {
	return coupon.ID{Slot: endedSecretSlot, Seq: uint64(token.Mark())}
}

func (e *Node) endedKey(k *catalog.Key) coupon.ID {
	number, ok := e.Secret.ParseCatalogID(coupon.PrefixKey, k.ID)
	if !ok {
		panic("C7: the key " + k.ID + " has an invalid ID")
	}
	return coupon.ID{Slot: EndedKeySlot, Seq: number}
}

// endedOf returns the erasure list entries for k.
func (e *Node) endedOf(k *catalog.Key) (list []shard.Forgotten) {
	if k.Revoked != 0 {
		list = append(list, shard.Forgotten{ID: e.endedKey(k), Stamp: k.Revoked})
	}
	if k.Ended != (catalog.Digest256{}) {
		list = append(list, shard.Forgotten{ID: endedSecret(&k.Ended), Stamp: k.Updated})
	}
	return list
}

// ListEnded adds a key's revocations to the erasure list. Call it before acknowledging the change.
func (e *Node) ListEnded(c *core.Call, key uint32) error {
	if err := e.Erasures.end(e.endedOf(e.Catalog.View().Key(key))); err != nil {
		e.Log.Error("a revoked key is not on the erasure list yet", "error", err)
		return core.Fail(c, wire.KeyOutcomeUnknown, "The key is revoked but not on the erasure list yet; retry the request")
	}
	return nil
}

func (e *Node) allEnded() (list []shard.Forgotten) {
	e.eachKey(func(k *catalog.Key) { list = append(list, e.endedOf(k)...) })
	return list
}

// has reports whether the file contains all of the shards' erasures and the given revocations.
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

// end durably appends new revocations.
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

// keysToEnd returns the listed revocations that the catalog lacks.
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
		// the previous secret was revoked even earlier
		case ended[e.endedKey(k)], ended[endedSecret(&k.Token)]:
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

// endKeys reapplies revocations. Their fences are raised once the node accepts writes.
func (e *Node) endKeys(ctx context.Context, owed []*catalog.RevokeKey) error {
	for _, change := range owed {
		if _, err := e.Change(ctx, catalog.Header{NotAfter: e.NotAfter()}, change); err != nil {
			return fmt.Errorf("key %d: %w", change.Key, err)
		}
	}
	return nil
}

// warnIfShutOut explains how to regain access if there is no valid ADMIN key.
func (e *Node) warnIfShutOut() {
	found := false
	e.eachKey(func(k *catalog.Key) { found = found || k.Role == core.RoleAdmin && k.Open(e.DayOf(e.Catalog.View())) })
	if !found {
		e.Log.Warn("this data directory has no valid ADMIN key; stop the server and run: scrip keys create --offline --role ADMIN --data DIR",
			"data", e.Settings.Dir)
	}
}
