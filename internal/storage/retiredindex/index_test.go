package retiredindex

import (
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/manifesttest"
	"github.com/scrip-engine/scrip/internal/journal/retired"
)

const slot = 5

// journal is a shard's chains of batches.
type journal struct {
	mu      sync.Mutex
	heads   map[uint16]retired.Link
	batches [][]byte
	reads   int
	readErr error
}

func (j *journal) LastRetirement() uint64 {
	j.mu.Lock()
	defer j.mu.Unlock()

	return uint64(len(j.batches))
}

func (j *journal) RetiredChain(chain uint16) retired.Link {
	j.mu.Lock()
	defer j.mu.Unlock()

	return j.heads[chain]
}

func (j *journal) ReadBatch(seq uint64) ([]byte, error) {
	j.mu.Lock()
	defer j.mu.Unlock()

	j.reads++

	return j.batches[seq-1], j.readErr
}

func (j *journal) add(chain uint16, content []byte) {
	j.mu.Lock()
	defer j.mu.Unlock()

	if j.heads == nil {
		j.heads = map[uint16]retired.Link{}
	}

	batch := (&retired.Batch{Chain: chain, Previous: j.heads[chain], Content: content}).Append(nil)
	j.batches = append(j.batches, batch)
	j.heads[chain] = retired.LinkTo(uint64(len(j.batches)), batch)
}

// retire adds a batch of the ordinals in [from, to), with a version.
func (j *journal) retire(from, to, version uint32) {
	var list retired.List
	for ordinal := from; ordinal < to; ordinal++ {
		list = list.With(&retired.Code{Place: slot<<20 | ordinal, Hash: hashOf(ordinal), Version: version, Text: fmt.Append(nil, ordinal)})
	}

	j.add(slot, list)
}

func hashOf(ordinal uint32) uint32 { return (ordinal + 1) * 2654435761 >> 4 }

func must(t *testing.T, err error) {
	t.Helper()

	if err != nil {
		t.Fatal(err)
	}
}

func open(t *testing.T, fs vfs.FS, j *journal) *Index {
	t.Helper()

	x := New(Config{
		FS: fs, Dir: "index", Journal: j, Logger: slog.New(slog.DiscardHandler),
		IsDiskScarce: func() bool { return false },
		Exit:         func(reason string) { t.Error(reason) },
	})
	must(t, x.Open())
	t.Cleanup(func() { must(t, x.Close()) })

	return x
}

// wantVersion checks a code by hash and by ordinal. Version 0 means that it is absent.
func wantVersion(t *testing.T, x *Index, ordinal, want uint32) {
	t.Helper()

	head := x.cfg.Journal.RetiredChain(slot).Seq
	byHash, hashErr := x.ByHash(slot, hashOf(ordinal))
	byOrdinal, ordinalErr := x.ByOrdinal(slot, ordinal)
	must(t, errors.Join(hashErr, ordinalErr))

	for _, found := range []retired.Found{byHash, byOrdinal} {
		got := uint32(0)

		for code := range found.Codes.All() {
			if code.Ordinal() == ordinal {
				got = code.Version
			}
		}

		if got != want || found.UpTo != head {
			t.Fatalf("code %d has version %d up to record %d, want %d up to %d", ordinal, got, found.UpTo, want, head)
		}
	}

	if want != 0 && !x.MayContain(slot, hashOf(ordinal), head) {
		t.Fatalf("the filter rejects code %d", ordinal)
	}
}

func TestIndexFindsTheNewestStateThroughCrashes(t *testing.T) {
	t.Parallel()

	rng := rand.New(rand.NewPCG(1, 2))
	fs, j, versions := vfs.NewCrashableMem(), new(journal), make([]uint32, 3000)
	x := open(t, fs, j)

	for version := uint32(1); version <= 40; version++ {
		from := rng.Uint32N(2700)
		to := from + 1 + rng.Uint32N(300)
		j.retire(from, to, version)
		copy(versions[from:], slices.Repeat([]uint32{version}, int(to-from)))

		switch rng.IntN(4) {
		case 0:
			continue // the next round indexes several batches
		case 1:
			fs = fs.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 50, RNG: rng})
			x = open(t, fs, j)
		case 2:
			must(t, x.Close())
			x = open(t, fs, j)
		}

		must(t, x.CatchUpAll(t.Context()))

		for ordinal, want := range versions {
			wantVersion(t, x, uint32(ordinal), want)
		}
	}
}

func TestFilterIncludesTheHashesThatWereAddedAfterItWasStored(t *testing.T) {
	t.Parallel()

	const stored, step = 1200, 10

	fs, j := vfs.NewMem(), new(journal)
	j.retire(0, stored, 1)

	// The steps pass the share of unsaved hashes, and the capacity of the filter.
	for end := uint32(stored); end < 2*stored; end += step {
		x := open(t, fs, j)
		must(t, x.CatchUpAll(t.Context()))

		for ordinal := range end {
			if !x.MayContain(slot, hashOf(ordinal), j.LastRetirement()) {
				t.Fatalf("with %d codes, the filter rejects code %d", end, ordinal)
			}
		}

		if got := x.chains[slot].filter.hashes; got != int(end) {
			t.Fatalf("the filter counts %d hashes, want %d", got, end)
		}

		must(t, x.Close())
		j.retire(end, end+step, 1)
	}
}

func TestHashEntryKeepsAllBits(t *testing.T) {
	t.Parallel()

	for _, want := range []hashEntry{{1<<28 - 1, 0}, {0, 1<<20 - 1}, {0x1234567, 0x89abc}} {
		if got := decodeHashEntry(want.appendTo(nil)); got != want {
			t.Errorf("entry = %x, want %x", got, want)
		}
	}
}

func TestManifestIsDurableBeforeItsMarker(t *testing.T) {
	t.Parallel()

	j := new(journal)
	j.retire(0, 100, 1)

	manifesttest.CheckOrder(t, func(disk vfs.FS) {
		x := open(t, disk, j)
		must(t, x.CatchUpAll(t.Context()))
		must(t, x.Close())
	})
}

func TestRestartReadsNoBatch(t *testing.T) {
	t.Parallel()

	fs, j := vfs.NewMem(), new(journal)
	j.retire(0, 100, 1)
	j.add(retired.CreationChain, retired.NewCreationPage(3, make([]byte, 4*retired.CreationPageCodes)))

	first := open(t, fs, j)
	must(t, first.CatchUpAll(t.Context()))
	must(t, first.Close())

	j.reads = 0
	x := open(t, fs, j)
	must(t, x.CatchUpAll(t.Context()))
	wantVersion(t, x, 99, 1)

	if page, err := x.CreationPage(3); err != nil || !page.IsValid() || j.reads != 0 {
		t.Errorf("page of %d bytes and %d reads, want a whole page and none: %v", len(page), j.reads, err)
	}
}

func TestIndexOfAnotherHistoryIsNotUsed(t *testing.T) {
	t.Parallel()

	fs, lost, restored := vfs.NewMem(), new(journal), new(journal)
	lost.retire(0, 10, 1)
	restored.retire(5, 15, 2)

	first := open(t, fs, lost)
	must(t, first.CatchUpAll(t.Context()))
	must(t, first.Close())

	x := open(t, fs, restored)
	if found, err := x.ByOrdinal(slot, 5); err != nil || found.UpTo != 0 || len(found.Codes) > 0 {
		t.Fatalf("before it is verified, the index returns %+v, %v", found, err)
	}

	must(t, x.CatchUpAll(t.Context()))
	wantVersion(t, x, 0, 0)
	wantVersion(t, x, 5, 2)
}

func TestLaggingIndexExcludesNothing(t *testing.T) {
	t.Parallel()

	j := new(journal)
	x := open(t, vfs.NewMem(), j)

	j.retire(0, 1, 1)
	must(t, x.CatchUp(slot))
	j.retire(1, 2, 1)
	j.readErr = errors.New("damaged archive")

	if err := x.CatchUp(slot); !errors.Is(err, j.readErr) || x.Behind() != 1 || !x.MayContain(slot, hashOf(1), 2) {
		t.Errorf("error = %v with %d slots behind, want that of the archive and 1", err, x.Behind())
	}

	release := x.takeTurn()
	defer release()

	if err := x.TryCatchUp(slot); !errors.Is(err, errBusy) {
		t.Errorf("error during a rebuild = %v, want %v", err, errBusy)
	}
}

func TestDamagedStoreIsRebuilt(t *testing.T) {
	t.Parallel()

	fs, j := vfs.NewMem(), new(journal)
	j.retire(0, 5000, 1)

	first := open(t, fs, j)
	must(t, first.CatchUpAll(t.Context()))
	must(t, first.db.Flush())
	must(t, first.Close())

	names, err := fs.List("index")
	must(t, err)

	table := names[slices.IndexFunc(names, func(name string) bool { return strings.HasSuffix(name, ".sst") })]
	data, err := fs.UnsafeGetFileDataBuffer(fs.PathJoin("index", table))
	must(t, err)
	data[len(data)/2]++

	x, failures := open(t, fs, j), 0

	for ordinal := range uint32(5000) {
		_, ordinalErr := x.ByOrdinal(slot, ordinal)
		if _, hashErr := x.ByHash(slot, hashOf(ordinal)); hashErr != nil || ordinalErr != nil {
			failures++
			must(t, x.CatchUpAll(t.Context()))
		}

		wantVersion(t, x, ordinal, 1)
	}

	if failures != 1 {
		t.Errorf("%d reads failed, want 1", failures)
	}
}

func TestFilterStaysSmallAndSelective(t *testing.T) {
	t.Parallel()

	const weekly, guesses = 250, 20_000

	j := new(journal)
	x := open(t, vfs.NewMem(), j)

	for week := range uint32(52) {
		j.retire(week*weekly, (week+1)*weekly, 1)
		must(t, x.CatchUp(slot))

		passed := 0
		for guess := range uint32(guesses) {
			if x.MayContain(slot, hashOf(1<<20+guess), uint64(week+1)) {
				passed++
			}
		}

		bytesEach := float64(8*len(x.chains[slot].filter.words.Data)) / float64((week+1)*weekly)
		if passed > guesses*2/100 || bytesEach > 1.7 {
			t.Fatalf("week %d: %d of %d guesses pass, at %.2f bytes a code", week, passed, guesses, bytesEach)
		}
	}
}
