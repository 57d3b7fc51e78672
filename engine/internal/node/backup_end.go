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
	// backupLastWait is how long a stop waits for the last changes to be sent.
	backupLastWait = 5 * time.Second
	// backupLastSilence is how long the place may answer nothing meanwhile.
	backupLastSilence = 2 * time.Second
)

// BringToEnd sends the last changes of a server that stops: who moves it to another machine by its
// backup loses nothing. A place that does not answer holds up nobody. k is nil where the last round has
// failed; it returns what has to be closed.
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
		return k // another node goes on with it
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

// sendLast brings the place up to date, and looks whether it has everything.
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

// findWhatIsLeft finds out how far a place can be restored that has lost pieces.
func (e *Node) findWhatIsLeft(ctx context.Context) error {
	until, err := e.untilOf(ctx, []string{e.Host.ClusterID()})
	if err == nil {
		e.Kept.isLeft(until)
	}
	return err
}

// untilOf is how far the place can restore one of these clusters; 0: not at all.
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

// whileItAnswers ends f when the place has been silent for backupLastSilence.
func (e *Node) whileItAnswers(ctx context.Context, f func(context.Context) error) error {
	return whileAnswers(ctx, e.Kept.silent, backupLastSilence, f)
}

// whileAnswers ends f when a place has been silent for longer than most.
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
