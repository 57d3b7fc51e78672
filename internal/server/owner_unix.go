//go:build unix

package server

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

// RestoreOwner chowns root's files under path to the data directory's owner, so the service still
// starts after `sudo scrip keys rotate`. Permission errors are ignored.
func RestoreOwner(data, path string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	info, err := os.Stat(data)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	owner, ok := info.Sys().(*syscall.Stat_t)
	if !ok || owner.Uid == 0 {
		return nil
	}
	err = filepath.WalkDir(path, func(file string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		// Skip hard links, which could point at system files.
		if has, ok := info.Sys().(*syscall.Stat_t); !ok || has.Uid != 0 || !d.IsDir() && has.Nlink > 1 {
			return nil
		}
		return os.Lchown(file, int(owner.Uid), int(owner.Gid))
	})
	if errors.Is(err, fs.ErrPermission) {
		return nil
	}
	return err
}
