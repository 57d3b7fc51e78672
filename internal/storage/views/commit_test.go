package views

import (
	"bytes"
	"log/slog"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// lateTask does its work at the last possible moment: when it is awaited.
type lateTask func()

func (lateTask) isDone() bool { return false }

func (t lateTask) wait() { t() }

func TestLateCommitsWriteTheSameBytes(t *testing.T) {
	c := seeded(t)
	w := newWorld(t, 1, c)
	defer w.close()

	for range 1500 {
		w.act()
	}

	fs, journal := vfs.NewMem(), w.shards[0]

	v := &Views{cfg: Config{FS: fs, Dir: "views", Sources: w.sources()}, log: slog.New(slog.DiscardHandler), storeBroken: make(chan struct{})}
	db, err := v.openStore()
	must(t, err)

	startLate := func(write func() error) task {
		return lateTask(func() { must(t, write()) })
	}

	for mark := (watermark{}); mark.seq < journal.LastSeq(); {
		// So many followers leave each cache between none and three entries.
		p := newProjector(0, journal, db, mark, headsMax/(1+c.Intn(3)))
		must(t, p.exists.scan(db))
		must(t, p.exists.scan(db))

		for range 1 + c.Intn(40) {
			projectUncommitted(t, p, 1+c.Intn(10))
			must(t, p.awaitCommit())
			p.startCommit(startLate)
		}

		must(t, p.awaitCommit())
		mark = p.written
	}

	must(t, v.closeStore(db))

	if !bytes.Equal(content(t, fs), rebuilt(t, w)) {
		t.Fatal("the store differs from one that was rebuilt")
	}
}

func TestNurseryKeepsValuesAddedDuringACommit(t *testing.T) {
	t.Parallel()

	var buffer writeBuffer

	n := nursery{size: 2}
	key := func(i int) []byte { return appendCounts(nil, 0, customerScope(1, customerID(uint64(i)))) }
	add := func(from, until int) {
		for i := from; i < until; i++ {
			n.add(hashKey(key(i)), buffer.add(key(i), &sum{1}))
		}
	}

	n.flush()
	add(0, 3)
	n.committed()
	add(3, 10)

	for i := range 10 {
		if n.find(key(i)) == nil {
			t.Errorf("value %d was dropped before its commit", i)
		}
	}
}

func TestCommitPublishesAfterItsWrite(t *testing.T) {
	t.Parallel()

	journal := &madeJournal{record: newCustomerRecord}
	f := steppedFollower(t, journal)

	for _, isLockWanted := range []bool{false, true} {
		journal.last.Add(10)
		projectUncommitted(t, f.p, 10)

		if isLockWanted { // as by a rebuild, which must not wait for a second reader
			f.v.mu.Lock()
			must(t, f.commit(true))
			f.v.mu.Unlock()
		} else {
			must(t, f.commit(true))
		}

		var stored watermark

		f.v.mu.Lock() // waits for the write
		must(t, get(f.v.db, watermarkKey(0), &stored))
		f.v.mu.Unlock()

		if published, _ := f.v.Watermark(0); published != journal.LastSeq() || stored.seq != published {
			t.Errorf("published %d and stored %d, want %d", published, stored.seq, journal.LastSeq())
		}
	}
}
