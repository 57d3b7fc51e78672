package views

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"reflect"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// upgradeTest is a store that an earlier release has left.
type upgradeTest struct {
	*world
	fs *vfs.MemFS
}

func newUpgradeTest(t *testing.T, shards int) upgradeTest {
	u := upgradeTest{newWorld(t, shards, seeded(t)), vfs.NewCrashableMem()}
	t.Cleanup(u.close)
	u.acts(400)

	v := open(t, u.fs, u.world)
	catchUp(t, v, u.world)
	closeViews(t, v)

	return u
}

func (w *world) acts(n int) {
	for range n {
		w.act()
	}
}

func (u upgradeTest) edit(change func(db *pebble.DB)) {
	db, err := pebble.Open("views/db", &pebble.Options{FS: u.fs, Logger: silent{}})
	must(u.t, err)

	change(db)
	must(u.t, errors.Join(db.Flush(), db.Close()))
}

// setReports gives the reports another version, and values that this release cannot decode.
func (u upgradeTest) setReports(version byte) {
	u.edit(func(db *pebble.DB) {
		must(u.t, db.Set(metaKey(), []byte{version, byte(len(u.shards))}, nil))

		it, err := db.NewIter(nil)
		must(u.t, err)

		for ok := it.First(); ok; ok = it.Next() {
			if bytes.Contains(reportKinds(), it.Key()[:1]) {
				must(u.t, db.Set(it.Key(), []byte{0x80}, nil))
			}
		}
		must(u.t, it.Close())
	})
}

// asV150 removes the keys that v1.5.0 does not write.
func (u upgradeTest) asV150() {
	u.setReports(reportsOfV150)
	u.edit(func(db *pebble.DB) {
		must(u.t, db.DeleteRange([]byte{keyStamp}, []byte{keyStamp + 1}, nil))
		must(u.t, db.DeleteRange([]byte{keyItemsBack + 1}, []byte{0xff}, nil))
	})
}

// withIndexOfV160 removes the keys that v1.6.0 does not write.
func (u upgradeTest) withIndexOfV160() {
	u.edit(func(db *pebble.DB) {
		for shard := range u.shards {
			must(u.t, db.Delete(laterIndexStampKey(shard), nil))
		}
		must(u.t, db.DeleteRange([]byte{keyReversal}, []byte{0xff}, nil))
	})
}

func (u upgradeTest) asV160() {
	u.withIndexOfV160()
	u.setReports(reportsOfV150)
}

func (u upgradeTest) asV140() {
	u.asV150()
	u.setReports(reportsOfV140)
}

func (u upgradeTest) open(fs vfs.FS, hasRoom func(uint64) bool) *Views {
	v, err := Open(Config{FS: fs, Dir: "views", Sources: u.sources(), DeferReports: true, HasRoom: hasRoom})
	must(u.t, err)
	u.t.Cleanup(func() { closeViews(u.t, v) })

	return v
}

// openHeld opens views whose upgrade does not begin until release is called.
func (u upgradeTest) openHeld() (v *Views, release func()) {
	held, release := context.WithCancel(u.t.Context())

	return u.open(u.fs, func(uint64) bool {
		<-held.Done()
		return true
	}), release
}

// finish checks that the upgrade ends with one store, which equals a rebuilt one.
func (u upgradeTest) finish(v *Views, fs vfs.FS) {
	u.t.Helper()

	<-v.upgrade.done
	catchUp(u.t, v, u.world)
	closeViews(u.t, v)

	if !bytes.Equal(content(u.t, fs), rebuilt(u.t, u.world)) {
		u.t.Error("the upgraded store differs from a rebuilt one")
	}
	if names, err := fs.List("views"); err != nil || len(names) != 2 {
		u.t.Errorf("directory = %v, %v, want the lock and one store", names, err)
	}
}

// checkoutReads returns the results of the queries that decide amounts.
func checkoutReads(v *Views, w *world) (results []any) {
	catchUp(w.t, v, w)

	add := func(result any, err error) {
		must(w.t, err)
		results = append(results, result)
	}

	for project := uint32(1); project <= testProjects; project++ {
		add(v.Order(project, []byte("order-1")))
		add(v.HasRedemptions(project, []byte("order-2")))
		add(v.List(ListQuery{Kind: Transactions, Project: project, Descending: true, Limit: 20}))
	}

	for _, id := range w.customers {
		add(v.CustomerPast(w.projectOf[id], []byte("order-3"), id))
		add(v.Codes(CodeQuery{Project: w.projectOf[id], Holder: id, Limit: 20}))
	}

	return results
}

func reportErrors(v *Views) map[string]error {
	errs := map[string]error{}

	_, _, errs["Rollup"] = v.Rollup(RollupQuery{Project: 1, From: minuteMillis, Until: 2 * minuteMillis, Minutes: 1})
	_, _, errs["Spans"] = v.Spans(1, 0, []int64{minuteMillis, 2 * minuteMillis})
	_, _, _, errs["ByCampaign"] = v.ByCampaign(1, nil, 0, minuteMillis)
	_, _, errs["Liability"] = v.Liability(LiabilityQuery{Project: 1})
	_, errs["Takings"] = v.Takings(1, 0, minuteMillis)
	errs["EachResult"] = v.EachResult(nil, nil)

	return errs
}

func wantReports(t *testing.T, v *Views, want error) {
	t.Helper()

	for query, err := range reportErrors(v) {
		if !errors.Is(err, want) {
			t.Errorf("%s = %v, want %v", query, err, want)
		}
	}
}

func TestIndexServesThroughoutAnUpgrade(t *testing.T) {
	for name, test := range map[string]struct {
		shards  int
		outdate func(upgradeTest)
		reports error
	}{
		"v1.4.0":               {1, upgradeTest.asV140, ErrNotReady},
		"v1.4.0, three shards": {3, upgradeTest.asV140, ErrNotReady},
		"v1.5.0":               {1, upgradeTest.asV150, ErrNotReady},
		"v1.6.0":               {1, upgradeTest.asV160, ErrNotReady},
		"other index":          {1, upgradeTest.withIndexOfV160, nil},
		"other reports":        {1, func(u upgradeTest) { u.setReports(reportsVersion + 1) }, ErrNotReady},
	} {
		t.Run(name, func(t *testing.T) {
			u := newUpgradeTest(t, test.shards)
			test.outdate(u)

			reference := u.open(vfs.NewMem(), nil)
			v, release := u.openHeld()
			if !v.followers[0].isReady() {
				t.Fatal("the index was discarded")
			}

			sell := func() {
				for range 20 {
					u.acts(10)
					if got, want := checkoutReads(v, u.world), checkoutReads(reference, u.world); !reflect.DeepEqual(got, want) {
						t.Fatalf("reads = %v, want %v", got, want)
					}
				}
			}

			sell()
			wantReports(t, v, test.reports)

			release()
			sell()

			must(t, v.WaitForReports(t.Context(), 0, 0))
			wantReports(t, v, nil)

			sell()
			u.finish(v, u.fs)
		})
	}
}

func TestNewStoreServesItsIndexFirst(t *testing.T) {
	t.Parallel()

	w, fs := newWorld(t, 1, seeded(t)), vfs.NewMem()
	defer w.close()
	w.acts(200)

	complete := open(t, vfs.NewMem(), w)
	defer closeViews(t, complete)
	catchUp(t, complete, w)

	held, release := context.WithCancel(t.Context())
	defer release()

	hasRoom := func(uint64) bool {
		<-held.Done()
		return true
	}

	v, err := Open(Config{FS: fs, Dir: "views", Sources: w.sources(), DeferReports: true, IndexFirst: true, HasRoom: hasRoom})
	must(t, err)
	catchUp(t, v, w)

	wantReports(t, v, ErrNotReady)
	if !reflect.DeepEqual(checkoutReads(v, w), checkoutReads(complete, w)) {
		t.Error("checkouts read other results than from a complete store")
	}

	release()
	must(t, v.WaitForReports(t.Context(), 0, 0))
	closeViews(t, v)

	if !bytes.Equal(content(t, fs), rebuilt(t, w)) {
		t.Error("the store differs from one built at once")
	}
}

func TestUnknownIndexIsDiscarded(t *testing.T) {
	for name, change := range map[string]func(upgradeTest){
		"older": func(u upgradeTest) {
			u.asV150()
			u.setReports(reportsOfV140 - 1)
		},
		"newer": func(u upgradeTest) {
			stamp := indexStamp{version: indexVersion + 1, seq: u.shards[0].LastSeq()}
			setRaw(u.t, u.fs, indexStampKey(0), stamp.appendTo(nil))
		},
	} {
		t.Run(name, func(t *testing.T) {
			u := newUpgradeTest(t, 1)
			change(u)

			v, _ := u.openHeld()
			if n := v.rebuilds.Load(); n != 1 {
				t.Fatalf("rebuilds = %d, want 1", n)
			}
			u.finish(v, u.fs)
		})
	}
}

func TestUpgradeWaitsForDiskSpace(t *testing.T) {
	u := newUpgradeTest(t, 1)
	u.asV140()

	var hasRoom atomic.Bool
	v := u.open(u.fs, func(uint64) bool { return hasRoom.Load() })
	u.acts(50)
	checkoutReads(v, u.world)
	closeViews(t, v)

	// v1.4.0 must not take the dropped reports for its own.
	u.edit(func(db *pebble.DB) {
		var meta storeMeta
		if err := get(db, metaKey(), &meta); err != nil || meta.reports != noReports {
			t.Errorf("version of the reports = %d, %v, want %d", meta.reports, err, noReports)
		}
	})

	v = u.open(u.fs, func(uint64) bool { return hasRoom.Load() })
	await.Until(t, "the upgrade lacks room", v.upgrade.lacksRoom.Load)
	wantReports(t, v, ErrNoRoom)
	checkoutReads(v, u.world)

	hasRoom.Store(true)
	u.finish(v, u.fs)
}

func TestDamageDuringAnUpgradeRebuildsTheStore(t *testing.T) {
	u := newUpgradeTest(t, 1)
	u.asV140()

	v, release := u.openHeld()
	v.damaged(0, errFormat)
	release()

	u.finish(v, u.fs)
}

// openIdle opens views without their goroutines, so that the test decides the order of events.
func (u upgradeTest) openIdle() *Views {
	cfg := Config{FS: u.fs, Dir: "views", Sources: u.sources(), DeferReports: true, Scarce: func() bool { return false }}

	v := &Views{cfg: cfg, log: slog.New(slog.DiscardHandler)}
	v.running, v.stop = context.WithCancel(u.t.Context())
	v.followers = []*follower{newFollower(v, 0, u.shards[0])}

	must(u.t, v.open())
	u.t.Cleanup(func() { closeViews(u.t, v) })
	v.followers[0].step()

	return v
}

func TestSwitchIncludesBufferedRecords(t *testing.T) {
	u := newUpgradeTest(t, 1)
	u.asV140()

	v := u.openIdle()
	f, outdated := v.followers[0], v.db

	r, err := v.openReplacement()
	must(t, err)
	must(t, v.fill(r))

	u.acts(50)
	last := u.shards[0].LastSeq()

	f.throttle.rate = 2 * busyRate // a busy follower defers its commit
	for f.projected.Load() < last {
		f.step()
	}

	must(t, errors.Join(v.switchTo(r), outdated.Close()))

	if seq, _ := v.Watermark(0); seq != last {
		t.Fatalf("watermark = %d, want %d", seq, last)
	}
	if got, want := checkoutReads(v, u.world), checkoutReads(u.open(vfs.NewMem(), nil), u.world); !reflect.DeepEqual(got, want) {
		t.Errorf("reads = %v, want %v", got, want)
	}
}

func TestReplacementResumesOnlyItsOwnHistory(t *testing.T) {
	u := newUpgradeTest(t, 1)
	u.asV140()
	v := u.openIdle()

	r, err := v.openReplacement()
	must(t, err)
	must(t, errors.Join(r.shards[0].advance(100), r.commit(), v.closeStore(r.db)))

	r, err = v.openReplacement()
	must(t, err)

	mark := &r.shards[0].p.mark
	if mark.seq != 100 {
		t.Errorf("resumed at record %d, want 100", mark.seq)
	}

	mark.check++
	must(t, errors.Join(r.commit(), v.closeStore(r.db)))

	if err := v.tryUpgrade(); !errors.Is(err, errDiverged) {
		t.Fatalf("first attempt = %v, want %v", err, errDiverged)
	}
	must(t, v.tryUpgrade())
}

func TestCrashDuringAnUpgradeKeepsTheIndex(t *testing.T) {
	u := newUpgradeTest(t, 1)
	u.asV140()

	crashes := &crasher{mem: u.fs, c: suite.Rand(t), left: 30}
	v := u.open(errorfs.Wrap(u.fs, crashes), nil)
	<-v.upgrade.done
	switched := u.fs.CrashClone(vfs.CrashCloneCfg{})
	closeViews(t, v)

	// The process ended after deleting the outdated store, before its replacement was moved.
	must(t, u.fs.Rename("views/db", "views/next"))

	for i, disk := range append(crashes.taken, switched, u.fs) {
		v := u.open(disk, nil)
		if !v.followers[0].isReady() {
			t.Errorf("crash %d: the index was lost", i)
		}
		u.finish(v, disk)
	}
}
