package views

import (
	"bytes"
	"errors"
	"log/slog"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

// openProjector opens a store without followers, so that the test decides when to commit.
func openProjector(t *testing.T, fs vfs.FS, src Source) (*Views, *projector) {
	t.Helper()
	v := &Views{cfg: Config{FS: fs, Dir: "views", Sources: []Source{src}}, log: slog.New(slog.DiscardHandler), storeBroken: make(chan struct{})}
	must(t, v.open())
	p := newProjector(0, src, v.db, watermark{}, 1)
	p.ingester = v.newIngester(v.db, v.storeDir(), 0)
	for !p.exists.whole.Load() {
		must(t, p.exists.scan(v.db))
	}
	return v, p
}

func TestIngestionSurvivesCrashes(t *testing.T) {
	t.Parallel()
	chance := seeded(t)
	w := newWorld(t, 1, chance)
	defer w.close()
	for range 300 {
		w.act()
	}
	disk := vfs.NewCrashableMem()
	crashes := &crasher{mem: disk, c: chance.r}
	v, p := openProjector(t, errorfs.Wrap(disk, crashes), w.shards[0])
	p.nursery.size = 3

	p.ingester.keysMin = 0
	projectSome(t, p, 5)
	if !bytes.HasPrefix(content(t, disk.CrashClone(vfs.CrashCloneCfg{})), append([]byte{1}, metaKey()...)) {
		t.Error("a table is durable before the format key")
	}

	crashes.mu.Lock()
	crashes.left = 8
	crashes.mu.Unlock()
	for i := 1; p.mark.seq < w.shards[0].LastSeq(); i++ {
		p.ingester.keysMin = i % 2 * commitKeys // alternate between batches and tables
		projectSome(t, p, 1+chance.Intn(30))
	}
	if n := v.db.Metrics().Ingest.Count; n < 2 {
		t.Errorf("%d tables were ingested", n)
	}
	final := disk.CrashClone(vfs.CrashCloneCfg{})
	must(t, errors.Join(v.closeStore(v.db), v.lock.Close()))

	want := rebuilt(t, w)
	for i, fs := range append(crashes.taken, final, disk) {
		v := open(t, fs, w)
		catchUp(t, v, w)
		closeViews(t, v)
		if !bytes.Equal(content(t, fs), want) {
			t.Errorf("crash %d: the recovered view differs from a rebuilt one", i)
		}
	}
}

func TestIngestionFallsBackToABatch(t *testing.T) {
	t.Parallel()
	fs := errorfs.Wrap(vfs.NewMem(), errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpFileWrite && strings.Contains(op.Path, "ingest-") {
			return errorfs.ErrInjected
		}
		return nil
	}))
	src := &madeJournal{record: newCustomerRecord}
	src.last.Store(10)
	v, p := openProjector(t, fs, src)
	p.ingester.keysMin = 0
	projectSome(t, p, 10)
	var counts Counts
	must(t, get(v.db, appendCounts(nil, 0, projectScope(1)), &counts))
	if tables := v.db.Metrics().Ingest.Count; counts.Redemptions != 5 || tables != 0 {
		t.Errorf("%d redemptions in %d tables, want 5 in 0", counts.Redemptions, tables)
	}
	must(t, errors.Join(v.closeStore(v.db), v.lock.Close()))
}
