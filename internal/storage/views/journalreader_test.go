package views

import (
	"bytes"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/shard"
)

// archivedJournal serves the start of a journal from a simulated archive.
type archivedJournal struct {
	*shard.Shard
	archived uint64
	perScan  uint64 // records after which a scan fails
	scans    int
}

func (j *archivedJournal) AppendEncoded(dst []byte, seq uint64) []byte {
	if seq <= j.archived {
		return dst
	}
	return j.Shard.AppendEncoded(dst, seq)
}

func (j *archivedJournal) ScanArchive(first uint64, visit func([]byte) bool) {
	j.scans++
	for seq := first; seq <= j.archived && seq < first+j.perScan; seq++ {
		if !visit(j.Shard.AppendEncoded(nil, seq)) {
			return
		}
	}
}

func TestFollowerReadsTheArchiveSequentially(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1, seeded(t))
	defer w.close()
	for w.shards[0].LastSeq() < 200 {
		w.act()
	}
	want := rebuilt(t, w)
	for _, perScan := range []uint64{100, 10, 0} {
		src := &archivedJournal{Shard: w.shards[0], archived: 100, perScan: perScan}
		fs := vfs.NewMem()
		v, err := Open(Config{FS: fs, Dir: "views", Sources: []Source{src}})
		must(t, err)
		catchUp(t, v, w)
		closeViews(t, v)
		if !bytes.Equal(content(t, fs), want) {
			t.Errorf("%d records per scan: the view differs from one built from memory", perScan)
		}
		if perScan > 0 && src.scans != int(100/perScan) {
			t.Errorf("%d records per scan: %d scans for 100 records", perScan, src.scans)
		}
	}
}
