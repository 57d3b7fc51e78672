package backups

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"strings"
)

// ViewsFolder starts the File.Object of each file of the views.
const ViewsFolder = "views/"

func isViewsObject(name string) bool { return strings.HasPrefix(name, filesFolder+ViewsFolder) }

// viewsUpload is the checkpoint of a base that is being written.
type viewsUpload struct {
	stores  []Folder
	release func() // nil once it was called

	missing  []File // not in the destination when the base began
	uploaded int    // of those
}

func (k *Keeper) openViews() (u viewsUpload) {
	if k.cfg.Views == nil {
		return u
	}

	u.stores, u.release = k.cfg.Views()

	for _, store := range u.stores {
		for _, file := range store.Files {
			if !k.objects[file.objectName()] {
				u.missing = append(u.missing, file)
			}
		}
	}

	return u
}

func (u *viewsUpload) close() {
	if u.release != nil {
		u.release()
		u.release = nil
	}
}

// putViews uploads the missing files. It may run beside Round. A failure only costs the base its views (B9).
func (k *Keeper) putViews(ctx context.Context, u *viewsUpload) {
	for _, file := range u.missing {
		if err := k.putFile(ctx, file.objectName(), &file); err != nil {
			if ctx.Err() == nil {
				k.cfg.Log.Warn("the backup has no views, so a restore builds them", "error", err)
			}

			return
		}

		u.uploaded++
	}
}

// settleViews records the uploaded files, and returns the listing if it is complete.
func (k *Keeper) settleViews(u *viewsUpload) []Folder {
	for _, file := range u.missing[:u.uploaded] {
		k.objects[file.objectName()] = true
	}

	if u.uploaded < len(u.missing) {
		return nil
	}

	return u.stores
}

// removeBrokenViews deletes the damaged files of the views. Unlike an archive segment, such a file may no
// longer exist on the node, and every later check would report it again.
func (k *Keeper) removeBrokenViews(ctx context.Context) error {
	for _, broken := range k.cfg.Broken {
		if !isViewsObject(broken.Name) {
			continue
		}

		if err := k.cfg.Store.Remove(ctx, broken.Name); err != nil {
			return err
		}
	}

	return nil
}

// OpenObject opens the content of a File.Object in Views.
func (p *Point) OpenObject(ctx context.Context, object string) (io.ReadCloser, error) {
	file := File{Object: object}

	return getCompressed(ctx, p.store, file.objectName())
}

// checkViews reports the missing files of a base's views, each once. The base stays restorable.
func (v *verifier) checkViews(ref *baseRef, stores []Folder) error {
	for _, store := range stores {
		for _, file := range store.Files {
			name := file.objectName()
			if err := v.readIfNew(name); err != nil {
				return err
			}

			if _, isKnown := v.files[hashOf(name)]; isKnown {
				continue
			}

			if v.isGone(ref.folder + baseName) {
				return nil // pruned concurrently
			}

			v.files[hashOf(name)] = false
			v.record(name, fmt.Errorf("a restore would have to build the views: %w", fs.ErrNotExist))
		}
	}

	return nil
}

func listedBytes(stores []Folder) (total int64) {
	for _, store := range stores {
		for _, file := range store.Files {
			total += file.Bytes
		}
	}

	return total
}
