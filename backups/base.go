package backups

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/scrip-engine/scrip/raftstore"
)

// baseInfo is what a base is made of.
type baseInfo struct {
	Format int `json:"format"`
	Line
	Of      string                  `json:"of,omitempty"`   // see Config
	At      int64                   `json:"at"`             // see baseRef
	Until   int64                   `json:"until"`          // how far the log went when it was finished
	Next    uint64                  `json:"next,omitempty"` // number of the segment that came then
	Secret  []byte                  `json:"secret"`
	Groups  []raftstore.BackupGroup `json:"groups"`
	Folders []Folder                `json:"folders"`
}

// base is one that is being written.
type base struct {
	folder string
	number uint64 // see baseRef
	info   baseInfo
	open   []*raftstore.OpenedSnapshot
	done   chan error // gets one error or nil
}

func (b *base) close() (err error) {
	for _, s := range b.open {
		err = errors.Join(err, s.Close())
	}
	b.open = nil
	return err
}

// begin makes the snapshots of the first base of a chain. Its log begins behind them.
func (k *Keeper) begin(ctx context.Context) error {
	b, err := k.openBase(ctx)
	if err != nil {
		return err
	}
	k.ends, k.stamps = map[uint32]Position{}, map[uint32]int64{}
	for _, g := range b.info.Groups {
		k.ends[g.ID] = Position{Group: g.ID, Index: g.Index, Term: g.Term}
	}
	k.writeBase(ctx, b)
	return nil
}

// openBase makes a snapshot of every group. They hold all that the segments before the next one
// have, so that one goes on behind them.
func (k *Keeper) openBase(ctx context.Context) (*base, error) {
	b := &base{done: make(chan error, 1), info: baseInfo{Format: format, Line: k.line, Of: k.cfg.Of(), Secret: k.cfg.Secret}}
	for _, g := range k.cfg.Groups {
		s, err := k.cfg.Host.OpenSnapshot(ctx, g.ID)
		if err != nil {
			return nil, errors.Join(err, b.close())
		}
		b.open = append(b.open, s)
		b.info.Groups = append(b.info.Groups, s.BackupGroup)
		b.info.At = max(b.info.At, s.Stamp)
	}
	b.number, b.folder = k.next, baseFolderName(k.chain, k.next, b.info.At)
	return b, nil
}

// writeBase copies the snapshots in the background.
func (k *Keeper) writeBase(ctx context.Context, b *base) {
	k.writing, k.logged = b, 0
	k.work.Go(func() {
		var err error
		for i, s := range b.open {
			name := fmt.Sprintf("group-%08x", s.ID)
			err = putPacked(ctx, k.cfg.Store, b.folder+name+suffix, func(w io.Writer) error {
				n, err := s.WriteTo(w)
				b.info.Groups[i].File, b.info.Groups[i].Bytes = name, n
				return err
			})
			if err != nil {
				break
			}
		}
		b.done <- err
	})
}

// settleBase finishes a base whose snapshots are in the place, and begins the next when it is due.
func (k *Keeper) settleBase(ctx context.Context, folders []Folder) error {
	b := k.writing
	if b == nil {
		return k.beginDue(ctx)
	}
	select {
	case err := <-b.done:
		k.writing = nil
		if err = errors.Join(err, b.close()); err != nil {
			return k.owe(fmt.Errorf("write the snapshots: %w", err))
		}
	default:
		return nil // the log of the next rounds goes on meanwhile
	}
	// The log goes beyond the snapshots by now: they were made before this round began.
	b.info.Folders, b.info.Until, b.info.Next = folders, k.until, k.next
	if err := k.finishBase(ctx, b); err != nil {
		return k.owe(err)
	}
	k.owed, k.mends = nil, false
	k.bases = append(k.bases, baseRef{folder: b.folder, number: b.number, at: b.info.At})
	k.mu.Lock()
	k.from = b.info.At
	k.mu.Unlock()
	return k.prune(ctx)
}

// owe notes why there is no newer base, and lets some time pass before the next attempt.
func (k *Keeper) owe(err error) error {
	k.pause, k.owed = k.cfg.Clock()+basePause.Milliseconds(), err
	return err
}

// finishBase writes what the base is made of, once that is there (B2).
func (k *Keeper) finishBase(ctx context.Context, b *base) error {
	for _, g := range b.info.Groups {
		name := b.folder + g.File + suffix
		if _, err := k.cfg.Store.Stat(ctx, name); errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("%w: %s does not contain %s", ErrLost, k.cfg.Store, name)
		} else if err != nil {
			return err
		}
	}
	raw, err := json.Marshal(&b.info)
	if err != nil {
		return err
	}
	return putPacked(ctx, k.cfg.Store, b.folder+baseName, func(w io.Writer) error {
		_, err := w.Write(raw)
		return err
	})
}

func (k *Keeper) beginDue(ctx context.Context) error {
	if !k.mends && k.until-k.from < BaseEvery.Milliseconds() && k.logged < baseLogBytes || k.cfg.Clock() < k.pause {
		return nil
	}
	b, err := k.openBase(ctx)
	if err != nil {
		return err
	}
	k.writeBase(ctx, b)
	return nil
}
