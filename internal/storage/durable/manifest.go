package durable

import (
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// ManifestMarkerPrefix starts the name of the file that points to Pebble's current manifest.
const ManifestMarkerPrefix = "marker.manifest."

// ManifestFirstFS makes the name of a manifest durable before its marker exists. Pebble v2.1.7 syncs the
// directory only after both, and cannot open a store if a power loss keeps the marker alone.
func ManifestFirstFS(fs vfs.FS) vfs.FS { return manifestFirstFS{fs} }

type manifestFirstFS struct{ vfs.FS }

// Create implements vfs.FS.
func (m manifestFirstFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	if strings.HasPrefix(m.PathBase(name), ManifestMarkerPrefix) {
		if err := SyncDir(m.FS, m.PathDir(name)); err != nil {
			return nil, err
		}
	}

	return m.FS.Create(name, category)
}
