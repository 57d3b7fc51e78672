package raftstore

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/manifesttest"
)

func TestManifestIsDurableBeforeItsMarker(t *testing.T) {
	var proposals uint64

	manifesttest.CheckOrder(t, func(disk vfs.FS) {
		n := start(t, testConfig(t, disk, nil))
		mustPropose(t, n, proposals)
		mustClose(t, n)

		proposals++
	})
}
