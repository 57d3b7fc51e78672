package node

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/backups"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// backupLastWait limits the final flush at shutdown.
	backupLastWait = 5 * time.Second
	// backupLastSilence aborts the flush sooner if the destination is unresponsive.
	backupLastSilence = 2 * time.Second
)

// BringToEnd flushes the backup at shutdown, so that migrating a server through its backup loses
// nothing. k is nil if the last round failed. The caller must close the returned Keeper, if any.
func (e *Node) BringToEnd(k *backups.Keeper) *backups.Keeper {
	if e.Running.Err() == nil || e.Host.Failed() {
		return k // another node leads now
	}
	ctx, cancel := context.WithTimeoutCause(context.Background(), backupLastWait, errPlaceSlow)
	defer cancel()
	k, err := e.sendLast(ctx, k)
	if errors.Is(err, backups.ErrLost) && k != nil { // the log may still have what is missing
		e.EndKeeper(k)
		k, err = e.sendLast(ctx, nil)
	}
	if errors.Is(err, backups.ErrTaken) && !e.IsAlone() {
		return k // another node has taken over
	}
	until, begins := int64(0), true
	if k != nil {
		begins = k.Begins()
		_, until = k.Until()
	}
	if errors.Is(err, backups.ErrLost) || errors.Is(err, backups.ErrGap) {
		until = 0
		err = errors.Join(err, e.whileItAnswers(ctx, e.findWhatIsLeft))
	}
	switch _, state := e.Kept.tell(wire.Time(until), err); {
	case err == nil && !begins:
		e.Log.Info("the backup is complete", "to", state.To, "everything_until", saidUntil(state.Until))
	case state.Until == 0:
		e.Log.Warn("stopped without a backup: nothing can be restored from the destination", "to", state.To, "error", err)
	default:
		e.Log.Warn("stopped before the backup was complete: it lacks the last changes", "to", state.To, "everything_until", saidUntil(state.Until),
			"seconds", float64(e.Clock.UnixMilli()-int64(state.Until))/1000, "error", err)
	}
	return k
}

// sendLast flushes the backup and checks that it is complete.
func (e *Node) sendLast(ctx context.Context, k *backups.Keeper) (*backups.Keeper, error) {
	if k == nil {
		err := e.whileItAnswers(ctx, func(ctx context.Context) (err error) {
			k, err = e.openKeeper(ctx, true)
			return err
		})
		if err != nil {
			return k, err
		}
	}
	if k.Begins() {
		return k, k.Owes()
	}
	return k, e.whileItAnswers(ctx, k.Flush)
}

// findWhatIsLeft recomputes the latest restorable time after files were lost.
func (e *Node) findWhatIsLeft(ctx context.Context) error {
	until, err := e.untilOf(ctx, []string{e.Host.ClusterID()})
	if err == nil {
		e.Kept.isLeft(until)
	}
	return err
}

// untilOf returns the latest restorable time of any of the clusters, or 0.
func (e *Node) untilOf(ctx context.Context, clusters []string) (until wire.Time, err error) {
	spans, err := backups.Spans(ctx, e.Kept.Store)
	for _, s := range spans {
		if slices.Contains(clusters, s.ClusterID) {
			until = max(until, wire.Time(s.Until))
		}
	}
	return until, err
}

var errPlaceSlow = errors.New("the backup destination is not responding")

// whileItAnswers cancels f if the destination is unresponsive for backupLastSilence.
func (e *Node) whileItAnswers(ctx context.Context, f func(context.Context) error) error {
	return whileAnswers(ctx, e.Kept.silent, backupLastSilence, f)
}

// whileAnswers cancels f once silent exceeds the limit.
func whileAnswers(ctx context.Context, silent func() time.Duration, most time.Duration, f func(context.Context) error) error {
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	done := make(chan error, 1)
	go func() { done <- f(ctx) }()
	look := time.NewTicker(most / 10)
	defer look.Stop()
	for {
		select {
		case err := <-done:
			if err != nil && ctx.Err() != nil {
				err = context.Cause(ctx)
			}
			return err
		case <-look.C:
			if silent() > most {
				end(errPlaceSlow)
			}
		}
	}
}
