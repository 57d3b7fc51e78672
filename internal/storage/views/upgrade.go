package views

import (
	"errors"
	"sync"
	"sync/atomic"
	"time"
)

// An upgrade builds a replacement for an outdated store and switches to it (V8). It runs on the
// goroutine of runRebuilds, which is the only one to replace Views.db and so can read it without a lock.

// roomCheckSteps is the number of steps between checks of the free disk space.
const roomCheckSteps = 64

// errSuperseded means that the outdated store was damaged, and is being rebuilt in place.
var errSuperseded = errors.New("views: the outdated store was discarded")

// upgradeState is the progress of an upgrade.
type upgradeState struct {
	lacksRoom atomic.Bool   // the disk is too full for a replacement
	projected atomic.Uint64 // records in the replacement

	once sync.Once
	done chan struct{} // closed once the store has the current layout
}

func (u *upgradeState) finish() {
	u.lacksRoom.Store(false)
	u.once.Do(func() { close(u.done) })
}

// upgradeStore returns once the store is no longer outdated, or the views are closed.
func (v *Views) upgradeStore() {
	for v.layout != currentLayout() {
		switch err := v.tryUpgrade(); {
		case err == nil || errors.Is(err, errSuperseded):
		case v.running.Err() != nil:
			return
		case errors.Is(err, ErrNoRoom):
			if !v.upgrade.lacksRoom.Swap(true) {
				v.log.Warn("views: the upgrade is waiting for disk space", "needed_bytes", v.replacementBytes())
			}
			v.idle(time.After(lowDiskPause), nil)
		default:
			v.log.Error("views: the upgrade failed; will retry", "error", err)
			v.idle(time.After(rebuildPause), nil)
		}
	}

	v.upgrade.finish()
	v.removeUnusedStore()
}

// removeUnusedStore deletes the store that was replaced, or a replacement that is no longer needed.
func (v *Views) removeUnusedStore() {
	unused := replacementDir
	if v.replaced {
		unused = mainDir
	}

	if err := v.removeStore(unused); err != nil {
		v.log.Warn("views: cannot delete an unused store", "dir", v.path(unused), "error", err)
	}
}

// idle waits for either channel, for Close, or for a report of damage, which it handles.
func (v *Views) idle(timeout <-chan time.Time, changed <-chan struct{}) {
	select {
	case d := <-v.damage:
		v.rebuild(d)
	case <-timeout:
	case <-changed:
	case <-v.running.Done():
	}
}

// tryUpgrade makes one attempt. An interrupted replacement is kept for the next.
func (v *Views) tryUpgrade() error {
	if err := v.awaitFollowers(); err != nil {
		return err
	}

	err := v.replaceStore()

	isIntact := err == nil || errors.Is(err, ErrClosed) || errors.Is(err, errJournalRead)
	if !isIntact {
		v.upgrade.projected.Store(0)
		v.removeUnusedStore()
	}

	return err
}

// awaitFollowers waits until the outdated store serves, which is more urgent than replacing it.
func (v *Views) awaitFollowers() error {
	for i := 0; i < len(v.followers); {
		f := v.followers[i]

		f.mu.Lock()
		ready, changed := f.verified && f.caughtUp, f.changed
		f.mu.Unlock()

		switch {
		case v.running.Err() != nil:
			return ErrClosed
		case v.layout == currentLayout():
			return errSuperseded
		case ready || v.cfg.Scarce(): // a leftover replacement may be what fills the disk
			i++
		default:
			v.idle(nil, changed)
		}
	}

	return nil
}

// replacementBytes estimates the disk space for a replacement, including its compactions.
func (v *Views) replacementBytes() uint64 { return v.db.Metrics().DiskSpaceUsage() * 3 / 2 }

func (v *Views) hasRoom(bytes uint64) bool {
	return !v.cfg.Scarce() && (v.cfg.HasRoom == nil || v.cfg.HasRoom(bytes))
}

// replaceStore builds a replacement and switches to it.
func (v *Views) replaceStore() error {
	if !v.hasRoom(v.replacementBytes()) {
		return ErrNoRoom
	}
	v.upgrade.lacksRoom.Store(false)

	r, err := v.openReplacement()
	if err != nil {
		return err
	}
	v.log.Info("views: upgrading in the background", "reports_available", v.layout.hasReports())

	outdated := v.db

	if err = v.fill(r); err == nil {
		err = v.switchTo(r)
	}
	if err != nil {
		return errors.Join(err, r.db.Close())
	}

	v.log.Info("views: upgraded")
	if err := outdated.Close(); err != nil {
		v.log.Warn("views: cannot close the outdated store", "error", err)
	}

	return nil
}

// fill makes a replacement durable, so that a crash after the switch loses little, and brings it close
// to the followers, so that the switch is brief.
func (v *Views) fill(r *replacement) error {
	if err := v.catchUp(r); err != nil {
		return err
	}
	if err := v.flushStore(r.db); err != nil {
		return err
	}

	return v.catchUp(r)
}

// catchUp projects records until the replacement has reached the followers, and commits them.
func (v *Views) catchUp(r *replacement) error {
	for steps := 1; ; steps++ {
		if err := v.checkInterruption(r); err != nil {
			return err
		}
		if steps%roomCheckSteps == 0 && !v.hasRoom(0) {
			return ErrNoRoom
		}

		remaining, err := r.step(v.followers)
		if err != nil {
			return err
		}

		var projected uint64
		for _, b := range r.shards {
			projected += b.p.mark.seq
		}
		v.upgrade.projected.Store(projected)

		if remaining == 0 {
			return r.commit()
		}
	}
}

// checkInterruption returns an error after Close, or if either store is damaged.
func (v *Views) checkInterruption(r *replacement) error {
	select {
	case <-v.running.Done():
		return ErrClosed
	case d := <-v.damage:
		if d.generation == r.generation {
			return d.err
		}
		if v.rebuild(d) {
			return errSuperseded
		}
	default:
	}

	return nil
}

// switchTo makes a replacement serve. Queries and followers pause while it reaches exactly the records
// that the followers have projected, so that nothing disappears that a caller has seen or waited for.
func (v *Views) switchTo(r *replacement) error {
	v.mu.Lock()
	defer v.mu.Unlock()

	for i, f := range v.followers {
		b, target := r.shards[i], f.projected.Load()

		if err := b.advance(target); err != nil {
			return err
		}
		if b.p.mark.seq != target {
			return errDiverged
		}
		if err := b.p.mark.verify(f.src, &b.rec); err != nil {
			return err
		}
	}

	if err := r.commit(); err != nil {
		return err
	}

	v.db, v.generation = r.db, r.generation
	v.layout, v.replaced = currentLayout(), true
	v.rebuilds.Add(1)

	for i, f := range v.followers {
		f.handOver(r.shards[i].p)
		v.Notify(i)
	}

	return nil
}

// handOver gives the follower a projector that has committed all of the follower's records.
func (f *follower) handOver(p *projector) {
	f.successor = p
	f.resetMemory(p)

	f.mu.Lock()
	defer f.mu.Unlock()

	f.published = p.written
	f.announceLocked()
}

// recordsToUpgrade returns the number of records that the replacement lacks. The caller holds v.mu.
func (v *Views) recordsToUpgrade() uint64 {
	if v.layout == currentLayout() {
		return 0
	}

	var all uint64
	for _, src := range v.cfg.Sources {
		all += src.LastSeq()
	}

	// Zero is reserved for a finished upgrade.
	return max(1, all-min(all, v.upgrade.projected.Load()))
}
