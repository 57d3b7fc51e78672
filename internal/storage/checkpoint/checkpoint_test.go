package checkpoint

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

const keysPerTable = 200

func must(t testing.TB, err error) {
	t.Helper()

	if err != nil {
		t.Fatal(err)
	}
}

type quietLog struct{ pebble.Logger }

func (quietLog) Infof(string, ...any) {}

func openStore(fs vfs.FS, dir string, mustExist bool) (*pebble.DB, error) {
	options := &pebble.Options{
		FS: fs, Logger: quietLog{pebble.DefaultLogger}, FormatMajorVersion: pebble.FormatNewest,
		DisableWAL: true, DisableAutomaticCompactions: true, ErrorIfNotExists: mustExist,
	}
	options.Experimental.EnableColumnarBlocks = func() bool { return false }
	options.Levels[0].FilterPolicy = bloom.FilterPolicy(10)

	return pebble.Open(dir, options)
}

// sender has a store named db, with numbered keys.
type sender struct {
	testing.TB
	fs    vfs.FS
	db    *pebble.DB
	keys  int
	taken int
}

func newSender(t testing.TB, tables int) *sender {
	s := &sender{TB: t, fs: vfs.NewMem()}

	var err error
	s.db, err = openStore(s.fs, "views/db", false)
	must(t, err)
	t.Cleanup(func() { must(t, s.db.Close()) })

	for range tables {
		s.addTable()
	}

	return s
}

func (s *sender) addTable() {
	for range keysPerTable {
		must(s, s.db.Set(fmt.Appendf(nil, "key-%06d", s.keys), fmt.Append(nil, s.keys), pebble.NoSync))
		s.keys++
	}

	must(s, s.db.Flush())
}

func (s *sender) take(origin string) Checkpoint {
	s.taken++

	c, err := Take(s.fs, fmt.Sprint("views/outgoing/", s.taken), origin, []Store{
		{Name: "absent", Write: func(string) error { return nil }},
		{Name: "db", Write: func(dir string) error { return s.db.Checkpoint(dir) }},
	})
	must(s, err)

	return c
}

func (s *sender) stream(held []string) []byte {
	var b bytes.Buffer

	c := s.take("a")
	must(s, errors.Join(c.Send(&b, held), c.Close()))

	return b.Bytes()
}

// wantCopy checks that a directory has the sender's store, and nothing else.
func (s *sender) wantCopy(fs vfs.FS) {
	s.Helper()

	if names, err := fs.List("views"); err != nil || !slices.Equal(names, []string{"db"}) {
		s.Fatalf("the directory has %v (%v), want only db", names, err)
	}

	s.wantKeys(fs)
}

func (s *sender) wantKeys(fs vfs.FS) {
	s.Helper()

	db, err := openStore(fs, "views/db", true)
	must(s, err)

	it, err := db.NewIter(nil)
	must(s, err)

	keys := 0
	for ok := it.First(); ok && string(it.Value()) == fmt.Sprint(keys); ok = it.Next() {
		keys++
	}

	must(s, errors.Join(it.Close(), db.Close()))

	if keys != s.keys {
		s.Errorf("the copy has %d keys, want %d", keys, s.keys)
	}
}

func hasStore(fs vfs.FS) bool {
	_, err := fs.Stat("views/db")
	return err == nil
}

func tableIDs(c Checkpoint) (ids []string) {
	for _, f := range c.Files {
		if f.isTable() {
			ids = append(ids, f.ID)
		}
	}

	return ids
}

func TestCheckpointsShareTables(t *testing.T) {
	t.Parallel()

	s := newSender(t, 2)
	first := tableIDs(s.take("a"))

	s.addTable()

	if second := tableIDs(s.take("a")); len(first) != 2 || len(second) != 3 || !slices.Equal(first, second[:2]) {
		t.Errorf("tables = %v and then %v, want two and then one more", first, second)
	}

	if other := tableIDs(s.take("b")); slices.Contains(other, first[0]) {
		t.Errorf("another node's table has the ID %s too", first[0])
	}

	if rebuilt := tableIDs(newSender(t, 2).take("a")); slices.Contains(rebuilt, first[0]) {
		t.Errorf("a rebuilt store's table has the ID %s too", first[0])
	}
}

func TestCheckpointOutlivesCompaction(t *testing.T) {
	t.Parallel()

	s := newSender(t, 3)
	c := s.take("a")

	must(t, s.db.DeleteRange([]byte("a"), []byte("z"), pebble.NoSync))
	must(t, s.db.Compact(t.Context(), []byte("a"), []byte("z"), false))

	inbox := Inbox{FS: vfs.NewMem(), Dir: "views"}
	must(t, inbox.Install(c.Files, c.Open))
	s.wantCopy(inbox.FS)

	must(t, c.Close())

	if left, err := s.fs.List("views/outgoing"); err != nil || len(left) > 0 {
		t.Errorf("Close left %v (%v)", left, err)
	}
}

func TestTransferResumes(t *testing.T) {
	t.Parallel()

	s := newSender(t, 8)
	whole := s.stream(nil)
	inbox := Inbox{FS: vfs.NewMem(), Dir: "views"}

	if _, err := inbox.Receive(bytes.NewReader(whole[:len(whole)*2/3])); !errors.Is(err, ErrDamaged) || hasStore(inbox.FS) {
		t.Fatalf("error = %v, want ErrDamaged and no store", err)
	}

	held, err := inbox.Held()
	must(t, err)

	s.addTable()

	rest := s.stream(held)
	if len(rest) > len(whole)*2/3 {
		t.Errorf("the second attempt sends %d bytes of %d", len(rest), len(whole))
	}

	_, err = inbox.Receive(bytes.NewReader(rest))
	must(t, err)
	s.wantCopy(inbox.FS)
}

func TestDamagedStreamIsRejected(t *testing.T) {
	t.Parallel()

	whole := newSender(t, 1).stream(nil)
	must(t, Verify(bytes.NewReader(whole)))

	for at := 0; at < len(whole); at += 7 {
		flipped := bytes.Clone(whole)
		flipped[at] ^= 0x10

		for name, stream := range map[string][]byte{"flipped": flipped, "cut": whole[:at]} {
			inbox := Inbox{FS: vfs.NewMem(), Dir: "views"}

			if _, err := inbox.Receive(bytes.NewReader(stream)); !errors.Is(err, ErrDamaged) || hasStore(inbox.FS) {
				t.Fatalf("%s at %d: Receive = %v, want ErrDamaged and no store", name, at, err)
			}

			if err := Verify(bytes.NewReader(stream)); !errors.Is(err, ErrDamaged) {
				t.Fatalf("%s at %d: Verify = %v, want ErrDamaged", name, at, err)
			}
		}
	}
}

func TestTableThatWasDamagedAtTheSenderIsRejected(t *testing.T) {
	t.Parallel()

	const footerBytes = 53 // has no checksum, and is partly unused

	c := newSender(t, 1).take("a")
	table := c.Files[slices.IndexFunc(c.Files, File.isTable)]

	var content bytes.Buffer
	must(t, copyFile(&content, c.fs, c.path(table)))

	for at := 0; at < content.Len()-footerBytes; at += 5 {
		damaged := bytes.Clone(content.Bytes())
		damaged[at] ^= 0x10

		inbox := Inbox{FS: vfs.NewMem(), Dir: "views"}
		open := func(File) (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(damaged)), nil }

		if err := inbox.Install([]File{table}, open); !errors.Is(err, ErrDamaged) {
			t.Fatalf("byte %d of %d: error = %v, want ErrDamaged", at, content.Len(), err)
		}
	}
}

func TestListingCannotLeaveTheInbox(t *testing.T) {
	t.Parallel()

	id := strings.Repeat("ab", idBytes)

	for _, f := range []File{
		{Store: "..", Name: "a", ID: id},
		{Store: "db", Name: "../a", ID: id},
		{Store: "", Name: "a", ID: id},
		{Store: "db", Name: "a", ID: "../a"},
		{Store: "db", Name: "a", ID: id, Bytes: -1},
	} {
		inbox := Inbox{FS: vfs.NewMem(), Dir: "views"}
		if err := inbox.Install([]File{f}, nil); !errors.Is(err, ErrDamaged) {
			t.Errorf("%+v: error = %v, want ErrDamaged", f, err)
		}
	}
}

func TestInstallKeepsAnExistingStore(t *testing.T) {
	t.Parallel()

	older, newer := newSender(t, 1), newSender(t, 2)
	inbox := Inbox{FS: vfs.NewMem(), Dir: "views"}

	for _, s := range []*sender{older, newer} {
		_, err := inbox.Receive(bytes.NewReader(s.stream(nil)))
		must(t, err)
	}

	older.wantCopy(inbox.FS)
}

func TestInstallNeedsRoom(t *testing.T) {
	t.Parallel()

	c := newSender(t, 1).take("a")
	errFull := errors.New("full")

	var asked int64

	inbox := Inbox{FS: vfs.NewMem(), Dir: "views", Reserve: func(bytes int64) error {
		asked = bytes
		return errFull
	}}

	if err := inbox.Install(c.Files, c.Open); !errors.Is(err, errFull) || asked != TotalBytes(c.Files) {
		t.Errorf("error = %v after asking for %d bytes, want %v after %d", err, asked, errFull, TotalBytes(c.Files))
	}
}

func TestCrashLeavesAWholeStoreOrNone(t *testing.T) {
	t.Parallel()

	s := newSender(t, 3)
	disk := vfs.NewCrashableMem()
	rng := rand.New(rand.NewPCG(1, 1))

	var crashes []*vfs.MemFS

	inbox := Inbox{Dir: "views", FS: errorfs.Wrap(disk, errorfs.InjectorFunc(func(errorfs.Op) error {
		crashes = append(crashes, disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 50, RNG: rng}))
		return nil
	}))}

	_, err := inbox.Receive(bytes.NewReader(s.stream(nil)))
	must(t, err)

	s.wantKeys(disk.CrashClone(vfs.CrashCloneCfg{}))

	for _, crashed := range crashes {
		if !hasStore(crashed) {
			again := Inbox{FS: crashed, Dir: "views"}

			held, err := again.Held()
			must(t, err)

			_, err = again.Receive(bytes.NewReader(s.stream(held)))
			must(t, err)
		}

		s.wantKeys(crashed)
	}
}

func FuzzReceive(f *testing.F) {
	f.Add(newSender(f, 1).stream(nil))

	f.Fuzz(func(t *testing.T, stream []byte) {
		inbox := Inbox{FS: vfs.NewMem(), Dir: "views"}

		if _, err := inbox.Receive(bytes.NewReader(stream)); err == nil {
			must(t, Verify(bytes.NewReader(stream)))
		}
	})
}
