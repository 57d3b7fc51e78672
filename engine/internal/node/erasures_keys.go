package node

import (
	"context"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Backups also contain API keys revoked later and secrets since rotated out. The erasure list
// records them under reserved slots, so a restore revokes them again.
const (
	// RevokedKeySlot marks an API key. The sequence is the number in its ID.
	RevokedKeySlot = 0xffff
	// revokedSecretSlot marks a secret. The sequence is the Mark of its SHA-256.
	revokedSecretSlot = 0xfffe
)

// isErasure reports whether an entry of the list is a customer.
func isErasure(f tables.Forgotten) bool { return f.ID.Slot < coupon.Slots }

func countErasures(list []tables.Forgotten) (customers int) {
	for _, f := range list {
		if isErasure(f) {
			customers++
		}
	}
	return customers
}

func revokedSecretID(token *catalog.Digest256) coupon.ID {
	return coupon.ID{Slot: revokedSecretSlot, Seq: uint64(token.Mark())}
}

func (n *Node) revokedKeyID(k *catalog.Key) coupon.ID {
	number, ok := n.Secret.ParseCatalogID(coupon.PrefixKey, k.ID)
	if !ok {
		panic("C7: the key " + k.ID + " has an invalid ID")
	}
	return coupon.ID{Slot: RevokedKeySlot, Seq: number}
}

// revocationsOf returns the erasure list entries for k.
func (n *Node) revocationsOf(k *catalog.Key) (list []tables.Forgotten) {
	if k.Revoked != 0 {
		list = append(list, tables.Forgotten{ID: n.revokedKeyID(k), Stamp: k.Revoked})
	}
	if k.Ended != (catalog.Digest256{}) {
		list = append(list, tables.Forgotten{ID: revokedSecretID(&k.Ended), Stamp: k.Updated})
	}
	return list
}

// RecordRevocations adds a key's revocations to the erasure list. Call it before acknowledging the change.
func (n *Node) RecordRevocations(c *core.Call, key uint32) error {
	if err := n.Erasures.addRevocations(n.revocationsOf(n.Catalog.View().Key(key))); err != nil {
		n.Log.Error("a revoked key is not on the erasure list yet", "error", err)
		return core.Fail(c, wire.KeyOutcomeUnknown, "The key is revoked but not on the erasure list yet; retry the request")
	}
	return nil
}

func (n *Node) allRevocations() (list []tables.Forgotten) {
	n.eachKey(func(k *catalog.Key) { list = append(list, n.revocationsOf(k)...) })
	return list
}

// has reports whether the file contains all of the shards' erasures and the given revocations.
func (l *erasureList) has(shards []*core.ShardGroup, ended []tables.Forgotten) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	for i, g := range shards {
		if l.seen[i] < g.State.ForgottenCount() {
			return false
		}
	}
	return !slices.ContainsFunc(ended, func(f tables.Forgotten) bool { return !l.revoked[f.ID] })
}

// addRevocations durably appends new revocations.
func (l *erasureList) addRevocations(list []tables.Forgotten) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.err != nil {
		return l.err
	}
	var b []byte
	for _, f := range list {
		if !l.revoked[f.ID] {
			b = appendErasure(b, f, len(b)/erasureBytes)
		}
	}
	if len(b) > 0 {
		if err := l.append(b, l.seen); err != nil {
			return err
		}
	}
	for _, f := range list {
		l.revoked[f.ID] = true
	}
	return nil
}

// keysToRevoke returns the listed revocations that the catalog lacks.
func (n *Node) keysToRevoke(listed []tables.Forgotten) (pending []*catalog.RevokeKey) {
	ended := map[coupon.ID]bool{}
	for _, f := range listed {
		if !isErasure(f) {
			ended[f.ID] = true
		}
	}
	if len(ended) == 0 {
		return nil
	}
	n.eachKey(func(k *catalog.Key) {
		change := &catalog.RevokeKey{Project: k.Project, Key: k.Ordinal}
		switch {
		case k.Revoked != 0:
		// the previous secret was revoked even earlier
		case ended[n.revokedKeyID(k)], ended[revokedSecretID(&k.Token)]:
			pending = append(pending, change)
		case k.PreviousUntil != 0 && ended[revokedSecretID(&k.Previous)]:
			change.PreviousOnly = true
			pending = append(pending, change)
		}
	})
	return pending
}

func (n *Node) eachKey(visit func(*catalog.Key)) {
	v := n.Catalog.View()
	for _, p := range v.Projects() {
		for _, k := range v.Keys(p.Ordinal) {
			visit(k)
		}
	}
}

// revokeKeys reapplies revocations. Their fences are raised once the node accepts writes.
func (n *Node) revokeKeys(ctx context.Context, pending []*catalog.RevokeKey) error {
	for _, change := range pending {
		if _, err := n.Change(ctx, catalog.Header{NotAfter: n.NotAfter()}, change); err != nil {
			return fmt.Errorf("key %d: %w", change.Key, err)
		}
	}
	return nil
}

// warnIfLockedOut explains how to regain access if there is no valid ADMIN key.
func (n *Node) warnIfLockedOut() {
	found := false
	n.eachKey(func(k *catalog.Key) {
		found = found || k.Role == core.RoleAdmin && k.Open(n.ExpiryTime(n.Catalog.View()))
	})
	if !found {
		n.Log.Warn("this data directory has no valid ADMIN key; stop the server and run: scrip keys create --offline --role ADMIN --data DIR",
			"data", n.Settings.Dir)
	}
}
