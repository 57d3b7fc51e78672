package core

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// attemptsMax bounds the attempts of a command. Only a whole new segment, or more retired codes than one
// command can carry, make a retry fail.
const attemptsMax = 8

// shardLog is the Raft group of a shard. It adds to every command what the shard cannot read itself, so
// that no caller has to: the archived receipt of its idempotency key, and its retired codes.
type shardLog struct {
	Log[shard.Reply]
	g *ShardGroup
}

// SetLog connects a shard to its Raft group.
func (g *ShardGroup) SetLog(log Log[shard.Reply]) { g.Log = &shardLog{log, g} }

// complete returns cmd with its key check and retired codes, and the last record searched for its key.
func (l *shardLog) complete(cmd []byte, retired []journal.CodePlace) (completed []byte, upTo uint64, err error) {
	checked, upTo, err := l.g.checkKey(cmd)
	if err != nil {
		return nil, 0, err
	}

	completed, err = l.g.State.WithSearches(checked, retired)

	return completed, upTo, err
}

// Propose replicates a command and returns its result.
func (l *shardLog) Propose(ctx context.Context, cmd []byte) (r shard.Reply, commit raftstore.Commit, err error) {
	completed, upTo, err := l.complete(cmd, nil)
	if err == nil {
		r, commit, err = l.Log.Propose(ctx, completed)
	}
	if err == nil {
		err = l.retry(ctx, cmd, upTo, &r)
	}
	return r, commit, err
}

// Submit is Propose without waiting. On LookAgain, the caller must use Propose, under the same key.
func (l *shardLog) Submit(ctx context.Context, cmd []byte, to raftstore.Waiter[shard.Reply]) error {
	completed, _, err := l.complete(cmd, nil)
	if err != nil {
		return err
	}
	return l.Log.Submit(ctx, completed, to)
}

// ProposeAll is Propose for several commands. Redemptions carry their retired codes from the start,
// since a retry would change their order.
func (l *shardLog) ProposeAll(ctx context.Context, cmds [][]byte, replies []shard.Reply) (commit raftstore.Commit, err error) {
	completed, upTo := cmds, uint64(0)
	if l.g.State.HasArchivedKeys() || l.g.State.LastRetirement() != 0 {
		completed, upTo = make([][]byte, len(cmds)), l.g.History.Durable()
		for i := 0; i < len(cmds) && err == nil; i++ {
			completed[i], _, err = l.complete(cmds[i], l.g.State.RetiredPlacesOf(cmds[i]))
		}
	}
	if err == nil {
		commit, err = l.Log.ProposeAll(ctx, completed, replies)
	}
	for i := 0; i < len(cmds) && err == nil; i++ {
		err = l.retry(ctx, cmds[i], upTo, &replies[i])
	}
	return commit, err
}

// retry proposes a command again if archiving overtook its key check, or if it needs retired codes. A
// failure is an unknown outcome: the rejected attempt may have been a retransmission of a command that
// was applied.
func (l *shardLog) retry(ctx context.Context, cmd []byte, upTo uint64, r *shard.Reply) (err error) {
	var retired []journal.CodePlace

	for attempt := 1; r.NeedsRetired || l.g.isCheckOutdated(cmd, upTo, r); attempt++ {
		if attempt == attemptsMax {
			return fmt.Errorf("%w: archiving or retirement keeps overtaking the command", raftstore.ErrUnknown)
		}

		retired = append(retired, r.Retired...)

		var completed []byte
		if completed, upTo, err = l.complete(cmd, retired); err == nil {
			*r, _, err = l.Log.Propose(ctx, completed)
		}
		if err != nil {
			return fmt.Errorf("%w: %s", raftstore.ErrUnknown, err.Error())
		}
	}

	return nil
}
