package backups

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// clockSlack allows for clock skew between the store and the server.
const clockSlack = 24 * time.Hour

// prune removes everything before the newest base that is older than Config.Keep. This Keeper's
// chain is the newest.
func (k *Keeper) prune(ctx context.Context) error {
	if k.cfg.Keep == 0 {
		return nil
	}
	chains, err := listChains(ctx, k.cfg.Store)
	if err != nil {
		return err
	}
	oldest := k.until - k.cfg.Keep.Milliseconds()
	first, base := -1, baseRef{}
	for i := range chains {
		for _, b := range chains[i].completeBases() {
			if b.at <= oldest {
				first, base = i, b
			}
		}
	}
	if first < 0 {
		return nil // nothing is that old
	}
	var gone []string
	for _, c := range chains[:first] {
		gone = append(gone, c.all...)
	}
	// Remove bases first, so that no restore starts from one without its log.
	for _, b := range chains[first].bases {
		if b.number < base.number || b.number == base.number && b.at < base.at {
			gone = append(gone, b.parts...)
			k.bases = slices.DeleteFunc(k.bases, func(old baseRef) bool { return old.folder == b.folder })
		}
	}
	for _, s := range chains[first].segments {
		if s.number < base.number {
			gone = append(gone, s.name)
		}
	}
	if err := k.cfg.Store.Remove(ctx, gone...); err != nil {
		return fmt.Errorf("remove old backups: %w", err)
	}
	return k.pruneFiles(ctx, chains[first:], base)
}

// pruneFiles removes files that predate all retained bases and that nothing retained lists.
func (k *Keeper) pruneFiles(ctx context.Context, chains []chain, oldest baseRef) error {
	named := map[string]bool{}
	for i := range chains {
		if err := chains[i].addListedFiles(ctx, k.cfg.Store, oldest, named); err != nil {
			return err
		}
	}
	files, err := k.cfg.Store.List(ctx, filesFolder)
	if err != nil {
		return err
	}
	before := time.UnixMilli(oldest.at).Add(-clockSlack)
	for _, f := range files {
		if named[f.Name] || !f.At.Before(before) {
			continue
		}
		delete(k.objects, f.Name)
		if err := k.cfg.Store.Remove(ctx, f.Name); err != nil {
			return fmt.Errorf("remove old files: %w", err)
		}
	}
	return nil
}

// addListedFiles adds to named the files that the chain still lists, except some newer than oldest.
func (c *chain) addListedFiles(ctx context.Context, store blobstore.Store, oldest baseRef, named map[string]bool) error {
	add := func(folders []Folder) {
		for _, f := range folders {
			for _, file := range f.Files {
				named[file.objectName()] = true
			}
		}
	}

	var first, next uint64 // the segments written during the upload of oldest, if it is in this chain

	for _, b := range c.completeBases() {
		if b.at < oldest.at {
			continue
		}

		info, err := readBase(ctx, store, b.folder)
		if err != nil {
			return err
		}

		add(info.Folders)
		add(info.Views)
		if b.folder == oldest.folder {
			first, next = b.number, info.Next
		}
	}

	for _, ref := range c.segmentsWithOldFiles(first, next) {
		s, err := readSegment(ctx, store, ref.name)
		if isBroken(err) {
			continue // no restore can use its listing
		}
		if err != nil {
			return err
		}

		add(s.Folders)
	}

	return nil
}

// segmentsWithOldFiles returns the segments from first on that can introduce an old file which no
// base lists, so that pruning need not read the whole log. These are the segments before next, when
// the oldest base took its listing, and the first of each writer: a node that leads again lists its
// own archive, and reuses the objects that it once uploaded.
func (c *chain) segmentsWithOldFiles(first, next uint64) (refs []segmentRef) {
	writers := map[string]bool{}

	for _, ref := range c.segments {
		if ref.number < first {
			continue
		}

		writer := ref.name[strings.LastIndexByte(ref.name, '-'):]
		if ref.number < next || !writers[writer] {
			refs = append(refs, ref)
		}

		writers[writer] = true
	}

	return refs
}

func readBase(ctx context.Context, store blobstore.Store, folder string) (*baseManifest, error) {
	raw, err := readObject(ctx, store, folder+baseName)
	if err != nil {
		return nil, err
	}
	info := &baseManifest{}
	if err := json.Unmarshal(raw, info); err != nil {
		return nil, fmt.Errorf("%w: %s: %w", ErrDamaged, folder+baseName, err)
	}
	if info.Format > format {
		return nil, fmt.Errorf("%s has format %d, but this binary supports %d: upgrade Scrip", folder, info.Format, format)
	}
	return info, nil
}
