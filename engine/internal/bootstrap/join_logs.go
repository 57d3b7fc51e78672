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

// JoinLogs returns the final restore step, which joins a backup's logs into one
// (docs/adr/0021-one-log.md). The directory cannot be opened until it completes. parts update the
// read positions stored in the catalog.
func JoinLogs(parts ...core.Renumber) node.LastStep {
	return func(ctx context.Context, cfg *node.RestoreConfig, into *raftstore.Restoring, info *node.BackupInfo) error {
		if logs := len(info.Groups) - 1; logs < 2 || cfg.KeepLogs {
			return nil
		}
		j := &joiner{cfg: cfg, into: into, parts: parts, catalog: catalog.New()}
		if err := errors.Join(j.run(ctx, info), j.release()); err != nil {
			return fmt.Errorf("merge the logs (skip this with --keep-logs): %w", err)
		}
		return nil
	}
}

type joiner struct {
	cfg     *node.RestoreConfig
	into    *raftstore.Restoring
	parts   []core.Renumber
	catalog *catalog.Catalog
	groups  []*core.ShardGroup
	joining *shard.Joining
}

// joinedHistory is the temporary directory of the joined history.
const joinedHistory = "joined"

func (j *joiner) run(ctx context.Context, info *node.BackupInfo) error {
	err := raftstore.Replay(j.into, node.CatalogGroup, raftstore.Machine[catalog.Reply](&node.CatalogMachine{Catalog: j.catalog, Notify: func() {}}), catalog.NewestVersion)
	if err != nil {
		return err
	}
	v := j.catalog.View()
	if info.NotJoined = joinBlocker(v); info.NotJoined != "" {
		return nil
	}
	logs, err := j.openLogs(ctx, int(v.Cluster().Shards))
	if err != nil {
		return err
	}
	if j.joining, err = shard.Join(logs, orderstate.RenumberRecord); err != nil {
		return err
	}
	if err := j.writeHistory(ctx, v.Cluster().Derived()); err != nil {
		return err
	}
	if err := j.replaceGroups(v); err != nil {
		return err
	}
	if err := errors.Join(j.release(), j.replaceHistories(len(logs))); err != nil {
		return err
	}
	info.Joined = len(logs)
	return j.verify()
}

// joinBlocker describes unfinished work that prevents joining, or returns "".
func joinBlocker(v catalog.View) string {
	if jobs := v.ActiveJobs(); len(jobs) > 0 {
		return "the job " + jobs[0].ID + " was in progress"
	}
	if len(v.PendingFences()) > 0 {
		return "a campaign or project update was in progress"
	}
	return ""
}

func (j *joiner) openLogs(ctx context.Context, n int) (logs []shard.Log, err error) {
	for i := range n {
		g, err := j.open(i, n)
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

// open loads one of n logs with its history, as a start does.
func (j *joiner) open(i, n int) (_ *core.ShardGroup, err error) {
	// records missing from the history are in memory
	g := &core.ShardGroup{Index: i, CatchUp: func() error { return nil }}
	j.groups = append(j.groups, g)
	if g.History, err = j.openHistory(node.HistoryName(g)); err != nil {
		return nil, err
	}
	g.State = shard.New(shard.Config{First: core.FirstSlot(i, n), Last: core.FirstSlot(i+1, n) - 1, Epoch: core.SlotMapEpoch, History: g.History})
	return g, raftstore.Replay(j.into, node.FirstShardGroup+uint32(i), raftstore.Machine[shard.Reply](&node.ShardMachine{Shard: g.State, Group: g, Notify: func() {}}), catalog.NewestVersion)
}

func (j *joiner) historyDir(name string) string {
	return j.cfg.FS.PathJoin(j.cfg.Dir, node.HistoryDir, name)
}

func (j *joiner) openHistory(name string) (*history.Store, error) {
	// no trace lookups
	return history.Open(history.Config{FS: j.cfg.FS, Dir: j.historyDir(name), Seq: domain.SeqOfRecord, FilterBytes: 1})
}

func (j *joiner) writeHistory(ctx context.Context, secret *coupon.Secret) (err error) {
	h, err := j.openHistory(joinedHistory)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	var b []byte
	fillKeys := node.HistoryIndexer(&core.Core{Secret: secret}, h)
	for err == nil && h.Durable() < j.joining.Archived() {
		err = h.Write(j.joining.Archived(), func(_ uint64, out *history.Entry) (err error) {
			if b, err = j.joining.Next(b[:0]); err != nil {
				return err
			}
			out.Record = b
			return errors.Join(fillKeys(b, out), ctx.Err())
		})
	}
	return err
}

func (j *joiner) replaceGroups(v catalog.View) error {
	now := int64(0)
	for _, g := range j.groups {
		now = max(now, g.State.Now())
	}
	state, err := j.joining.Snapshot()
	if err != nil {
		return err
	}
	if err := j.into.Replace(node.FirstShardGroup, state, now, catalog.OneLogVersion); err != nil {
		return err
	}
	for _, g := range j.groups[1:] {
		if err := j.into.Drop(node.FirstShardGroup + uint32(g.Index)); err != nil {
			return err
		}
	}
	revised, err := v.WithOneLog(j.renumber)
	if err != nil {
		return err
	}
	return j.into.Replace(node.CatalogGroup, revised, v.Time(), catalog.OneLogVersion)
}

func (j *joiner) renumber(d *catalog.Document) (json.RawMessage, error) {
	for _, part := range j.parts {
		if body, err := part(d, j.joining); body != nil || err != nil {
			return body, err
		}
	}
	return nil, nil
}

func (j *joiner) replaceHistories(logs int) error {
	fs := j.cfg.FS
	for i := range logs {
		if err := fs.RemoveAll(j.historyDir(node.HistoryName(&core.ShardGroup{Index: i}))); err != nil {
			return err
		}
	}
	if err := fs.Rename(j.historyDir(joinedHistory), j.historyDir(node.HistoryName(new(core.ShardGroup)))); err != nil {
		return err
	}
	return durable.SyncDir(fs, j.historyDir(""))
}

// verify checks that the result loads as it would at startup.
func (j *joiner) verify() error {
	g, err := j.open(0, 1)
	if err != nil {
		return err
	}
	return domain.CheckHistory(g)
}

func (j *joiner) release() (err error) {
	if j.joining != nil {
		j.joining.Close()
	}
	for _, g := range j.groups {
		if g.State != nil { // free now: the joined state needs the memory
			g.State.Close()
			err = errors.Join(err, g.History.Close())
		}
	}
	j.joining, j.groups = nil, nil
	return err
}
