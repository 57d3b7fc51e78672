package core

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
)

// keyChecksMax bounds the attempts of a command. Only a whole new segment makes a retry fail.
const keyChecksMax = 8

// shardLog is the Raft group of a shard. It checks the idempotency key of every command
// against the archive, so that no caller has to.
type shardLog struct {
	Log[shard.Reply]
	g *ShardGroup
}

// SetLog connects a shard to its Raft group.
func (g *ShardGroup) SetLog(log Log[shard.Reply]) { g.Log = &shardLog{log, g} }

// Propose replicates a command and returns its result.
func (l *shardLog) Propose(ctx context.Context, cmd []byte) (r shard.Reply, commit raftstore.Commit, err error) {
	checked, upTo, err := l.g.checkKey(cmd)
	if err == nil {
		r, commit, err = l.Log.Propose(ctx, checked)
	}
	if err == nil {
		err = l.recheck(ctx, cmd, upTo, &r)
	}
	return r, commit, err
}

// Submit is Propose without waiting. The caller must retry on LookAgain, under the same key.
func (l *shardLog) Submit(ctx context.Context, cmd []byte, to raftstore.Waiter[shard.Reply]) error {
	checked, _, err := l.g.checkKey(cmd)
	if err != nil {
		return err
	}
	return l.Log.Submit(ctx, checked, to)
}

// ProposeAll is Propose for several commands.
func (l *shardLog) ProposeAll(ctx context.Context, cmds [][]byte, replies []shard.Reply) (commit raftstore.Commit, err error) {
	checked, upTo := cmds, uint64(0)
	if l.g.State.HasArchivedKeys() {
		checked, upTo = make([][]byte, len(cmds)), l.g.History.Durable()
		for i := 0; i < len(cmds) && err == nil; i++ {
			checked[i], _, err = l.g.checkKey(cmds[i])
		}
	}
	if err == nil {
		commit, err = l.Log.ProposeAll(ctx, checked, replies)
	}
	for i := 0; i < len(cmds) && err == nil; i++ {
		err = l.recheck(ctx, cmds[i], upTo, &replies[i])
	}
	return commit, err
}

// recheck proposes a command again if archiving overtook its key check. A failure is an unknown
// outcome: the rejected attempt may have been a retransmission of a command that was applied.
func (l *shardLog) recheck(ctx context.Context, cmd []byte, upTo uint64, r *shard.Reply) (err error) {
	for attempt := 1; l.g.isCheckOutdated(cmd, upTo, r); attempt++ {
		if attempt == keyChecksMax {
			return fmt.Errorf("%w: archiving keeps overtaking the command", raftstore.ErrUnknown)
		}
		var checked []byte
		if checked, upTo, err = l.g.checkKey(cmd); err == nil {
			*r, _, err = l.Log.Propose(ctx, checked)
		}
		if err != nil {
			return fmt.Errorf("%w: %s", raftstore.ErrUnknown, err.Error())
		}
	}
	return nil
}
