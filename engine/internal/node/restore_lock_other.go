//go:build !unix

package node

import (
	"errors"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func lockDirectory(vfs.File) error { return errors.ErrUnsupported }
