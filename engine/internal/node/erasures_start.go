package node

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// OpenErasures reconciles the erasure list with the shards before serving. It reapplies listed
// erasures, as after a restore, and lists journaled ones, as after a crash. It creates a
// missing list, so that an operator has one to copy from the first start on.
func (n *Node) OpenErasures(ctx context.Context, finder orderFinder) error {
	l := &erasureList{fs: n.FS, dir: n.Settings.Dir, tag: ErasureTag(n.Secret), seen: make([]uint32, len(n.Shards)),
		revoked: map[coupon.ID]bool{}}
	listed, torn, err := ReadErasures(l.fs, l.fs.PathJoin(l.dir, erasuresFile), l.tag)
	if err != nil {
		return err
	}
	if err := n.reapplyErasures(ctx, listed); err != nil {
		return fmt.Errorf("apply the erasure list: %w", err)
	}
	all, err := n.allErasures(listed, l.seen)
	if err != nil {
		return err
	}
	isComplete := !torn && len(all) == len(listed)
	all = withoutOldOrders(all)
	if l.orders, err = n.loadErasedOrders(all, finder); err != nil {
		return err
	}
	if !isComplete || len(all) != len(listed) {
		if err := durable.WritePrivateFile(l.fs, l.fs.PathJoin(l.dir, erasuresFile), EncodeErasures(l.tag, all)); err != nil {
			return fmt.Errorf("write the erasure list: %w", err)
		}
	}
	l.count = len(all)
	for _, f := range all {
		l.note(f)
		if !isErasure(f) {
			l.revoked[f.ID] = true
		}
	}
	n.Erasures = l
	n.warnIfLockedOut()
	return nil
}

// allErasures merges the list with the journals' erasures and stores per-shard counts in seen.
func (n *Node) allErasures(listed []tables.Forgotten, seen []uint32) ([]tables.Forgotten, error) {
	var known []tables.Forgotten
	for i, g := range n.Shards {
		for n := g.State.ForgottenCount(); seen[i] < n; seen[i]++ {
			f, ok := g.State.Forgotten(seen[i])
			if !ok {
				return nil, fmt.Errorf("shard %d: erasure %d of %d is not in the journal", i, seen[i], n)
			}
			known = append(known, f)
		}
	}
	all := mergeErasures(listed, known, n.allRevocations())
	if len(all) > erasuresMax {
		return nil, fmt.Errorf("%w: %d", errErasuresFull, len(all))
	}
	return all, nil
}

// EraseBatch limits the erasures per proposal.
const EraseBatch = 500

// reapplyErasures reapplies listed erasures and revocations. It runs even in recovery mode, so that a
// restore neither exposes erased data nor accepts revoked keys.
func (n *Node) reapplyErasures(ctx context.Context, listed []tables.Forgotten) error {
	pending := make([][]shard.Forget, len(n.Shards))
	count := 0
	for _, f := range listed {
		if !isErasure(f) {
			continue
		}
		g := n.ShardOf(f.ID.Slot)
		if project, ok := g.State.CustomerProject(f.ID); ok {
			pending[g.Index] = append(pending[g.Index], shard.Forget{Project: project, ID: f.ID})
			count++
		}
	}
	keys := n.keysToRevoke(listed)
	if count == 0 && len(keys) == 0 {
		return nil
	}
	n.Log.Info("reapplying customer erasures and key revocations made after the restore point",
		"customers", count, "keys", len(keys))
	if n.Recovery != nil && !n.Settings.EndRecovery {
		// The new records must not reuse lost IDs.
		if err := n.ProposeSettings(ctx, true); err != nil {
			return err
		}
	}
	if err := n.revokeKeys(ctx, keys); err != nil {
		return err
	}
	for i, g := range n.Shards {
		for q := pending[i]; len(q) > 0; q = q[min(len(q), EraseBatch):] {
			if err := n.EraseAll(ctx, g, q[:min(len(q), EraseBatch)]); err != nil {
				return fmt.Errorf("shard %d: %w", i, err)
			}
		}
	}
	return nil
}

func (n *Node) EraseAll(ctx context.Context, g *core.ShardGroup, q []shard.Forget) error {
	cmds := make([][]byte, len(q))
	for i := range q {
		cmds[i] = shard.AppendForget(n.Command(&core.Call{}, journal.KindForget, q[i].ID.Slot, core.Identity{}, n.Catalog.View().Index()), &q[i])
	}
	replies := make([]shard.Reply, len(q))
	if _, err := n.ProposeAll(ctx, g, cmds, replies); err != nil {
		return err
	}
	for i := range replies {
		// NotFound means that the customer was erased under another of their IDs.
		if o := replies[i].Outcome; o != coupon.OK && o != coupon.NotFound {
			return &core.OutcomeError{Outcome: o}
		}
	}
	return nil
}

// restoreErasures writes the union of the backup's list and the given ones to dir, and returns its
// number of customers.
func restoreErasures(fsys vfs.FS, backup, dir string, secret []byte, given []string) (int, error) {
	tag, err := tagOf(secret)
	if err != nil {
		return 0, err
	}
	all, _, err := ReadErasures(fsys, fsys.PathJoin(backup, erasuresFile), tag)
	if err != nil {
		return 0, err
	}
	for _, path := range given {
		list, err := givenErasures(fsys, path, tag)
		if err != nil {
			return 0, fmt.Errorf("erasures: %w", err)
		}
		all = mergeErasures(all, list)
	}
	if len(all) > erasuresMax {
		return 0, fmt.Errorf("%w: %d", errErasuresFull, len(all))
	}
	if len(all) == 0 {
		return 0, nil
	}
	return countErasures(all), durable.WritePrivateFile(fsys, fsys.PathJoin(dir, erasuresFile), EncodeErasures(tag, all))
}

// givenErasures reads an operator-supplied list. A missing list is an error, except in a directory
// that never had an erasure.
func givenErasures(fsys vfs.FS, path string, tag coupon.Hash) ([]tables.Forgotten, error) {
	info, err := fsys.Stat(path)
	if err == nil && info.IsDir() {
		dir := path
		if err := checkRestoreFinished(fsys, dir); err != nil {
			return nil, err
		}
		path = fsys.PathJoin(path, erasuresFile)
		if _, err = fsys.Stat(path); errors.Is(err, fs.ErrNotExist) {
			return nil, checkNoErasures(fsys, dir, tag, err)
		}
	}
	if err != nil {
		return nil, err
	}
	list, _, err := ReadErasures(fsys, path, tag)
	return list, err
}

// checkNoErasures returns nil if dir belongs to this cluster and needs no list. Until v1.7.0, data
// directories created one at the first erasure. Backups record the count in their manifest.
func checkNoErasures(fsys vfs.FS, dir string, tag coupon.Hash, missing error) error {
	secret, err := durable.ReadFile(fsys, fsys.PathJoin(dir, SecretFile))
	if err != nil {
		return missing
	}
	if own, err := tagOf(secret); err != nil || own != tag {
		return errors.Join(fmt.Errorf("%s belongs to another cluster", dir), err)
	}
	var info opsapi.BackupInfo
	manifest, err := durable.ReadFile(fsys, fsys.PathJoin(dir, manifestFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = json.Unmarshal(manifest, &info)
	}
	if err != nil || info.Erasures > 0 {
		return errors.Join(missing, err)
	}
	return nil
}

// tagOf derives the ErasureTag from the secret file's contents.
func tagOf(secret []byte) (coupon.Hash, error) {
	var s catalog.Secret
	if err := s.UnmarshalText(bytes.TrimSpace(secret)); err != nil {
		return coupon.Hash{}, fmt.Errorf("%s: %w", SecretFile, err)
	}
	return ErasureTag(coupon.NewSecret(s)), nil
}
