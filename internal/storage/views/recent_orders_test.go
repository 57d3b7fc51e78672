package views

import (
	"context"
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/journal"
)

// steppedFollower opens views whose only follower runs when the test calls step.
func steppedFollower(t *testing.T, src Source) *follower {
	t.Helper()

	v, _ := openProjector(t, vfs.NewMem(), src)
	v.running, v.cfg.Scarce = t.Context(), func() bool { return false }
	t.Cleanup(func() { must(t, errors.Join(v.closeStore(v.db), v.lock.Close())) })

	v.followers = []*follower{newFollower(v, 0, src)}
	drain(v.followers[0])

	return v.followers[0]
}

func drain(f *follower) {
	for f.step() {
	}
}

func TestRecentOrdersMatchTheStore(t *testing.T) {
	t.Parallel()

	c := seeded(t)
	fromMemory, fromStore := 0, 0

	for round := range 12 {
		w := newWorld(t, 1, c)
		f := steppedFollower(t, w.shards[0])

		for range 200 {
			if c.Intn(150) == 0 {
				f.generation = -1 // a restart
				drain(f)
			}
			f.p.recent.size = 1 + round

			w.act()
			drain(f)

			project, name := uint32(1+c.Intn(testProjects)), fmt.Appendf(nil, "order-%d", c.Intn(5))
			checkOrder(t, f.v, project, name)

			if _, _, ok := f.v.visibleOrder(orderScope(project, name)); !ok {
				fromStore++
			} else if _, ok := f.p.recent.find(orderScope(project, name)); ok {
				fromMemory++
			}
		}

		if r := f.p.recent; len(r.young)+len(r.old) > 2*r.size {
			t.Errorf("%d orders, want at most %d", len(r.young)+len(r.old), 2*r.size)
		}
		w.close()
	}

	if fromMemory == 0 || fromStore == 0 {
		t.Errorf("%d orders from memory and %d from the store, want both", fromMemory, fromStore)
	}
}

func checkOrder(t *testing.T, v *Views, project uint32, name []byte) {
	t.Helper()

	want, err := v.storedOrder(orderScope(project, name))
	must(t, err)
	got, err := v.Order(project, name)
	must(t, err)

	if !reflect.DeepEqual(got, want) {
		t.Fatalf("%s = %v, want %v", name, got, want)
	}

	redeemed, err := v.HasRedemptions(project, name)
	if err != nil || redeemed != (len(want.Redemptions) > 0) {
		t.Fatalf("%s has redemptions = %v, %v, want those of %v", name, redeemed, err, want)
	}

	writes, _, err := v.OrderChanges(project, name)
	must(t, err)
	must(t, v.read(func(sn *snapshot) error {
		stored, err := sn.recordsOfOrder(orderScope(project, name), []class{classSales})
		if !slices.Equal(writes, stored) {
			t.Errorf("writes of %s = %v, want %v", name, writes, stored)
		}

		return err
	}))
}

func TestRecentOrderRejectsWhatItCannotHold(t *testing.T) {
	t.Parallel()

	for name, c := range map[string]struct{ stride, fit uint64 }{
		"children":          {1, orderRecordsMax - 1},
		"separate requests": {2, uint64(len(recentOrder{}.spans))},
		"distant records":   {math.MaxUint32, 2},
	} {
		var o recentOrder
		var want []Ref

		for seq := uint64(7); o.add(classSpend, seq); seq += c.stride {
			want = append(want, Ref{Seq: seq})
		}

		if got := o.records(endOfJournal).Redemptions; uint64(len(got)) != c.fit || !slices.Equal(got, want) {
			t.Errorf("%s: entries = %v, want %d: %v", name, got, c.fit, want)
		}
	}
}

// bufferCheckouts projects the orders "2" and "4" under a load that postpones their commit.
func bufferCheckouts(t *testing.T) (*follower, *madeJournal) {
	t.Helper()

	src := &madeJournal{record: newCustomerRecord}
	f := steppedFollower(t, src)

	f.throttle.rate = 2 * busyRate
	f.p.records, f.bufferedSince = 1, time.Now().Add(time.Hour)
	src.last.Store(4)
	f.step()

	return f, src
}

func TestRecentOrderNeedsNoCommit(t *testing.T) {
	t.Parallel()

	f, src := bufferCheckouts(t)

	got, ok := f.v.RecentOrder(t.Context(), 1, []byte("4"), 4)
	if committed, _ := f.v.Watermark(0); !ok || committed != 0 || !slices.Equal(got.Redemptions, []Ref{{Seq: 4}}) {
		t.Errorf("order = %v, %v at watermark %d, want record 4 at 0", got, ok, committed)
	}
	checkOrder(t, f.v, 1, []byte("4")) // other queries stay at the watermark

	src.last.Store(6)
	expired, cancel := context.WithCancel(t.Context())
	cancel()

	if got, ok := f.v.RecentOrder(expired, 1, []byte("6"), 6); ok {
		t.Errorf("order = %v before its record was projected", got)
	}

	f.unpublish()
	if got, ok := f.v.RecentOrder(t.Context(), 1, []byte("4"), 4); ok {
		t.Errorf("order = %v during a rebuild", got)
	}
}

func TestQueriesIncludeExposedRecords(t *testing.T) {
	t.Parallel()

	f, _ := bufferCheckouts(t)
	f.v.Expose(0, 4)

	if got, err := f.v.Order(1, []byte("4")); err != nil || len(got.Redemptions) != 1 {
		t.Errorf("order = %v, %v, want one redemption", got, err)
	}

	// The follower commits only for a waiter.
	var listed atomic.Bool
	var following sync.WaitGroup
	following.Go(func() {
		for !listed.Load() && f.step() {
		}
	})

	page, err := f.v.List(ListQuery{Project: 1, Limit: 10})
	listed.Store(true)
	following.Wait()

	if err != nil || len(page.Refs) != 2 {
		t.Errorf("list = %v, %v, want two redemptions", page.Refs, err)
	}
}

func TestHistoryDoesNotWaitForOwnOrders(t *testing.T) {
	t.Parallel()

	history := func(v *Views) error {
		_, err := v.CustomerPast(1, nil)
		return err
	}
	list := func(v *Views) error {
		_, err := v.List(ListQuery{Project: 1, Limit: 10})
		return err
	}

	for name, tc := range map[string]struct {
		expose    func(v *Views, shard int, seq uint64)
		query     func(*Views) error
		committed uint64
	}{
		"history after an own order":   {(*Views).ExposeOwnOrder, history, 0},
		"history after a shared order": {(*Views).Expose, history, 4},
		"list after an own order":      {(*Views).ExposeOwnOrder, list, 4},
	} {
		f, _ := bufferCheckouts(t)
		tc.expose(f.v, 0, 4)

		var isDone atomic.Bool
		var following sync.WaitGroup
		following.Go(func() {
			for !isDone.Load() && f.step() {
			}
		})

		err := tc.query(f.v)
		isDone.Store(true)
		following.Wait()

		if committed, _ := f.v.Watermark(0); err != nil || committed != tc.committed {
			t.Errorf("%s: committed = %d, %v, want %d", name, committed, err, tc.committed)
		}
	}
}

func TestExposedRecordDoesNotFailQueriesOnLowDisk(t *testing.T) {
	t.Parallel()

	f, _ := bufferCheckouts(t)
	f.v.Expose(0, 4)
	f.v.cfg.Scarce = func() bool { return true }

	if page, err := f.v.List(ListQuery{Project: 1, Limit: 10}); err != nil || len(page.Refs) != 0 {
		t.Errorf("list = %v, %v, want the empty list of the watermark", page.Refs, err)
	}
}

func TestConcurrentReadersFindTheirRecentOrders(t *testing.T) {
	t.Parallel()

	src := &madeJournal{record: func(seq uint64, rec *journal.Record) { checkoutRecord(seq, seq, rec) }}
	v, err := Open(Config{FS: vfs.NewMem(), Dir: "views", Sources: []Source{src}})
	must(t, err)
	defer closeViews(t, v)

	var readers sync.WaitGroup
	for range 8 {
		readers.Go(func() {
			for range 300 {
				tracks := v.followers[0].exists.Load().whole.Load()
				seq := src.last.Add(1)
				v.Notify(0)

				got, ok := v.RecentOrder(t.Context(), 1, strconv.AppendUint(nil, seq, 10), seq)
				if (ok || tracks) && !slices.Equal(got.Redemptions, []Ref{{Seq: seq}}) {
					t.Errorf("order %d = %v, %v", seq, got, ok)
				}
			}
		})
	}
	readers.Wait()
}
