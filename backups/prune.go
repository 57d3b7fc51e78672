package backups

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/blobstore"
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

// pruneFiles removes files that predate all retained bases and that none refers to. A segment may
// refer to newer ones.
func (k *Keeper) pruneFiles(ctx context.Context, chains []chain, oldest baseRef) error {
	named := map[string]bool{}
	for _, c := range chains {
		for _, b := range c.completeBases() {
			if b.at < oldest.at {
				continue
			}
			info, err := readBase(ctx, k.cfg.Store, b.folder)
			if err != nil {
				return err
			}
			for _, f := range info.Folders {
				for _, file := range f.Files {
					named[filesFolder+file.Object+suffix] = true
				}
			}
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
