package main

import (
	"errors"
	"io/fs"
	"os"
)

// treeBytes returns the size of a directory. It skips what a running server deletes meanwhile.
func treeBytes(dir string) (total int64, err error) {
	err = fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = entry.Info()
		}

		switch {
		case err == nil:
			total += info.Size()
		case path != "." && errors.Is(err, fs.ErrNotExist):
			return nil
		}

		return err
	})

	return total, err
}
