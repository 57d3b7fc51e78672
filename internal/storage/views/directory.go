package views

import (
	"errors"
	"io/fs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// Subdirectories of Config.Dir.
const (
	mainDir = "db"
	// replacementDir holds a replacement. An open store cannot be moved, so it also serves from there
	// until it is closed.
	replacementDir = "next"
	// trashDir holds a store during its deletion, so that a crash leaves no partial one in use.
	trashDir = "old"
)

func (v *Views) path(name string) string { return v.cfg.FS.PathJoin(v.cfg.Dir, name) }

// storeDir returns the directory of the store that serves queries.
func (v *Views) storeDir() string {
	if v.replaced {
		return v.path(replacementDir)
	}

	return v.path(mainDir)
}

// removeStore deletes a closed store, if it exists.
func (v *Views) removeStore(name string) error {
	files := v.cfg.FS

	if err := files.RemoveAll(v.path(trashDir)); err != nil {
		return err
	}
	if err := v.moveStore(name, trashDir); err != nil {
		return err
	}

	return files.RemoveAll(v.path(trashDir))
}

// moveStore durably renames a closed store, if it exists.
func (v *Views) moveStore(from, to string) error {
	if _, err := v.cfg.FS.Stat(v.path(from)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}

	if err := v.cfg.FS.Rename(v.path(from), v.path(to)); err != nil {
		return err
	}

	return durable.SyncDir(v.cfg.FS, v.cfg.Dir)
}

// promoteReplacement moves a replacement to mainDir if its predecessor is gone. No store may be open.
func (v *Views) promoteReplacement() error {
	if _, err := v.cfg.FS.Stat(v.path(mainDir)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}

	return v.moveStore(replacementDir, mainDir)
}
