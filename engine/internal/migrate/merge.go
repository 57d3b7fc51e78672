package migrate

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// mergeSpare is the disk space that a merge leaves free.
const mergeSpare = 32 << 20

// Directory is a data directory, or one that a restore is writing.
type Directory struct {
	FS   vfs.FS
	Path string
	// Renumberers update the read positions that are stored in the catalog.
	Renumberers []core.Renumber
}

func (d *Directory) join(names ...string) string {
	return d.FS.PathJoin(append([]string{d.Path}, names...)...)
}

// merger joins the replayed logs of a directory into one (docs/adr/0021-one-log.md). It changes only
// their state in memory.
type merger struct {
	dir     *Directory
	catalog catalog.View
	logs    []*core.ShardGroup
	joining *tables.Joining
}

// totals are what a merge must not change.
type totals struct{ records, codes uint64 }

func totalsOf(logs ...*core.ShardGroup) (sum totals) {
	for _, g := range logs {
		sum.records += g.State.LastSeq()
		sum.codes += uint64(g.State.Memory().Codes)
	}

	return sum
}

// checkSpace verifies that the disk can hold a second copy of the state and of the archive.
func (m *merger) checkSpace() error {
	var bytes int64

	for _, g := range m.logs {
		archive := g.History.Stats()
		bytes += g.State.Memory().Logical + archive.Bytes + archive.RemoteBytes
	}

	_, err := diskspace.New(m.dir.FS, m.dir.Path, mergeSpare, "").Ask(bytes)

	return err
}

// merge replaces the groups of into, writes their archive to mergedHistoryDir, and verifies both. It
// releases the logs.
func (m *merger) merge(ctx context.Context, into *raftstore.Restoring) (err error) {
	if err := errors.Join(m.applyPendingFences(), m.keepJobInputs()); err != nil {
		return err
	}

	want := totalsOf(m.logs...)

	if m.joining, err = shard.Join(m.sources(ctx), orderstate.RenumberRecord); err != nil {
		return err
	}

	if err := m.writeHistory(ctx); err != nil {
		return err
	}

	if err := m.replaceGroups(into); err != nil {
		return err
	}

	if err := m.release(); err != nil { // the merged state needs the memory
		return err
	}

	return m.verify(into, want)
}

func (m *merger) sources(ctx context.Context) (logs []shard.Log) {
	for _, g := range m.logs {
		logs = append(logs, shard.Log{State: g.State, Archived: func(dst []byte, seq uint64) ([]byte, error) {
			b, err := g.History.Record(dst, seq)
			return b, errors.Join(err, ctx.Err())
		}})
	}

	return logs
}

func (d *Directory) openHistory(folder string, g *core.ShardGroup) (*archive.Store, error) {
	return archive.Open(archive.Config{
		FS:          d.FS,
		Dir:         d.join(folder, node.HistoryName(g)),
		Seq:         domain.SeqOfRecord,
		FilterBytes: 1, // no trace lookups
		Compress:    func() bool { return true },
	})
}

func (m *merger) writeHistory(ctx context.Context) (err error) {
	h, err := m.dir.openHistory(mergedHistoryDir, new(core.ShardGroup))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, h.Close()) }()

	var b []byte

	fillKeys := node.HistoryIndexer(&core.Core{Secret: m.catalog.Cluster().Derived()}, h)
	for err == nil && h.Durable() < m.joining.Archived() {
		err = h.Write(m.joining.Archived(), func(_ uint64, out *archive.Entry) (err error) {
			if b, err = m.joining.Next(b[:0]); err != nil {
				return err
			}

			out.Record = b

			return errors.Join(fillKeys(b, out), ctx.Err())
		})
	}

	return err
}

func (m *merger) replaceGroups(into *raftstore.Restoring) error {
	var now int64
	for _, g := range m.logs {
		now = max(now, g.State.Now())
	}

	state, err := m.joining.Snapshot()
	if err != nil {
		return err
	}

	if err := into.Replace(node.FirstShardGroup, state, now, catalog.OneLogVersion); err != nil {
		return err
	}

	for _, g := range m.logs[1:] {
		if err := into.Drop(groupID(g)); err != nil {
			return err
		}
	}

	revised, err := m.catalog.WithOneLog(m.renumber)
	if err != nil {
		return err
	}

	return into.Replace(node.CatalogGroup, revised, m.catalog.Time(), catalog.OneLogVersion)
}

func (m *merger) renumber(d *catalog.Document) (json.RawMessage, error) {
	for _, renumber := range m.dir.Renumberers {
		if body, err := renumber(d, sequences{m.joining, m}); body != nil || err != nil {
			return body, err
		}
	}

	return nil, nil
}

// verify checks that the result loads as it would at startup, with all records and codes.
func (m *merger) verify(into *raftstore.Restoring, want totals) error {
	if _, err := replayCatalog(into); err != nil {
		return err
	}

	merged, err := m.replayLog(into, mergedHistoryDir, 1)
	if err != nil {
		return err
	}

	if got := totalsOf(merged); got != want {
		return fmt.Errorf("the result has %d of %d records and %d of %d codes", got.records, want.records, got.codes, want.codes)
	}

	return domain.CheckHistory(merged)
}

func replayCatalog(from *raftstore.Restoring) (catalog.View, error) {
	machine := &node.CatalogMachine{Catalog: catalog.New(), Notify: func() {}}
	err := raftstore.Replay(from, node.CatalogGroup, raftstore.Machine[catalog.Reply](machine), catalog.NewestVersion)

	return machine.Catalog.View(), err
}

// replayLog adds the next of count logs, whose archives are in folder.
func (m *merger) replayLog(from *raftstore.Restoring, folder string, count int) (_ *core.ShardGroup, err error) {
	g := &core.ShardGroup{Index: len(m.logs)}
	g.CatchUp = func() error { return nil } // records missing from the archive are in memory

	if g.History, err = m.dir.openHistory(folder, g); err != nil {
		return nil, err
	}

	return g, raftstore.Replay(from, groupID(g), m.add(g, count), catalog.NewestVersion)
}

// add takes ownership of one of count logs, whose archive is open, and returns its empty state machine.
func (m *merger) add(g *core.ShardGroup, count int) raftstore.Machine[shard.Reply] {
	first, next := core.FirstSlot(g.Index, count), core.FirstSlot(g.Index+1, count)
	g.State = shard.New(shard.Config{First: first, Last: next - 1, Epoch: core.SlotMapEpoch, History: g.History})
	m.logs = append(m.logs, g)

	return &node.ShardMachine{Shard: g.State, Group: g, Notify: func() {}}
}

func groupID(g *core.ShardGroup) uint32 { return node.FirstShardGroup + uint32(g.Index) }

func (m *merger) release() (err error) {
	if m.joining != nil {
		m.joining.Close()
	}

	for _, g := range m.logs {
		g.State.Close()
		err = errors.Join(err, g.History.Close())
	}

	m.joining, m.logs = nil, nil

	return err
}
