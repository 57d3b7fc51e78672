package raftstore

import (
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

func TestManifestIsDurableBeforeItsMarker(t *testing.T) {
	disk := vfs.NewCrashableMem()

	var markers atomic.Int64

	watched := errorfs.Wrap(disk, errorfs.InjectorFunc(func(op errorfs.Op) error {
		name := disk.PathBase(op.Path)
		if op.Kind != errorfs.OpCreate || !strings.HasPrefix(name, durable.ManifestMarkerPrefix) {
			return nil
		}

		markers.Add(1)

		manifest := disk.PathJoin(disk.PathDir(op.Path), name[strings.LastIndex(name, ".")+1:])
		if _, err := disk.CrashClone(vfs.CrashCloneCfg{}).Stat(manifest); err != nil {
			t.Errorf("after a power loss: %v", err)
		}

		return nil
	}))

	const starts = 2 // each writes a new manifest

	for i := range uint64(starts) {
		n := start(t, testConfig(t, watched, nil))
		mustPropose(t, n, i)
		mustClose(t, n)
	}

	if got := markers.Load(); got < starts {
		t.Errorf("markers = %d, want at least %d", got, starts)
	}
}
