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

	"github.com/scrip-engine/scrip/internal/objects"
)

// sum tells one list from another.
func (f *Folder) sum() string {
	var b strings.Builder
	for _, file := range f.Files {
		b.WriteString(file.Object)
		b.WriteByte('\n')
	}
	return b.String()
}

// putFiles stores the files that are not in the place, and returns what it has now.
func (k *Keeper) putFiles(ctx context.Context, folders []Folder) (there []Folder, err error) {
	for _, f := range folders {
		if f, err = k.putFolder(ctx, f); err != nil {
			return nil, err
		}
		there = append(there, f)
	}
	return there, nil
}

// changed returns the folders that the next segment has to name.
func (k *Keeper) changed(there []Folder) (changed []Folder) {
	for _, f := range there {
		if was, known := k.listed[f.Name]; !known || was != f.sum() {
			changed = append(changed, f)
		}
	}
	return changed
}

// putFolder stores what is new in a folder, and returns what the place has of it. A file may be gone
// by now: the job that it was for is over.
func (k *Keeper) putFolder(ctx context.Context, f Folder) (Folder, error) {
	there := Folder{Name: f.Name}
	for _, file := range f.Files {
		name := filesFolder + file.Object + suffix
		if !k.objects[name] {
			err := k.putFile(ctx, name, &file)
			if errors.Is(err, fs.ErrNotExist) {
				continue
			}
			if err != nil {
				return there, err
			}
			k.objects[name] = true
		}
		there.Files = append(there.Files, file)
	}
	return there, nil
}

func (k *Keeper) putFile(ctx context.Context, name string, file *File) error {
	f, err := file.Open()
	if err != nil {
		return err
	}
	err = putPacked(ctx, k.cfg.Store, name, func(w io.Writer) error {
		_, err := io.Copy(w, struct{ io.Reader }{f})
		return err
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

// putTimeout bounds how long one small object may take: the next attempt finds another connection.
const putTimeout = 2 * time.Minute

func putBytes(ctx context.Context, store objects.Store, name string, b []byte) error {
	ctx, cancel := context.WithTimeout(ctx, putTimeout)
	defer cancel()
	return store.Put(ctx, name, bytes.NewReader(b))
}
