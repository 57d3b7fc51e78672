package bulk

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// IssueChunk satisfies jobs.Host.
func (j *jobRunner) IssueChunk(ctx context.Context, index int, q *shard.Import) (shard.Reply, error) {
	g := j.e.core.Shards[index]
	c := j.callOf(q.Project, uint32(q.Job))
	reply, err := j.proposeWithRoom(ctx, &c, g, q)
	if err != nil || reply.Outcome != coupon.OK || !reply.Replayed || reply.Seq == 0 {
		return reply, err
	}
	err = domain.ReplayChunk(g, &reply)
	return reply, err
}

// proposeWithRoom is proposeChunk, but has dead codes retired if the chunk does not fit. It tries only once
// more: a chunk can revive the codes whose texts it has, so there may always be something to retire.
func (j *jobRunner) proposeWithRoom(ctx context.Context, c *core.Call, g *core.ShardGroup, q *shard.Import) (shard.Reply, error) {
	reply, err := j.proposeChunk(ctx, c, g, q)
	if err != nil || reply.Outcome != coupon.CapacityExceeded {
		return reply, err
	}

	if err := j.e.node.MakeRoom(ctx, g); err != nil {
		return shard.Reply{}, err
	}

	return j.proposeChunk(ctx, c, g, q)
}

// proposeChunk retries until the chunk passes the fences and the shard has the campaign. It proposes
// even for a deleted campaign, since only the shard can resolve an earlier attempt; that rejection
// is final.
func (j *jobRunner) proposeChunk(ctx context.Context, c *core.Call, g *core.ShardGroup, q *shard.Import) (reply shard.Reply, err error) {
	e := j.e
	for range domain.AttemptsMax {
		v := e.core.Catalog.View()
		if err := errors.Join(e.core.CheckWritable(c), core.StillAllowed(c, v)); err != nil {
			return shard.Reply{}, err
		}
		campaign := v.Campaign(q.Campaign)
		if campaign != nil && (campaign.Deleted != 0 || reply.Outcome == coupon.ResourceNotFound) {
			if err := e.core.RegisterCampaign(ctx, c, g, campaign); err != nil {
				return shard.Reply{}, err
			}
		}
		reply, err = e.domain.ProposeOnce(ctx, c, g, j.chunkCommand(c, g, q, v.Index(), shard.FlagIssued))
		unknown := reply.Outcome == coupon.ResourceNotFound && campaign != nil && campaign.Deleted == 0
		if err != nil || reply.Outcome != coupon.Stale && !unknown {
			return reply, err
		}
	}
	return reply, nil
}

// SendChunk satisfies jobs.Host.
func (j *jobRunner) SendChunk(ctx context.Context, index int, q *shard.Import, onReply func(shard.Reply, error)) {
	e, g := j.e, j.e.core.Shards[index]
	c := j.callOf(q.Project, uint32(q.Job))
	err := e.core.CheckWritable(&c)
	if campaign := j.Campaign(q.Campaign); err == nil && campaign != nil && campaign.Deleted != 0 {
		err = core.Missing(&c, "campaign", campaign.ID)
	}
	if err == nil {
		cmd := j.chunkCommand(&c, g, q, e.core.Catalog.View().Index(), shard.FlagIssued|shard.FlagUnread)
		if err = e.core.CheckLeaderTerm(ctx); err == nil {
			err = e.core.Submit(ctx, g, cmd, &chunkWaiter{e, onReply})
		}
	}
	if err != nil {
		onReply(shard.Reply{}, err)
	}
}

type chunkWaiter struct {
	e    *Bulk
	done func(shard.Reply, error)
}

// OnResult satisfies raftstore.Waiter.
func (s *chunkWaiter) OnResult(reply shard.Reply, _ raftstore.Commit, err error) {
	s.e.core.Gate.Leave()
	s.done(reply, err)
}

func (j *jobRunner) chunkCommand(c *core.Call, g *core.ShardGroup, q *shard.Import, catalogIndex uint64, flags uint16) []byte {
	e := j.e
	slot := core.FirstSlot(g.Index, len(e.core.Shards))
	if campaign := j.Campaign(q.Campaign); campaign != nil {
		slot = e.core.CampaignSlot(campaign)
	}
	cmd := *q
	if active := j.ActiveJobs(); len(active) > 0 {
		cmd.OldestActive = uint64(active[0].Ordinal)
	}
	return shard.AppendImport(e.core.Command(c, journal.KindImport, slot, core.Identity{Flags: flags}, catalogIndex), &cmd)
}
