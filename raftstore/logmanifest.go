package raftstore

import (
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// manifestMarkerPrefix starts the name of the file that points to Pebble's current manifest.
const manifestMarkerPrefix = "marker.manifest."

// manifestFirstFS makes the name of a manifest durable before its marker exists. Pebble v2.1.7 syncs the
// directory only after both, and cannot open the log if a power loss keeps the marker alone.
type manifestFirstFS struct{ vfs.FS }

// Create implements vfs.FS.
func (m manifestFirstFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	if strings.HasPrefix(m.PathBase(name), manifestMarkerPrefix) {
		if err := durable.SyncDir(m.FS, m.PathDir(name)); err != nil {
			return nil, err
		}
	}

	return m.FS.Create(name, category)
}
