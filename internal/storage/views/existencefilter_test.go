package views

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Until the filter is loaded, every checkout reads the store several times.
func TestIdleFollowerLoadsExistenceFilter(t *testing.T) {
	src := &madeJournal{record: newCustomerRecord}
	src.last.Store(100)
	v, p := openProjector(t, vfs.NewMem(), src)
	defer func() { must(t, v.closeStore(v.db)) }()
	projectSome(t, p, 100)

	restarted := newFollower(v, 0, src)
	v.followers = []*follower{restarted}
	for restarted.step() {
	}
	if !restarted.isReady() || !restarted.exists.Load().whole.Load() {
		t.Error("the follower went idle before it loaded the filter")
	}
}
