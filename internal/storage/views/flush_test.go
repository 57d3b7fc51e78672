package views

import (
	"errors"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/journal"
)

// remoteJournal counts every lookup by ID as a remote read.
type remoteJournal struct {
	Source
	untracked uint64
	reads     atomic.Uint64
}

func (j *remoteJournal) Event(id coupon.ID, rec *journal.Record) bool {
	j.reads.Add(1)

	return j.Source.Event(id, rec)
}

func (j *remoteJournal) SeqOf(id coupon.ID) (uint64, bool) { return seqOf(j.Source, id) }
func (j *remoteJournal) RemoteReads() uint64               { return j.reads.Load() }
func (j *remoteJournal) Untracked() uint64                 { return j.untracked }

// durableSeq returns the watermark that a crash would leave.
func durableSeq(t *testing.T, files *vfs.MemFS) uint64 {
	db, err := pebble.Open("views/db", &pebble.Options{FS: files.CrashClone(vfs.CrashCloneCfg{}), Logger: silent{}})
	must(t, err)

	var mark watermark
	must(t, errors.Join(get(db, watermarkKey(0), &mark), db.Close()))

	return mark.seq
}

func TestRemoteReadIsNotRepeatedAfterACrash(t *testing.T) {
	t.Parallel()

	w, files := newWorld(t, 1, seeded(t)), vfs.NewCrashableMem()
	defer w.close()

	journal := &remoteJournal{Source: w.shards[0]}

	v, err := Open(Config{FS: files, Dir: "views", Sources: []Source{journal}})
	must(t, err)
	defer closeViews(t, v)

	var last uint64
	for journal.reads.Load() == 0 {
		w.act()
		last = catchUp(t, v, w)[0]
	}

	await.Until(t, "the flush", func() bool { return durableSeq(t, files) == last })
}

func TestViewsThatStallDuringAStartServeTrackedRecords(t *testing.T) {
	t.Parallel()

	const unreadable = 50

	for name, c := range map[string]struct {
		untracked uint64
		want      error
	}{
		"later records are tracked": {unreadable - 1, nil},
		"one is not":                {unreadable, ErrNotReady},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1, seeded(t))
			defer w.close()
			w.acts(150)

			faulty := faultyJournal{w.shards[0], func(seq uint64) bool { return seq == unreadable }}

			v, err := Open(Config{FS: vfs.NewMem(), Dir: "views", Sources: []Source{&remoteJournal{Source: faulty, untracked: c.untracked}}})
			must(t, err)
			defer closeViews(t, v)

			await.Until(t, "several retries", func() bool { return v.followers[0].stall.failures.Load() > 3 })

			if _, err := v.HasOrder(1, []byte("new")); !errors.Is(err, c.want) {
				t.Errorf("error = %v, want %v", err, c.want)
			}
		})
	}
}
