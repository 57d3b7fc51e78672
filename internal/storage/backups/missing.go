package backups

import (
	"context"
	"fmt"
	"io/fs"
	"slices"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// Uploads succeed even if earlier objects were deleted, so the Keeper lists them periodically.

// checkMissing returns ErrLost with a BrokenError if any of the chain's bases, the log after the newest
// one, or an auxiliary file is missing.
func (k *Keeper) checkMissing(ctx context.Context) error {
	k.listedAt = k.cfg.Clock()
	if len(k.bases) == 0 {
		return nil // finishBase checks the first base
	}
	bases, err := k.cfg.Store.List(ctx, k.chain+"/"+baseFolder+"/")
	if err != nil {
		return err
	}
	c := chainFrom(k.chain, bases)
	for _, b := range k.bases {
		if !slices.ContainsFunc(c.bases, func(stored baseRef) bool { return stored.folder == b.folder && k.isComplete(&stored) }) {
			return k.lostError(b.folder)
		}
	}
	if err := k.checkSegments(ctx, k.bases[len(k.bases)-1].number); err != nil {
		return err
	}
	files, err := k.cfg.Store.List(ctx, filesFolder)
	if err != nil {
		return err
	}
	stored := make(map[string]bool, len(files))
	for _, f := range files {
		stored[f.Name] = true
	}
	for name := range k.objects {
		if !stored[name] {
			return k.lostError(name)
		}
	}
	return nil
}

// checkSegments checks the segments numbered from onward, listing only their common prefix.
func (k *Keeper) checkSegments(ctx context.Context, from uint64) error {
	if from >= k.next {
		return nil // nothing has happened since
	}
	first, last := segmentPrefix(k.chain, from), segmentPrefix(k.chain, k.next-1)
	same := 0
	for same < len(first) && first[same] == last[same] {
		same++
	}
	log, err := k.cfg.Store.List(ctx, first[:same])
	if err != nil {
		return err
	}
	for _, s := range chainFrom(k.chain, log).segments {
		if s.number == from {
			from++
		}
	}
	if from < k.next {
		return k.lostError(segmentPrefix(k.chain, from))
	}
	return nil
}

func chainFrom(name string, all []blobstore.Object) *chain {
	c := &chain{name: name}
	for _, o := range all {
		c.add(o.Name, o.Name[len(name)+1:])
	}
	return c
}

// isComplete reports whether a base of this chain has all its parts.
func (k *Keeper) isComplete(b *baseRef) bool { return b.complete && len(b.parts) > len(k.cfg.Groups) }

func (k *Keeper) lostError(name string) error {
	return fmt.Errorf("%w: %w", ErrLost, &BrokenError{Name: name, Err: fmt.Errorf("%s does not contain %s: %w", k.cfg.Store, name, fs.ErrNotExist)})
}
