package pace

import (
	"errors"
	"fmt"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// freeStepBytes takes a disk a few milliseconds to trim.
const freeStepBytes = 8 << 20

// Free closes a removed file. While mayRest returns true, it first frees the file's space in steps, for the
// reason that [Share.Compactions] frees one table at a time. The file must have no other reader.
func Free(removed vfs.File, mayRest func() bool) error {
	return errors.Join(shrink(removed, mayRest), removed.Close())
}

func shrink(f vfs.File, mayRest func() bool) error {
	if isInMemory := f.Fd() == vfs.InvalidFd; isInMemory {
		return nil
	}

	info, err := f.Stat()
	if err != nil {
		return err
	}

	for size := info.Size() - freeStepBytes; size > 0 && mayRest(); size -= freeStepBytes {
		if err := truncate(f.Fd(), size); err != nil {
			return fmt.Errorf("truncate %s: %w", info.Name(), err)
		}
		if err := f.Sync(); err != nil {
			return err
		}

		time.Sleep(restMax)
	}

	return nil
}
