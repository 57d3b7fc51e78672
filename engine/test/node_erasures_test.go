package test

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// The file with the erasures, and the bytes of its header and of each entry.
const erasuresFile, erasuresHeader, erasuresEntry = "erasures", 24, 24

// listed returns the IDs of the customers on the erasure list of a directory.
func (w *world) listed(dir string) []string {
	w.t.Helper()
	list, torn, err := node.ReadErasures(w.fs, w.fs.PathJoin(dir, erasuresFile), node.ErasureTag(w.core.Secret))
	w.ok(err)
	if torn {
		w.t.Error("the list is torn")
	}
	var ids []string
	for _, f := range list {
		if isCustomer := f.ID.Slot != node.RevokedKeySlot; isCustomer {
			ids = append(ids, w.domain.CustomerID(f.ID))
		}
	}
	slices.Sort(ids)
	return ids
}

// dataKey is the key of a customer's profile.
func (w *world) dataKey(id string) []byte {
	w.t.Helper()
	var v tables.CustomerView
	if !w.domain.FindCustomer(domain.ProjectOf(&w.c, w.core.Catalog.View()), id, &v) {
		w.t.Fatalf("no customer %s", id)
	}
	return v.DataKey[:]
}

// snapshotsWith counts the files of snapshots that hold some bytes.
func (w *world) snapshotsWith(b []byte) (n int) {
	w.t.Helper()
	for _, g := range w.core.Shards {
		snapshots := g.Log.Status().Snapshots
		if len(snapshots) == 0 {
			continue
		}
		dir := w.fs.PathDir(snapshots[0].Path)
		names, err := w.fs.List(dir)
		w.ok(err)
		for _, name := range names {
			data, err := durable.ReadFile(w.fs, w.fs.PathJoin(dir, name))
			w.ok(err)
			if bytes.Contains(data, b) {
				n++
			}
		}
	}
	return n
}

// A process that stops within seconds of a forgetting must not leave the key of
// the profile in its snapshots and its log until the day when a new snapshot is due.
//
//test:norace
func TestPendingErasuresSurviveRestart(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ann, err := w.put("", `{"source_id":"ann","name":"Ann"}`)
		w.ok(err)
		key := w.dataKey(ann.ID)
		g := w.core.ShardOf(w.domain.CustomerName(domain.ProjectOf(&w.c, w.core.Catalog.View()), "ann").Slot())
		w.ok(w.node.EraseTraces(context.Background(), g)) // of nobody yet
		if w.snapshotsWith(key) != raftstore.SnapshotFiles {
			t.Fatal("a snapshot hides the key from this test")
		}
		w.clock.Advance(time.Second)
		w.ok(w.forget("", "ann"))
		created := g.Log.Status().LastIndex
		w.reopen()
		g = w.core.Shards[g.Index]
		if !node.NeedsPurge(g) {
			t.Fatal("nothing is owed after a restart")
		}
		w.clock.Advance(time.Second)
		w.node.PurgeErased(context.Background())
		for range 2 { // once paid it stays so
			if node.NeedsPurge(w.core.Shards[g.Index]) {
				t.Fatal("still owed")
			}
			if n := w.snapshotsWith(key); n != 0 {
				t.Fatalf("%d snapshots hold the key", n)
			}
			if first := w.core.Shards[g.Index].Log.Status().FirstIndex; first <= created {
				t.Fatalf("the log goes back to %d, the forgetting is at %d", first, created)
			}
			w.reopen()
		}
	})
}

// A directory whose one snapshot is newer than every forgetting, and whose log begins
// behind it, owes nothing: snapshots of a large state are not made for nothing.
func TestRestoredDirectoriesHaveNoPendingPurge(t *testing.T) {
	w := newWorld(t, 1)
	for i := range 8 {
		_, err := w.put("", fmt.Sprintf(`{"source_id":"c%d"}`, i))
		w.ok(err)
		w.ok(w.forget("", fmt.Sprint("c", i)))
	}
	w.advance(1000)
	_, err := w.node.Backup(context.Background(), "backup")
	w.ok(err)
	w.ok(w.Close())
	_, err = restoreOneOff(w.fs, "backup", "restored")
	w.ok(err)
	w.Engine = open(t, w.fs, func(c *Config) { c.Clock, c.Dir = w.clock, "restored" })
	known := uint32(0)
	for _, g := range w.core.Shards {
		known += g.State.ForgottenCount()
		if node.NeedsPurge(g) {
			t.Errorf("%s owes snapshots for forgettings that its snapshot is newer than: %+v", g.Name(), g.Log.Status())
		}
	}
	if known != 8 {
		t.Errorf("%d forgettings", known)
	}
	w.ok(w.Close())
}

// Who was forgotten without an answer, since the caller had left, is on the list
// soon as well.
func TestErasuresWithoutAResponseAreListed(t *testing.T) {
	w := newWorld(t, 1)
	ann, err := w.put("", `{"source_id":"ann"}`)
	w.ok(err)
	var v tables.CustomerView
	if !w.domain.FindCustomer(domain.ProjectOf(&w.c, w.core.Catalog.View()), "ann", &v) {
		t.Fatal("no customer")
	}
	q := []shard.Forget{{Project: w.c.Caller.Project, ID: v.ID}}
	w.ok(w.node.EraseAll(context.Background(), w.core.Shards[0], q))
	w.node.PurgeErased(context.Background())
	if got := w.listed("data"); !slices.Equal(got, []string{ann.ID}) {
		t.Errorf("listed %v", got)
	}
}

// A backup holds the keys of customers who were forgotten after it was made. A
// restore that shows them again breaks a promise to somebody who asked to be gone.
//
//test:norace
func TestRestoreKeepsCustomersErased(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		ctx := context.Background()
		w.shop().Add(w.shop().TenPercent("E", "", `,"redemption":{"quantity":null}`).ID, "E", `{}`)
		ids := map[string]string{}
		for _, name := range []string{"ann", "bob", "cay", "dan"} {
			r := w.shop().Redeem("E", fmt.Sprintf(`,"customer":{"source_id":%q,"name":"N"}`, name))
			ids[name] = r.Customer.ID
		}
		w.ok(w.forget("", "dan"))
		info, err := w.node.Backup(ctx, "old")
		w.ok(err)
		if info.Erasures != 1 {
			t.Fatalf("backup: %+v", info)
		}
		w.ok(w.forget("", "ann"))
		_, err = w.node.Backup(ctx, "newer")
		w.ok(err)
		w.ok(w.forget("k", "bob"))
		lost := w.shop().Redeem("E", `,"customer":{"source_id":"eve"}`)
		w.ok(w.forget("", "eve"))
		all := []string{ids["ann"], ids["bob"], ids["dan"], lost.Customer.ID}
		slices.Sort(all)
		if got := w.listed("data"); !slices.Equal(got, all) {
			t.Fatalf("listed %v, want %v", got, all)
		}
		w.ok(w.Close())
		restored, err := restoreOneOff(w.fs, "old", "restored", "newer", "data/"+erasuresFile, "newer")
		w.ok(err)
		if restored.Erasures != 4 {
			t.Fatalf("restore: %+v", restored)
		}
		for i, ended := range []bool{false, false, true, false} {
			w.Engine = open(t, w.fs, func(c *Config) { c.Clock, c.Dir, c.EndRecovery = w.clock, "restored", ended })
			w.c = w.campaigns.Default()
			for name, id := range ids {
				for _, ref := range []string{name, id} {
					_, err := w.customers.Customer(ctx, w.c, ref)
					if name == "cay" {
						w.ok(err)
					} else {
						w.wants(err, wire.KeyNotFound)
					}
				}
			}
			if got := w.listed("restored"); !slices.Equal(got, all) {
				t.Fatalf("start %d: listed %v, want %v", i, got, all)
			}
			if _, err := w.orders.Redemption(ctx, w.c, lost.ID); bootstraptest.KeyOf(err) != wire.KeyNotFound {
				t.Errorf("the id of a redemption that was lost means something: %v", err)
			}
			w.ok(w.Close())
		}
	})
}

// The list is written after the log and before the answer: what a crash tears off
// or leaves out is found in the journals, and nothing is on it twice.
func TestTheListOfErasuresIsRepaired(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		var want []string
		var wg sync.WaitGroup
		for i := range 20 {
			c, err := w.put("", fmt.Sprintf(`{"source_id":"c%d"}`, i))
			w.ok(err)
			want = append(want, c.ID)
			wg.Go(func() {
				if err := w.customers.DeleteCustomer(context.Background(), w.c, c.ID); err != nil {
					t.Error(err)
				}
			})
		}
		wg.Wait()
		slices.Sort(want)
		path := "data/" + erasuresFile
		whole, err := durable.ReadFile(w.fs, path)
		w.ok(err)
		if got := w.listed("data"); !slices.Equal(got, want) || len(whole) != erasuresHeader+20*erasuresEntry {
			t.Fatalf("listed %v in %d bytes, want %v", got, len(whole), want)
		}
		zeros := make([]byte, 2*erasuresEntry)
		for name, left := range map[string][]byte{"missing": nil, "no entries": whole[:erasuresHeader], "some": whole[:erasuresHeader+3*erasuresEntry],
			"torn": whole[:len(whole)-1], "zeros": slices.Concat(whole[:erasuresHeader+erasuresEntry], zeros)} {
			w.ok(w.Close())
			w.ok(w.fs.Remove(path))
			if left != nil {
				w.ok(durable.WritePrivateFile(w.fs, w.fs.PathJoin("data", erasuresFile), left))
			}
			w.Engine = open(t, w.fs, func(c *Config) { c.Clock = w.clock })
			w.c = w.campaigns.Default()
			if got := w.listed("data"); !slices.Equal(got, want) {
				t.Fatalf("%s: listed %v, want %v", name, got, want)
			}
			c, err := w.put("", fmt.Sprintf(`{"source_id":%q}`, name))
			w.ok(err)
			w.ok(w.forget("", c.ID))
			want = append(want, c.ID)
			slices.Sort(want)
			if got := w.listed("data"); !slices.Equal(got, want) {
				t.Fatalf("after %s: listed %v, want %v", name, got, want)
			}
		}
	})
}

// A list that is another cluster's must not be taken for this one's: it would forget strangers.
func TestListsThatAreRejected(t *testing.T) {
	list := []tables.Forgotten{{ID: coupon.ID{Slot: 3, Seq: 4}, Stamp: 5}}
	whole := node.EncodeErasures(coupon.Hash{Hi: 1, Lo: 2}, list)
	w := newWorld(t, 1)
	_, err := w.node.Backup(context.Background(), "backup")
	w.ok(err)
	w.ok(durable.WritePrivateFile(w.fs, w.fs.PathJoin(".", "foreign"), whole))
	for i, path := range []string{"foreign", "nowhere"} {
		if _, err := restoreOneOff(w.fs, "backup", fmt.Sprint("r", i), path); err == nil || !strings.Contains(err.Error(), "erasures") {
			t.Errorf("restored with %s: %v", path, err)
		}
	}
	w.ok(w.Close())
	w.ok(durable.WritePrivateFile(w.fs, w.fs.PathJoin("data", erasuresFile), whole))
	x := newExits()
	if e, err := bare(t, w.fs, x); err == nil || !strings.Contains(err.Error(), "another cluster") {
		t.Errorf("opened with a foreign list: %v %v", e, err)
	}
}

// failingList is a file system whose list of erasures cannot be written.
type failingList struct{ vfs.FS }

func (f failingList) OpenReadWrite(name string, c vfs.DiskWriteCategory, o ...vfs.OpenOption) (vfs.File, error) {
	if strings.HasSuffix(name, erasuresFile) {
		return nil, errInjected
	}
	return f.FS.OpenReadWrite(name, c, o...)
}

// What is not on the list is not acknowledged; nothing more is forgotten until the
// next start has mended it.
func TestNoErasureWithoutItsList(t *testing.T) {
	suite.Parallel(t)
	mem := vfs.NewMem()
	x := newExits()
	e, err := bare(t, failingList{mem}, x)
	if err != nil {
		t.Fatal(err)
	}
	w := &world{t: t, Engine: e, fs: mem, c: e.campaigns.Default()}
	for _, source := range []string{"ann", "bob"} {
		_, err := w.put("", fmt.Sprintf(`{"source_id":%q}`, source))
		w.ok(err)
	}
	w.wants(w.forget("k", "ann"), wire.KeyOutcomeUnknown)
	w.wants(w.forget("k", "ann"), wire.KeyOutcomeUnknown)
	w.wants(w.forget("l", "bob"), wire.KeyUnavailable)
	w.ok(w.Close())
	w.Engine = open(t, mem)
	w.ok(w.forget("k", "ann"))
	w.ok(w.forget("l", "bob"))
	if got := w.listed("data"); len(got) != 2 {
		t.Errorf("listed %v", got)
	}
}
