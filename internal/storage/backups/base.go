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

// baseManifest is a base's manifest.
type baseManifest struct {
	Format int `json:"format"`
	Line
	Of      string                  `json:"of,omitempty"`   // see Config
	At      int64                   `json:"at"`             // see baseRef
	Until   int64                   `json:"until"`          // log time when the base was finished
	Next    uint64                  `json:"next,omitempty"` // next segment number at that time
	Secret  []byte                  `json:"secret"`
	Groups  []raftstore.BackupGroup `json:"groups"`
	Folders []Folder                `json:"folders"`
	Views   []Folder                `json:"views,omitempty"` // see B9
	// OneOff is Config.OneOff. It is nil in bases of v1.7.0 and earlier.
	OneOff *bool `json:"one_off,omitempty"`
}

// base is a set of snapshots being uploaded.
type base struct {
	folder string
	number uint64 // see baseRef
	info   baseManifest
	open   []*raftstore.OpenedSnapshot
	views  viewsUpload
	done   chan error // receives the upload's result
}

func (b *base) close() (err error) {
	for _, s := range b.open {
		err = errors.Join(err, s.Close())
	}
	b.open = nil
	b.views.close()
	return err
}

// begin starts a chain with its first base.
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

// openBase snapshots every group. The snapshots cover all segments written so far, so replay starts
// at the next one.
func (k *Keeper) openBase(ctx context.Context) (*base, error) {
	b := &base{done: make(chan error, 1), info: baseManifest{Format: format, Line: k.line, Of: k.cfg.Of(), Secret: k.cfg.Secret, OneOff: new(k.cfg.OneOff)}}
	b.views = k.openViews()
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

// writeBase copies the snapshots and the views in the background.
func (k *Keeper) writeBase(ctx context.Context, b *base) {
	k.writing, k.logged = b, 0
	k.work.Go(func() {
		var err error
		for i, s := range b.open {
			name := fmt.Sprintf("group-%08x", s.ID)
			err = putCompressed(ctx, k.cfg.Store, b.folder+name+suffix, func(w io.Writer) error {
				n, err := s.WriteTo(w)
				b.info.Groups[i].File, b.info.Groups[i].Bytes = name, n
				return err
			})
			if err != nil {
				break
			}
		}
		if err == nil {
			k.putViews(ctx, &b.views)
		}
		b.done <- err
	})
}

// settleBase finishes an uploaded base, or starts one that is due.
func (k *Keeper) settleBase(ctx context.Context, folders []Folder) error {
	if k.archiveErr != nil && k.Begins() {
		return k.archiveErr
	}
	if k.archiveErr != nil {
		return nil // a new base would be unusable (B8), but the last one and the log suffice
	}

	b := k.writing
	if b == nil {
		return k.beginDue(ctx)
	}
	select {
	case err := <-b.done:
		k.writing = nil
		if err = errors.Join(err, b.close()); err != nil {
			return k.failBase(fmt.Errorf("write the snapshots: %w", err))
		}
	default:
		return nil // log uploads continue meanwhile
	}
	// The snapshots predate this round, so the uploaded log already covers them.
	b.info.Folders, b.info.Until, b.info.Next = folders, k.until, k.next
	b.info.Views = k.settleViews(&b.views)
	if err := k.finishBase(ctx, b); err != nil {
		return k.failBase(err)
	}
	k.baseErr, k.repairing = nil, false
	k.bases = append(k.bases, baseRef{folder: b.folder, number: b.number, at: b.info.At})
	k.mu.Lock()
	k.from = b.info.At
	k.mu.Unlock()
	return k.prune(ctx)
}

// failBase records a failed base and delays the next attempt.
func (k *Keeper) failBase(err error) error {
	k.retryAt, k.baseErr = k.cfg.Clock()+baseRetryDelay.Milliseconds(), err
	return err
}

// finishBase writes the manifest after confirming that the snapshots exist (B2).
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
	return putCompressed(ctx, k.cfg.Store, b.folder+baseName, func(w io.Writer) error {
		_, err := w.Write(raw)
		return err
	})
}

func (k *Keeper) beginDue(ctx context.Context) error {
	if !k.repairing && k.until-k.from < BaseEvery.Milliseconds() && k.logged < baseLogBytes || k.cfg.Clock() < k.retryAt {
		return nil
	}
	b, err := k.openBase(ctx)
	if err != nil {
		return err
	}
	k.writeBase(ctx, b)
	return nil
}
