package views

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// digestOf hashes the keys of some kinds, with their values.
func digestOf(t *testing.T, v *Views, kinds []byte) string {
	it, err := v.db.NewIter(nil)
	must(t, err)

	var all []byte
	for ok := it.First(); ok; ok = it.Next() {
		if slices.Contains(kinds, it.Key()[0]) {
			all = fmt.Appendf(all, "%x=%x\n", it.Key(), it.Value())
		}
	}
	must(t, it.Close())

	return fmt.Sprintf("%.8x", sha256.Sum256(all))
}

// An upgrade keeps the stored index, so a new report must not change it. If you change the commands
// that a world generates, record the digests before you change the projector.
func TestIndexLayoutIsStable(t *testing.T) {
	w := newWorld(t, 2, seededChance{rand.New(rand.NewPCG(1, 1))})
	defer w.close()
	for range 1500 {
		w.act()
	}

	v := open(t, vfs.NewMem(), w)
	defer closeViews(t, v)
	catchUp(t, v, w)

	for want, kinds := range map[string][]byte{
		"7bbd623819462b25": {keyList, keyCode, keyCounts, keyReturned}, // as written by v1.5.0
		"ed16dcd861e4f329": {keyRepeated, keyDuplicates, keyShared},
	} {
		if got := digestOf(t, v, kinds); got != want {
			t.Errorf("digest of key kinds %x = %s, want %s; see indexVersion", kinds, got, want)
		}
	}
}
