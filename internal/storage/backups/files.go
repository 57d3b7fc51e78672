package backups

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// sum fingerprints the file list.
func (f *Folder) sum() string {
	var b strings.Builder
	for _, file := range f.Files {
		b.WriteString(file.Object)
		b.WriteByte('\n')
	}
	return b.String()
}

// putFiles uploads new files and returns the stored listings.
func (k *Keeper) putFiles(ctx context.Context, folders []Folder) (stored []Folder, err error) {
	k.archiveErr = nil
	for _, f := range folders {
		if f, err = k.putFolder(ctx, f); err != nil {
			return nil, err
		}
		stored = append(stored, f)
	}
	return stored, nil
}

// changed returns the folders that the next segment must list.
func (k *Keeper) changed(stored []Folder) (changed []Folder) {
	for _, f := range stored {
		if previous, known := k.listed[f.Name]; !known || previous != f.sum() {
			changed = append(changed, f)
		}
	}
	return changed
}

// putFolder uploads a folder's new files, skipping those that a finished job has deleted. It also
// skips unreadable archive segments and sets archiveErr, so that the log is still uploaded.
func (k *Keeper) putFolder(ctx context.Context, f Folder) (Folder, error) {
	stored := Folder{Name: f.Name}
	for _, file := range f.Files {
		name := filesFolder + file.Object + suffix
		if !k.objects[name] {
			err := k.putFile(ctx, name, &file)
			if isArchive(f.Name) && (isBroken(err) || errors.Is(err, archive.ErrUnavailable)) {
				k.archiveErr = fmt.Errorf("the archive cannot be backed up: %w", err)
				continue
			}
			if errors.Is(err, fs.ErrNotExist) {
				continue
			}
			if err != nil {
				return stored, err
			}
			k.objects[name] = true
		}
		stored.Files = append(stored.Files, file)
	}
	return stored, nil
}

func (k *Keeper) putFile(ctx context.Context, name string, file *File) error {
	f, err := file.Open()
	if err != nil {
		return err
	}
	err = putStream(ctx, k.cfg.Store, name, func(w io.Writer) error {
		if file.IndexAt > 0 {
			return writeSegmentFrames(w, f, file.IndexAt)
		}

		return writeFrame(w, copyFrom(f))
	})
	if err = errors.Join(err, f.Close()); err != nil {
		return fmt.Errorf("%s: %w", file.Name, err)
	}
	return nil
}

func (k *Keeper) putErasures(ctx context.Context) error {
	list, err := k.cfg.Erasures()
	if err != nil {
		return err
	}
	if list != nil {
		k.pendingErasures = list
	}
	if k.pendingErasures == nil {
		return nil
	}
	if err := putBytes(ctx, k.cfg.Store, erasuresName, k.pendingErasures); err != nil {
		return err
	}
	k.pendingErasures = nil
	return nil
}

// putTimeout limits a small upload, so that a retry can use a new connection.
const putTimeout = 2 * time.Minute

func putBytes(ctx context.Context, store blobstore.Store, name string, b []byte) error {
	ctx, cancel := context.WithTimeout(ctx, putTimeout)
	defer cancel()
	return store.Put(ctx, name, bytes.NewReader(b))
}
