package bootstrap

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/history"
	"github.com/scrip-engine/scrip/internal/durable"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// MergeLogs returns the final restore step, which merges a backup's logs into one
// (docs/adr/0021-one-log.md). The directory cannot be opened until it completes. renumberers
// update the read positions stored in the catalog.
func MergeLogs(renumberers ...core.Renumber) node.LastStep {
	return func(ctx context.Context, cfg *node.RestoreConfig, into *raftstore.Restoring, info *node.BackupInfo) error {
		if logs := len(info.Groups) - 1; logs < 2 || cfg.KeepLogs {
			return nil
		}
		j := &logMerger{cfg: cfg, into: into, renumberers: renumberers, catalog: catalog.New()}
		if err := errors.Join(j.run(ctx, info), j.release()); err != nil {
			return fmt.Errorf("merge the logs (skip this with --keep-logs): %w", err)
		}
		return nil
	}
}

type logMerger struct {
	cfg         *node.RestoreConfig
	into        *raftstore.Restoring
	renumberers []core.Renumber
	catalog     *catalog.Catalog
	groups      []*core.ShardGroup
	merge       *shard.Joining
}

// mergedHistory is the temporary directory of the merged history.
const mergedHistory = "joined"

func (m *logMerger) run(ctx context.Context, info *node.BackupInfo) error {
	err := raftstore.Replay(m.into, node.CatalogGroup, raftstore.Machine[catalog.Reply](&node.CatalogMachine{Catalog: m.catalog, Notify: func() {}}), catalog.NewestVersion)
	if err != nil {
		return err
	}
	v := m.catalog.View()
	if info.NotJoined = mergeBlocker(v); info.NotJoined != "" {
		return nil
	}
	logs, err := m.openLogs(ctx, int(v.Cluster().Shards))
	if err != nil {
		return err
	}
	if m.merge, err = shard.Join(logs, orderstate.RenumberRecord); err != nil {
		return err
	}
	if err := m.writeHistory(ctx, v.Cluster().Derived()); err != nil {
		return err
	}
	if err := m.replaceGroups(v); err != nil {
		return err
	}
	if err := errors.Join(m.release(), m.replaceHistories(len(logs))); err != nil {
		return err
	}
	info.Joined = len(logs)
	return m.verify()
}

// mergeBlocker describes unfinished work that prevents merging, or returns "".
func mergeBlocker(v catalog.View) string {
	if jobs := v.ActiveJobs(); len(jobs) > 0 {
		return "the job " + jobs[0].ID + " was in progress"
	}
	if len(v.PendingFences()) > 0 {
		return "a campaign or project update was in progress"
	}
	return ""
}

func (m *logMerger) openLogs(ctx context.Context, n int) (logs []shard.Log, err error) {
	for i := range n {
		g, err := m.open(i, n)
		if err = errors.Join(err, ctx.Err()); err != nil {
			return nil, fmt.Errorf("log %d: %w", i, err)
		}
		logs = append(logs, shard.Log{State: g.State, Archived: func(dst []byte, seq uint64) ([]byte, error) {
			b, err := g.History.Record(dst, seq)
			return b, errors.Join(err, ctx.Err())
		}})
	}
	return logs, nil
}

// open loads one of n logs with its history, as at startup.
func (m *logMerger) open(i, n int) (_ *core.ShardGroup, err error) {
	// records missing from the history are in memory
	g := &core.ShardGroup{Index: i, CatchUp: func() error { return nil }}
	m.groups = append(m.groups, g)
	if g.History, err = m.openHistory(node.HistoryName(g)); err != nil {
		return nil, err
	}
	g.State = shard.New(shard.Config{First: core.FirstSlot(i, n), Last: core.FirstSlot(i+1, n) - 1, Epoch: core.SlotMapEpoch, History: g.History})
	return g, raftstore.Replay(m.into, node.FirstShardGroup+uint32(i), raftstore.Machine[shard.Reply](&node.ShardMachine{Shard: g.State, Group: g, Notify: func() {}}), catalog.NewestVersion)
}

func (m *logMerger) historyDir(name string) string {
	return m.cfg.FS.PathJoin(m.cfg.Dir, node.HistoryDir, name)
}

func (m *logMerger) openHistory(name string) (*history.Store, error) {
	// no trace lookups
	return history.Open(history.Config{FS: m.cfg.FS, Dir: m.historyDir(name), Seq: domain.SeqOfRecord, FilterBytes: 1})
}

func (m *logMerger) writeHistory(ctx context.Context, secret *coupon.Secret) (err error) {
	h, err := m.openHistory(mergedHistory)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	var b []byte
	fillKeys := node.HistoryIndexer(&core.Core{Secret: secret}, h)
	for err == nil && h.Durable() < m.merge.Archived() {
		err = h.Write(m.merge.Archived(), func(_ uint64, out *history.Entry) (err error) {
			if b, err = m.merge.Next(b[:0]); err != nil {
				return err
			}
			out.Record = b
			return errors.Join(fillKeys(b, out), ctx.Err())
		})
	}
	return err
}

func (m *logMerger) replaceGroups(v catalog.View) error {
	now := int64(0)
	for _, g := range m.groups {
		now = max(now, g.State.Now())
	}
	state, err := m.merge.Snapshot()
	if err != nil {
		return err
	}
	if err := m.into.Replace(node.FirstShardGroup, state, now, catalog.OneLogVersion); err != nil {
		return err
	}
	for _, g := range m.groups[1:] {
		if err := m.into.Drop(node.FirstShardGroup + uint32(g.Index)); err != nil {
			return err
		}
	}
	revised, err := v.WithOneLog(m.renumber)
	if err != nil {
		return err
	}
	return m.into.Replace(node.CatalogGroup, revised, v.Time(), catalog.OneLogVersion)
}

func (m *logMerger) renumber(d *catalog.Document) (json.RawMessage, error) {
	for _, renumber := range m.renumberers {
		if body, err := renumber(d, m.merge); body != nil || err != nil {
			return body, err
		}
	}
	return nil, nil
}

func (m *logMerger) replaceHistories(logs int) error {
	fs := m.cfg.FS
	for i := range logs {
		if err := fs.RemoveAll(m.historyDir(node.HistoryName(&core.ShardGroup{Index: i}))); err != nil {
			return err
		}
	}
	if err := fs.Rename(m.historyDir(mergedHistory), m.historyDir(node.HistoryName(new(core.ShardGroup)))); err != nil {
		return err
	}
	return durable.SyncDir(fs, m.historyDir(""))
}

// verify checks that the result loads as it would at startup.
func (m *logMerger) verify() error {
	g, err := m.open(0, 1)
	if err != nil {
		return err
	}
	return domain.CheckHistory(g)
}

func (m *logMerger) release() (err error) {
	if m.merge != nil {
		m.merge.Close()
	}
	for _, g := range m.groups {
		if g.State != nil { // free now: the merged state needs the memory
			g.State.Close()
			err = errors.Join(err, g.History.Close())
		}
	}
	m.merge, m.groups = nil, nil
	return err
}
