package views

import (
	"bytes"
	"encoding/binary"
	"log/slog"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/journal"
)

// Without this what a follower remembers could outlive what it wrote, or be
// forgotten before it is written: then a count is off only where lists are many.
func TestUncachedFollowerWritesTheSameBytes(t *testing.T) {
	c := seeded(t)
	w := newWorld(t, 1, c)
	defer w.close()
	for range 1500 {
		w.act()
	}
	fs := vfs.NewMem()
	v := &Views{cfg: Config{FS: fs, Dir: "views", Sources: w.sources()}, log: slog.New(slog.DiscardHandler), storeBroken: make(chan struct{})}
	db, err := v.openStore()
	if err != nil {
		t.Fatal(err)
	}
	state := w.shards[0]
	var mark watermark
	for mark.seq < state.LastSeq() {
		// Many followers share what may be remembered: between none and three of each.
		p := newProjector(0, state, db, mark, headsMax/(1+c.Intn(3)))
		for range 1 + c.Intn(20) {
			if c.Intn(2) == 0 {
				must(t, p.exists.scan(db))
			}
			projectSome(t, p, 1+c.Intn(10))
		}
		mark = p.mark
	}
	must(t, v.closeStore(db))
	if !bytes.Equal(content(t, fs), rebuilt(t, w)) {
		t.Fatal("other bytes than a follower that remembers")
	}
}

// projectSome writes a batch of at most n records.
func projectSome(t testing.TB, p *projector, n int) {
	projectUncommitted(t, p, n)
	must(t, p.commit())
}

func projectUncommitted(t testing.TB, p *projector, n int) {
	var rec journal.Record
	for i := 0; i < n && p.src.Record(p.mark.seq+1, &rec); i++ {
		if i > 0 && startsBatch(&rec) {
			break
		}
		whole, err := p.apply(&rec)
		must(t, err)
		if !whole {
			break
		}
		p.mark.seq, p.mark.stamp, p.mark.check = rec.Seq, rec.Stamp, recordChecksum(&rec)
	}
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Without this a customer who was not asked for lately makes room for one who was,
// and every record reads from the store.
func TestCacheKeepsHotEntries(t *testing.T) {
	db, err := pebble.Open("", &pebble.Options{FS: vfs.NewMem(), Logger: silent{}})
	must(t, err)
	defer func() { must(t, db.Close()) }()
	c := newCache[sum](100)
	touch := func(n int) {
		v, err := c.edit(db, binary.BigEndian.AppendUint32([]byte{9}, uint32(n)))
		must(t, err)
		v.marked++
	}
	commit := func() {
		var d writeBuffer
		c.flush(&d)
		must(t, d.commit(db))
		c.committed()
	}
	for once := 1000; once < 3000; once += 30 {
		for often := range 50 {
			touch(often)
		}
		for n := range 30 {
			touch(once + n)
		}
		commit()
		if len(c.ring) > 100 || len(c.rows) > 100 {
			t.Fatalf("%d values and %d keys", len(c.ring), len(c.rows))
		}
	}
	for often := range 50 {
		if c.rows[cacheKeyOf(binary.BigEndian.AppendUint32([]byte{9}, uint32(often)))] == nil {
			t.Errorf("%d was forgotten", often)
		}
	}
	for n := range 500 { // more than there is room for, in one batch
		touch(n)
	}
	commit()
	if len(c.ring) > 100 || len(c.rows) > 100 {
		t.Errorf("%d values and %d keys after a large batch", len(c.ring), len(c.rows))
	}
	for often := range 50 {
		var v sum
		must(t, get(db, binary.BigEndian.AppendUint32([]byte{9}, uint32(often)), &v))
		if want := int64((2000+29)/30 + 1); v.marked != want {
			t.Errorf("%d was counted %d times, want %d", often, v.marked, want)
		}
	}
}

func TestExistenceFilterFindsListsByScope(t *testing.T) {
	t.Parallel()

	s := newExistenceFilter(0, 1)
	if s.lacksLists(projectScope(1), classSpend) {
		t.Error("a filter that is still loading ruled out a list")
	}

	s.whole.Store(true)

	for name, owner := range map[string]scope{
		"project":  projectScope(1),
		"campaign": campaignScope(1, 2),
		"code":     codeScope(1, Place{Slot: 3, Ordinal: 4}),
		"customer": customerScope(1, customerID(5)),
		"gifts":    giftScope(1, customerID(5), 840),
		"order":    orderScope(1, []byte("o")),
	} {
		s.insert(hashKey(append(appendList(nil, 0, owner, classSales), partHead)))

		if s.lacksLists(owner, classSpend, classSales) {
			t.Errorf("%s: an inserted list was ruled out", name)
		}

		if !s.lacksLists(owner, classSpend, classLedger) {
			t.Errorf("%s: its other lists were not ruled out", name)
		}
	}
}

func TestOrderScopeCache(t *testing.T) {
	t.Parallel()

	var (
		orders orderScopeCache
		name   []byte // reused, like the buffer of a record
	)

	for _, order := range []struct {
		project uint32
		name    string
	}{{0, ""}, {1, "a"}, {1, "a"}, {1, "b"}, {2, "b"}} {
		name = append(name[:0], order.name...)

		if got, want := orders.scope(order.project, name), orderScope(order.project, name); got != want {
			t.Errorf("scope of %v = %x, want %x", order, got.bytes(), want.bytes())
		}
	}
}

func TestExistenceFilterIsAccurateAndBounded(t *testing.T) {
	t.Parallel()
	const followers = 256
	const blocks = (filterSmallBlocks + filterMediumBlocks + filterLargeBlocks + filterHugeBlocks) / followers
	const capacity = blocks * filterBlockKeys
	s := newExistenceFilter(0, followers)
	s.unread = nil
	hash := func(n int) keyHash {
		customer := customerScope(1, customerID(uint64(n/2)))
		return hashKey(append(appendList(nil, 0, customer, class(n%2)), partHead))
	}
	falsePositives := 0
	for n := range 2 * capacity {
		if !s.insert(hash(n)) && n < capacity {
			falsePositives++
		}
	}
	if falsePositives > capacity/500 {
		t.Errorf("%d false positives in %d keys", falsePositives, capacity)
	}
	for n := range 2 * capacity {
		if s.insert(hash(n)) {
			t.Fatalf("key %d was lost", n)
		}
	}
	got := 0
	for _, layer := range *s.layers.Load() {
		got += len(layer)
	}
	if got != blocks {
		t.Errorf("%d blocks, want %d", got, blocks)
	}
}
