package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// backupLastWait limits the final flush at shutdown.
	backupLastWait = 5 * time.Second
	// backupLastSilence aborts the flush sooner if the destination is unresponsive.
	backupLastSilence = 2 * time.Second
)

// FlushBackup flushes the backup at shutdown, so that migrating a server through its backup loses
// nothing. k is nil if the last round failed. The caller must close the returned Keeper, if any.
func (n *Node) FlushBackup(k Keeper) Keeper {
	if n.Running.Err() == nil || n.Host.Failed() {
		return k // another node leads now
	}
	ctx, cancel := context.WithTimeoutCause(context.Background(), backupLastWait, errDestinationSlow)
	defer cancel()
	k, err := n.sendLast(ctx, k)
	if errors.Is(err, backups.ErrLost) && k != nil { // the log may still have what is missing
		n.CloseKeeper(k)
		k, err = n.sendLast(ctx, nil)
	}
	if errors.Is(err, backups.ErrTaken) && !n.IsStandalone() {
		return k // another node has taken over
	}
	until, begins := int64(0), true
	if k != nil {
		begins = k.Begins()
		_, until = k.Until()
	}
	if errors.Is(err, backups.ErrLost) || errors.Is(err, backups.ErrGap) {
		until = 0
		err = errors.Join(err, n.whileResponsive(ctx, n.refreshRestorable))
	}
	switch _, state := n.BackupState.recordRound(wire.Time(until), err); {
	case err == nil && !begins:
		n.Log.Info("the backup is complete", "to", state.To, "everything_until", formatUntil(state.Until))
	case state.Until == 0:
		n.Log.Warn("stopped without a backup: nothing can be restored from the destination", "to", state.To, "error", err)
	default:
		n.Log.Warn("stopped before the backup was complete: it lacks the last changes", "to", state.To, "everything_until", formatUntil(state.Until),
			"seconds", float64(n.Clock.UnixMilli()-int64(state.Until))/1000, "error", err)
	}
	return k
}

// sendLast flushes the backup and checks that it is complete.
func (n *Node) sendLast(ctx context.Context, k Keeper) (Keeper, error) {
	if k == nil {
		err := n.whileResponsive(ctx, func(ctx context.Context) (err error) {
			k, err = n.openKeeper(ctx, true)
			return err
		})
		if err != nil {
			return k, err
		}
	}
	if k.Begins() {
		return k, k.Owes()
	}
	return k, n.whileResponsive(ctx, k.Flush)
}

// refreshRestorable recomputes the latest restorable time after files were lost.
func (n *Node) refreshRestorable(ctx context.Context) error {
	until, err := n.restorableUntil(ctx, []string{n.Host.ClusterID()})
	if err == nil {
		n.BackupState.setRestorable(until)
	}
	return err
}

// restorableUntil returns the latest restorable time of any of the clusters, or 0.
func (n *Node) restorableUntil(ctx context.Context, clusters []string) (until wire.Time, err error) {
	spans, err := backups.Spans(ctx, n.BackupState.Store)
	for _, s := range spans {
		if slices.Contains(clusters, s.ClusterID) {
			until = max(until, wire.Time(s.Until))
		}
	}
	return until, err
}

var errDestinationSlow = errors.New("the backup destination is not responding")

// whileResponsive cancels f if the destination is unresponsive for backupLastSilence.
func (n *Node) whileResponsive(ctx context.Context, f func(context.Context) error) error {
	return runWhileResponsive(ctx, n.BackupState.silent, backupLastSilence, f)
}

// runWhileResponsive cancels f once silent exceeds the limit.
func runWhileResponsive(ctx context.Context, silent func() time.Duration, limit time.Duration, f func(context.Context) error) error {
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	done := make(chan error, 1)
	go func() { done <- f(ctx) }()
	poll := time.NewTicker(limit / 10)
	defer poll.Stop()
	for {
		select {
		case err := <-done:
			if err != nil && ctx.Err() != nil {
				err = context.Cause(ctx)
			}
			return err
		case <-poll.C:
			if silent() > limit {
				end(errDestinationSlow)
			}
		}
	}
}
