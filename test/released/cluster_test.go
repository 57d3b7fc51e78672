package released

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"sync"
	"testing"

	"github.com/cespare/xxhash/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/raftstore"
)

// tape is a machine for any log: it keeps what a snapshot has brought, and the commands since.
type tape struct {
	mu   sync.Mutex // guards text
	text []byte
}

func (m *tape) Apply(e *raftstore.Entry, _ []struct{}) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, c := range e.Commands {
		m.text = append(m.text, c...)
	}
	return nil
}

func (m *tape) Snapshot() (raftstore.Snapshot, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return cut(append([]byte(nil), m.text...)), nil
}

func (m *tape) Restore(r io.Reader) (err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.text, err = io.ReadAll(r)
	return err
}

func (m *tape) digest() uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	return xxhash.Sum64(m.text)
}

type cut []byte

func (c cut) WriteTo(w io.Writer) (int64, error) {
	n, err := w.Write(c)
	return int64(n), err
}
func (c cut) Release() {}

// anyVersion follows every version that a release could write: what the commands mean is not tried here.
const anyVersion = 1 << 10

// Without it: whoever began with one node, years ago, could not let it grow to three.
func TestDirectoriesOfOneNodeGrowToThree(t *testing.T) {
	eachRelease(t, "", func(t *testing.T, r *release) {
		dir := t.TempDir()
		unpack(t, filepath.Join(r.folder, "data.tar.gz"), dir)
		between := faultnet.New(rand.New(rand.NewPCG(1, 2)))
		t.Cleanup(between.Wait)
		ctx, cancel := context.WithTimeout(context.Background(), waitMax)
		defer cancel()
		host := func(fs vfs.FS, dir, cluster string) *raftstore.Host {
			h, err := raftstore.Open(raftstore.Config{
				FS: fs, Dir: dir, ClusterID: cluster, Network: between.Node(), SupportedVersion: anyVersion,
				HeartbeatTimeout: suite.ElectionTimeout, Logger: slog.New(slog.DiscardHandler),
			})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() {
				if err := h.Close(); err != nil {
					t.Error(err)
				}
			})
			return h
		}
		first := host(vfs.Default, filepath.Join(dir, "replica"), "")
		hosts := []*raftstore.Host{first, host(vfs.NewMem(), "b", first.ClusterID()), host(vfs.NewMem(), "c", first.ClusterID())}
		for _, id := range []uint32{1, 16} { // the catalog, and the first shard
			var groups []*raftstore.Group[struct{}]
			var tapes []*tape
			for i, h := range hosts {
				m := new(tape)
				g, err := raftstore.OpenGroup(h, raftstore.GroupConfig{ID: id, Name: "group", Join: i > 0}, raftstore.Machine[struct{}](m))
				if err != nil {
					t.Fatal(err)
				}
				groups, tapes = append(groups, g), append(tapes, m)
			}
			if err := groups[0].WaitReady(ctx); err != nil {
				t.Fatal(err)
			}
			for range 3 { // the others get a snapshot: the beginning of the log goes with its second one
				if _, _, err := groups[0].Propose(ctx, []byte("new")); err != nil {
					t.Fatal(err)
				}
				if _, err := groups[0].Snapshot(ctx); err != nil {
					t.Fatal(err)
				}
			}
			for _, h := range hosts[1:] {
				if err := errors.Join(groups[0].AddLearner(ctx, h.NodeID(), 0), groups[0].Promote(ctx, h.NodeID(), 0)); err != nil {
					t.Fatal(err)
				}
			}
			for i, g := range groups {
				if _, err := g.ReadIndex(ctx); err != nil {
					t.Fatal(err)
				}
				if len(tapes[i].text) == 0 || tapes[i].digest() != tapes[0].digest() {
					t.Errorf("group %d: node %d holds something else than the first", id, i)
				}
			}
		}
	})
}
