package manifesttest

import (
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// CheckOrder fails the test if a store creates a marker before its manifest is durable. openAndClose runs
// twice on one disk, since each start writes a new manifest.
func CheckOrder(t testing.TB, openAndClose func(vfs.FS)) {
	t.Helper()

	const starts = 2

	var markers atomic.Int64

	disk := vfs.NewCrashableMem()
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

	for range starts {
		openAndClose(watched)
	}

	if got := markers.Load(); got < starts {
		t.Errorf("markers = %d, want at least %d", got, starts)
	}
}
