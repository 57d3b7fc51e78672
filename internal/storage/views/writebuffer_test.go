package views

import (
	"bytes"
	"encoding/binary"
	"log/slog"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// Without this an older value may win over a newer one, or a key that was deleted may
// come back, when both are in one commit; or only when commits are so large that Pebble
// keeps them apart.
func TestWriteBufferWritesTheLatestOfEachKey(t *testing.T) {
	c := seeded(t)
	v := &Views{cfg: Config{FS: vfs.NewMem(), Dir: "views", Sources: []Source{new(madeJournal)}}, log: slog.New(slog.DiscardHandler), storeBroken: make(chan struct{})}
	db, err := v.openStore()
	must(t, err)
	defer func() { must(t, v.closeStore(db)) }()
	want := map[string][]byte{string(metaKey()): nil, string(indexStampKey(0)): {indexOfDuplicates, 0}, string(laterIndexStampKey(0)): {indexVersion, 0}}
	var d writeBuffer
	for _, size := range []int{0, 1, 10, 1000, 2 * ingestKeysMin, 10} {
		for range size {
			// Of different lengths, and some with the same first 16 bytes.
			key := binary.BigEndian.AppendUint32([]byte{keyList, 0, 0}, uint32(c.Intn(1+size/2)))
			key = append(key, make([]byte, c.Intn(3)*7)...)
			key = append(key, byte(c.Intn(2)))
			marked := sum{int64(c.Intn(4))}
			if d.add(key, &marked); marked.marked == 0 {
				delete(want, string(key))
			} else {
				want[string(key)] = marked.appendTo(nil)
			}
		}
		must(t, d.commit(db))
		checkStore(t, db, want)
	}
}

func checkStore(t *testing.T, db *pebble.DB, want map[string][]byte) {
	t.Helper()
	it, err := db.NewIter(nil)
	must(t, err)
	keys := slices.Sorted(maps.Keys(want))
	n := 0
	for ok := it.First(); ok; ok = it.Next() {
		if n == len(keys) || keys[n] != string(it.Key()) || n > 0 && !bytes.Equal(want[keys[n]], it.Value()) {
			t.Fatalf("key %d of %d is %x = %x", n, len(keys), it.Key(), it.Value())
		}
		n++
	}
	must(t, it.Close())
	if n != len(keys) {
		t.Fatalf("%d keys, want %d", n, len(keys))
	}
}

// Without this records are in no list until the next come, or a caller waits for a
// second, or each redemption is written by itself while they are many.
func TestProjectionsAreFlushedInTime(t *testing.T) {
	f := func(what string, rate float64, behind, wanted uint64, age time.Duration, want bool) {
		t.Helper()
		v := &Views{cfg: Config{Sources: []Source{new(madeJournal)}}}
		f := newFollower(v, 0, nil)
		f.p = newProjector(0, nil, nil, watermark{seq: 10}, 1)
		f.throttle.rate = rate
		if wanted > 0 {
			f.waiting.Store(1)
			f.wanted = wanted
		}
		f.bufferedSince = time.Now().Add(-age)
		if got := f.due(10 + behind); got != want {
			t.Errorf("%s: %v", what, got)
		}
	}
	const never = -time.Hour // however slow the machine
	f("idle", busyRate, 0, 0, never, true)
	f("a backlog", 0, 1, 0, never, false)
	f("a long backlog", 0, 1, 0, bufferedMax, true)
	f("busy", 2*busyRate, 0, 0, never, false)
	f("busy for long", 2*busyRate, 0, 0, bufferedMax, true)
	f("the awaited record is projected", 2*busyRate, 1, 10, never, true)
	f("the awaited record is next", 2*busyRate, 1, 11, never, false)
	f("the awaited record is not in the journal", 2*busyRate, 0, 11, never, true)
}
