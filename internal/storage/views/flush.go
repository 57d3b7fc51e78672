package views

import "time"

// A crash loses the commits since the last flush (V2), whose records are then projected again. That
// must not need a remote record, which may be unreachable at the next start. So a commit that has read
// one is flushed at once, and the owner calls Flush before it makes a record remote.

// flushPause limits the flushes for remote records, since each adds a sublevel to L0.
const flushPause = time.Second

// Flush makes all commits durable. It does nothing while disk space is low, or the store is rebuilt.
func (v *Views) Flush() error {
	v.mu.RLock()
	defer v.mu.RUnlock()

	if v.db == nil || v.cfg.Scarce() {
		return nil
	}

	return v.flushStore(v.db)
}

// runFlushes serves the followers' requests until Close.
func (v *Views) runFlushes() {
	defer v.work.Done()

	for {
		select {
		case <-v.flushDue:
		case <-v.running.Done():
			return
		}

		if err := v.Flush(); err != nil {
			v.log.Warn("views: the newest records were not flushed", "error", err)
		}

		select {
		case <-time.After(flushPause):
		case <-v.running.Done():
			return
		}
	}
}

// remoteReads returns a number that changes whenever a remote record of the journal is read.
func (f *follower) remoteReads() uint64 {
	if archive, ok := f.src.(remoteSource); ok {
		return archive.RemoteReads()
	}

	return 0
}

// flushWhenCommitted requests a flush once the records that are projected so far are in the store.
func (f *follower) flushWhenCommitted() {
	f.mu.Lock()
	defer f.mu.Unlock()

	f.flushUpTo = f.p.mark.seq
}

// requestFlushLocked follows a commit.
func (f *follower) requestFlushLocked() {
	if f.flushUpTo == 0 {
		return
	}

	if f.published.seq >= f.flushUpTo {
		f.flushUpTo = 0
	}

	select {
	case f.v.flushDue <- struct{}{}:
	default: // already signaled
	}
}
