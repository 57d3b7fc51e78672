package raftstore

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// killed is the disk of a node that was killed after it had acknowledged ids 1..n, one
// after another, and its newest log file. The synced mark knows nothing of them.
func killed(t *testing.T, n uint64, starts int) (fs *vfs.MemFS, path string) {
	t.Helper()
	mem := vfs.NewCrashableMem()
	for range starts - 1 { // the first log of a directory has another format
		mustClose(t, start(t, testConfig(t, mem, nil)))
	}
	cfg := testConfig(t, mem, nil)
	cfg.MarkInterval = time.Hour
	node := start(t, cfg)
	for v := uint64(1); v <= n; v++ {
		mustPropose(t, node, v)
	}
	fs = mem.CrashClone(vfs.CrashCloneCfg{})
	e, err := readLogEnd(fs, "data/log")
	if err != nil || e.lost || e.torn != 0 {
		t.Fatalf("%+v, %v", e, err)
	}
	return fs, e.path
}

// copied is a copy of a disk with one file changed.
func copied(t *testing.T, fs *vfs.MemFS, path string, change func([]byte) []byte) *vfs.MemFS {
	t.Helper()
	b, err := durable.ReadFile(fs, path)
	if err != nil {
		t.Fatal(err)
	}
	next := fs.CrashClone(vfs.CrashCloneCfg{})
	if err := durable.WriteFile(next, path, change(bytes.Clone(b))); err != nil {
		t.Fatal(err)
	}
	return next
}

// Without it: after a crash and one changed byte in the newest log a node starts without
// a word, and without up to a tenth of what it had acknowledged.
func TestCorruptByteCausesNoSilentLoss(t *testing.T) {
	t.Parallel()
	t.Run("first start", func(t *testing.T) { changedBytes(t, 1) })
	t.Run("later", func(t *testing.T) { changedBytes(t, 2) })
}

func changedBytes(t *testing.T, starts int) {
	rng := suite.Rand(t)
	const ids = 1500 // some blocks of 32 KiB
	fs, path := killed(t, ids, starts)
	b, err := durable.ReadFile(fs, path)
	if err != nil {
		t.Fatal(err)
	}
	whole, err := readLogEnd(fs, "data/log")
	if err != nil {
		t.Fatal(err)
	}
	for range 150 {
		at, bit := rng.Int64N(whole.intact), byte(1)<<rng.IntN(8)
		disk := copied(t, fs, path, func(b []byte) []byte { b[at] ^= bit; return b })
		n, err := openNode(testConfig(t, disk, nil), testGroup)
		if err != nil {
			if !errors.Is(err, ErrLost) && !errors.Is(err, ErrCorrupt) {
				t.Errorf("byte %d of %d: %v", at, whole.intact, err)
			}
			continue
		}
		ready(t, n)
		// Of the last one nothing on the disk can tell whether it was synced.
		if got := n.ledger.size(); got < ids-1 {
			t.Errorf("byte %d of %d: %d of %d ids are left", at, len(b), got, ids)
		}
		mustClose(t, n)
	}
}

// Without it: whoever has no backup has nothing, though nearly everything is whole; or
// what was given up comes back as the loss of the next start.
func TestDataLossRequiresAcceptance(t *testing.T) {
	fs, path := killed(t, 100, 1)
	whole, err := readLogEnd(fs, "data/log")
	if err != nil {
		t.Fatal(err)
	}
	disk := copied(t, fs, path, func(b []byte) []byte { b[whole.intact/2] ^= 1; return b })
	refuses(t, disk, ErrLost, "is intact")
	refuses(t, disk, ErrLost, "is intact") // nothing has changed
	cfg := testConfig(t, disk, nil)
	mine := errors.New("not noted")
	cfg.AcceptLoss = func(int64) error { return mine }
	if _, err := openNode(cfg, testGroup); !errors.Is(err, mine) {
		t.Fatalf("%v", err)
	}
	asked := 0
	voter := cfg // others go by what it acknowledged
	voter.Network = faultnet.New(suite.Rand(t)).Node()
	voter.AcceptLoss = func(int64) error { asked++; return nil }
	if _, err := openNode(voter, testGroup); !errors.Is(err, ErrLost) || asked != 0 {
		t.Fatalf("a node of a cluster: %v, asked %d times", err, asked)
	}
	cfg.AcceptLoss = func(until int64) error {
		if asked++; until == 0 {
			t.Error("it is not said how much is intact")
		}
		return nil
	}
	n, err := openNode(cfg, testGroup)
	if err != nil || asked != 1 {
		t.Fatalf("%v, asked %d times", err, asked)
	}
	ready(t, n)
	left := n.ledger.size()
	if left < 30 || left > 60 || !slices.Equal(n.ledger.applied(), upTo(left)) {
		t.Errorf("%d ids are left", left)
	}
	mustClose(t, n)
	serves(t, disk, uint64(left))
	names, err := disk.List("data/" + damagedDir)
	if err != nil || len(names) != 1 || !strings.HasSuffix(path, names[0]) {
		t.Errorf("kept: %v, %v", names, err)
	}
}

// Without it: whoever has to choose between this directory and a backup is not told
// how old it is.
func TestADamagedBeginningNamesAnInstant(t *testing.T) {
	t.Run("of an entry", func(t *testing.T) { damagedBeginning(t, false) })
	t.Run("of a snapshot", func(t *testing.T) { damagedBeginning(t, true) })
}

func damagedBeginning(t *testing.T, withSnapshots bool) {
	mem := vfs.NewCrashableMem()
	n := start(t, testConfig(t, mem, nil))
	mustPropose(t, n, 1, 2, 3)
	says := "Z is intact"
	if withSnapshots {
		says = "Z (the newest snapshot) is intact"
		at := mustSnapshot(t, n).Index
		mustClose(t, n)
		deleteLog(t, mem, 1, 1000)
		lowerMark(t, mem, at)
	} else {
		mustClose(t, n)
	}
	now := time.Now().Add(time.Hour)
	cfg := testConfig(t, mem, nil)
	cfg.Clock = now.UnixMilli
	n = start(t, cfg)
	mustPropose(t, n, 4, 5, 6)
	fs := mem.CrashClone(vfs.CrashCloneCfg{})
	e, err := readLogEnd(fs, "data/log")
	if err != nil || e.stamp != now.UnixMilli() {
		t.Fatalf("%+v, %v", e, err)
	}
	disk := copied(t, fs, e.path, func(b []byte) []byte { b[0] ^= 1; return b })
	refuses(t, disk, ErrLost, says)
	late := mustSnapshot(t, n) // holds what the damaged file had
	later := mem.CrashClone(vfs.CrashCloneCfg{})
	refuses(t, copied(t, later, e.path, func(b []byte) []byte { b[0] ^= 1; return b }), ErrLost, instant(late.Stamp)+" (the newest snapshot) is intact")
	cfg = testConfig(t, disk, nil)
	var whole int64
	cfg.AcceptLoss = func(until int64) error { whole = until; return nil }
	after, err := openNode(cfg, testGroup)
	if err != nil {
		t.Fatal(err)
	}
	ready(t, after)
	if whole == 0 || whole >= now.UnixMilli() || after.ledger.size() != 3 {
		t.Errorf("%d ids until %d", after.ledger.size(), whole)
	}
	mustClose(t, after)
	serves(t, disk, 3)
}

func upTo(n int) (ids []uint64) {
	for v := range uint64(n) {
		ids = append(ids, v+1)
	}
	return ids
}

// Without it: an operator does not learn that a power cut has torn something, or the
// node refuses to start after it.
func TestATornEndIsDropped(t *testing.T) {
	fs, path := killed(t, 20, 2)
	for cut := int64(1); cut < 40; cut += 5 {
		disk := copied(t, fs, path, func(b []byte) []byte { return b[:int64(len(b))-cut] })
		e, err := readLogEnd(disk, "data/log")
		if err != nil || e.lost {
			t.Fatalf("%+v, %v", e, err)
		}
		serves(t, disk, 19)
	}
}

// Without it: a hole in Pebble's manifest is taken for its end, and the tables of later
// are removed (pebble #4560).
func TestAHoleInTheManifestIsRejected(t *testing.T) {
	fs := vfs.NewCrashableMem()
	for v := uint64(1); v < 4; v++ { // each start writes some edits
		n := start(t, testConfig(t, fs, nil))
		mustPropose(t, n, v)
		mustClose(t, n)
	}
	names, err := fs.List("data/log")
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for _, name := range names {
		if !strings.HasPrefix(name, "MANIFEST-") {
			continue
		}
		found++
		spoil(t, fs, "data/log/"+name, 20)
	}
	if found == 0 {
		t.Fatal("there is no manifest: the test has lost its subject")
	}
	refuses(t, fs, ErrCorrupt, "MANIFEST")
}
