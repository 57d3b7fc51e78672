package node

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/raftstore"
)

// Keeper is a *backups.Keeper. The concrete type leads to Pebble's generic code, which every package
// that uses a Node would compile again (docs/adr/0032).
type Keeper interface {
	Round(ctx context.Context) error
	Flush(ctx context.Context) error
	Wait()
	Close() error

	Found() backups.Found
	Groups() []raftstore.BackupGroup
	Until() (from, until int64)
	Begins() bool
	Writes() bool
	Mends() bool
	Owes() error
}

// keeperConfig is not a method for the same reason: the signatures of all methods are part of a type.
func keeperConfig(n *Node, store blobstore.Store) (cfg backups.Config, err error) {
	secret, err := durable.ReadFile(n.FS, n.FS.PathJoin(n.Settings.Dir, SecretFile))
	if err != nil {
		return cfg, err
	}
	cfg = backups.Config{
		Store: store, Host: core.RaftHost(n.Host), Secret: secret, Of: n.backupLabel, Folders: n.backupFolders, Erasures: n.newErasures(), Keep: n.backupRetention(), ListEvery: backupListEvery, Clock: n.Clock.UnixMilli, Log: n.Log,
	}
	cfg.Views = n.viewsFolders
	if blobstore.IsBucket(store.String()) {
		cfg.ListEvery = backupListBucketEvery
	}
	cfg.Groups = []backups.Group{{ID: CatalogGroup, Name: "catalog", ReadIndex: n.CatLog.ReadIndex, LastStamp: n.CatLog.LastStamp}}
	for _, g := range n.Shards {
		cfg.Groups = append(cfg.Groups, backups.Group{ID: FirstShardGroup + uint32(g.Index), Name: g.Name(), ReadIndex: g.Log.ReadIndex, LastStamp: g.Log.LastStamp})
	}
	return cfg, nil
}

// backupLabel returns a human-readable description of this server for its backups.
func (n *Node) backupLabel() string {
	var names []string
	for _, p := range n.Catalog.View().Projects() {
		names = append(names, p.Name)
	}
	text := "projects " + strings.Join(names[:min(len(names), projectsNamed)], ", ")
	if more := len(names) - projectsNamed; more > 0 {
		text += fmt.Sprintf(" and %d more", more)
	}
	if host, err := os.Hostname(); err == nil {
		text += "; written by the machine " + host
	}
	return text + " from " + n.Settings.Dir
}

const projectsNamed = 5

// backupFolders lists history segments and the input files of unfinished jobs.
func (n *Node) backupFolders() (all []backups.Folder, release func() error, err error) {
	source := &backupSource{node: n}

	for _, g := range n.Shards {
		f := backups.Folder{Name: HistoryDir + "/" + HistoryName(g)}
		for _, s := range g.History.Segments() {
			f.Files = append(f.Files, backups.File{
				Name: s.Name, Object: backups.SegmentObject(HistoryName(g), s), Stamp: s.LastStamp, Bytes: s.Bytes, IndexAt: s.IndexAt,
				Open: func() (io.ReadCloser, error) { return source.open(archiveSegment{g, s.Name}) },
			})
		}
		all = append(all, f)
	}
	held, err := n.Uploads.Hold()
	if err != nil {
		return nil, nil, err
	}
	f := backups.Folder{Name: SpoolDir}
	held.Each(func(name string, size int64, open func() (io.ReadCloser, error)) {
		f.Files = append(f.Files, backups.File{Name: name, Object: fmt.Sprintf("%s/%s-%s-%d", SpoolDir, n.Host.ClusterID(), name, size), Bytes: size, Open: open})
	})
	return append(all, f), held.Close, nil
}

// newErasures returns a function that yields the erasure list if it has grown, and nil otherwise.
func (e *Node) newErasures() func() ([]byte, error) {
	entries := 0
	return func() ([]byte, error) {
		if err := e.Erasures.CatchUp(e.Shards); err != nil {
			return nil, err
		}
		n := e.Erasures.entries()
		if n == entries {
			return nil, nil
		}
		list, err := durable.ReadFile(e.FS, e.FS.PathJoin(e.Settings.Dir, erasuresFile))
		if err == nil {
			entries = n
		}
		return list, err
	}
}

func (l *erasureList) entries() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.count
}

// customers is how many of the entries are customers.
func (l *erasureList) customers() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	list, _, err := ReadErasures(l.fs, l.fs.PathJoin(l.dir, erasuresFile), l.tag)
	if err != nil {
		return 0 // copied as is; a restore reports the error
	}
	return countErasures(list)
}
