package views

import (
	"encoding/binary"
	"errors"
	"math"
	"runtime"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/serial"
)

const (
	// stepRecords bounds the records projected while holding the store's read lock.
	stepRecords = 512
	// bufferedMax bounds buffering under load. Batching coalesces list updates and cuts the cost
	// per key to a third.
	bufferedMax = time.Second
	// lowDiskPause is the polling interval while disk space is low.
	lowDiskPause = time.Second
	// yieldRecords is the number of records projected between yields: about 100 µs of work.
	yieldRecords = 128
	// fullCheckRecords is the number of records by which a commit may exceed its bounds.
	fullCheckRecords = 16
	// endOfJournal is awaited by callers that need no particular record.
	endOfJournal = math.MaxUint64
)

// errDiverged means that the shard's record at the watermark differs, as after a restore.
var errDiverged = errors.New("views: the view is ahead of another history")

// follower projects one shard's journal (V5).
type follower struct {
	v     *Views
	shard int
	src   Source
	wake  chan struct{}

	meters             [2]*serial.Meters // of the two below
	meter, commitMeter *serial.Meter

	waiting atomic.Int64  // callers of WaitFor
	urgent  chan struct{} // interrupts a pause; capacity 1

	// The fields below belong to the follower's goroutine.
	p             *projector
	generation    int
	journal       journalReader
	rec           journal.Record
	throttle      throttle
	bufferedSince time.Time // arrival of the oldest uncommitted record
	startSeq      uint64    // journal length when the store was opened

	stall stall

	successor *projector // replaces p at the next step; guarded by Views.mu

	exists atomic.Pointer[existenceFilter] // that of p
	recent atomic.Pointer[recentOrders]    // that of p

	projected    atomic.Uint64 // newest record that exists and recent cover
	committing   atomic.Uint64 // newest record that the store may have; published follows it
	exposed      atomic.Uint64 // see Expose and ExposeOwnOrder
	exposedToAll atomic.Uint64 // see Expose

	mu        sync.Mutex
	published watermark     // guarded by mu
	verified  bool          // the journal matches up to published; guarded by mu
	caughtUp  bool          // published has reached startSeq, or see serveDuringStall; guarded by mu
	flushUpTo uint64        // newest uncommitted record that may have needed a remote one; guarded by mu
	wanted    uint64        // lowest sequence awaited since changed was last closed; guarded by mu
	hurried   uint64        // highest sequence whose projection was awaited; guarded by mu
	changed   chan struct{} // closed when the fields above change; guarded by mu
}

func newFollower(v *Views, shard int, src Source) *follower {
	meters := [...]*serial.Meters{serial.NewMeters(serial.Views), serial.NewMeters(serial.ViewsCommit)}
	group := "shard-" + strconv.Itoa(shard)

	return &follower{v: v, shard: shard, src: src, wake: make(chan struct{}, 1), generation: -1, wanted: endOfJournal,
		meters: meters, meter: meters[0].For(group), commitMeter: meters[1].For(group),
		urgent: make(chan struct{}, 1), changed: make(chan struct{}),
		throttle: throttle{followers: len(v.cfg.Sources), alwaysBusy: v.cfg.AlwaysBusy}}
}

// follow runs until Close.
func (f *follower) follow() {
	defer f.v.work.Done()
	defer f.finish()
	for f.v.running.Err() == nil {
		if f.v.cfg.Scarce() {
			f.announce() // fail the waiters
			f.pause(lowDiskPause)
			continue
		}
		start := time.Now()
		last := f.src.LastSeq()
		f.throttle.observe(start, last)
		more := f.step()
		if !f.loadingFilter() && !f.isHurried() {
			hasGrown := f.rest(f.throttle.rest(time.Since(start), last-min(f.projectedSeq(), last)))
			more = more || hasGrown
		}
		if more {
			f.backOff()
			runtime.Gosched() // yield to redemptions
			continue
		}
		select {
		case <-f.wake:
		case <-f.v.running.Done():
		}
	}
}

// projectedSeq returns the last projected sequence, committed or not.
func (f *follower) projectedSeq() uint64 {
	if f.p == nil {
		return 0
	}
	return f.p.mark.seq
}

// finish commits buffered records on shutdown.
func (f *follower) finish() {
	f.v.mu.RLock()
	defer f.v.mu.RUnlock()
	if f.v.db == nil || f.p == nil || f.generation != f.v.generation || f.p.records == 0 {
		return
	}
	select {
	case <-f.v.storeBroken:
		return // it would wait for a flush that never ends
	default:
	}
	if err := f.p.commit(); err != nil {
		f.v.log.Warn("views: the newest records were not written", "shard", f.shard, "error", err)
	}
}

// pause sleeps for d, or until a caller waits for the view.
func (f *follower) pause(d time.Duration) { f.pauseUntil(d, nil) }

// rest is pause for the throttle. A caller can await a record whose command is still being applied, and
// has then used up its interrupt. The rest therefore also ends when the journal grows, and reports that.
func (f *follower) rest(d time.Duration) (hasGrown bool) {
	var grown <-chan struct{}

	f.mu.Lock()
	if f.hurried > f.projected.Load() {
		grown = f.wake
	}
	f.mu.Unlock()

	return f.pauseUntil(d, grown)
}

// pauseUntil is pause with a further signal, which may be nil. It reports whether that ended it.
func (f *follower) pauseUntil(d time.Duration, signal <-chan struct{}) bool {
	if d == 0 || f.waiting.Load() > 0 {
		return false
	}

	t := time.NewTimer(d)
	defer t.Stop()

	select {
	case <-signal:
		return true
	case <-t.C:
	case <-f.urgent:
	case <-f.v.running.Done():
	}

	return false
}

func (f *follower) interruptPause() {
	select {
	case f.urgent <- struct{}{}:
	default: // already signaled
	}
}

// step projects some records, loads part of the existence filter, and reports whether work remains.
func (f *follower) step() (more bool) {
	f.v.mu.RLock()
	defer f.v.mu.RUnlock()
	if f.v.db == nil {
		return false
	}

	f.meter.Start()
	defer f.meter.Stop()

	last, err := f.ready()
	if err == nil && (last > f.p.mark.seq || last == f.p.mark.seq && f.p.records > 0) {
		more, err = f.project(last)
	}
	if err == nil {
		err = f.p.exists.scan(f.v.db)
	}
	if f.p != nil {
		f.meter.Exclude(f.p.background.waited)
		f.p.background.waited = 0
	}
	if err != nil {
		return f.fail(err)
	}
	f.endStall(last)
	return more || f.loadingFilter()
}

// loadingFilter reports whether the existence filter is incomplete. Checkouts read the store in the
// meantime, so throttling the follower would slow them down.
func (f *follower) loadingFilter() bool { return f.p != nil && !f.p.exists.whole.Load() }

// ready verifies that projection can resume and returns the journal's last sequence. A shard behind
// the view may still be replaying, and is then rechecked on the next Notify.
func (f *follower) ready() (last uint64, err error) {
	if f.generation != f.v.generation {
		if err := f.restart(); err != nil {
			return 0, err
		}
	}
	last = f.src.LastSeq()
	if last < f.p.mark.seq && !f.v.cfg.Replayed {
		return last, f.republish(false)
	}
	return last, f.verify()
}

// isReady reports whether the view can serve queries.
func (f *follower) isReady() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.verified && f.caughtUp
}

// restart continues with the projector of a replacement, or resumes from the stored watermark.
func (f *follower) restart() (err error) {
	// The stored watermark must not move after it was read. A commit that fails reports that itself.
	if f.p != nil && f.p.isCommitting() {
		f.p.background.task.wait()
	}

	p := f.successor
	if p == nil {
		if p, err = f.v.resumeProjector(f.v.db, f.v.storeDir(), f.shard); err != nil {
			return err
		}
		p.restrictTo(f.v.layout)
	}

	f.p, f.successor = p, nil
	f.resetMemory(p)
	f.generation, f.startSeq = f.v.generation, f.src.LastSeq()
	return nil
}

// resetMemory switches readers to the filter and the recent orders of a new projector.
func (f *follower) resetMemory(p *projector) {
	f.mu.Lock()
	defer f.mu.Unlock()

	f.exists.Store(p.exists)
	f.recent.Store(p.recent)
	f.projected.Store(p.mark.seq)
	f.committing.Store(p.mark.seq)
}

// verify compares the record at the watermark with the shard's, once each time the shard catches
// up.
func (f *follower) verify() error {
	f.mu.Lock()
	done := f.verified
	f.mu.Unlock()
	if done {
		return nil
	}
	f.journal = journalReader{src: f.src} // buffered records may be from a replaced journal
	if err := f.p.mark.verify(f.src, &f.rec); err != nil {
		return err
	}
	return f.republish(true)
}

// verify returns errDiverged if the watermark belongs to another journal. It overwrites rec.
func (w *watermark) verify(src Source, rec *journal.Record) error {
	switch {
	case w.seq == 0:
		return nil
	case w.seq > src.LastSeq():
		return errDiverged
	case !src.Record(w.seq, rec):
		return unreadable("the last indexed record")
	case recordChecksum(rec) != w.check:
		return errDiverged
	}

	return nil
}

// recordChecksum hashes a record to detect divergent histories.
func recordChecksum(r *journal.Record) uint64 {
	le := binary.LittleEndian
	b := make([]byte, 0, 72)
	b = le.AppendUint64(b, uint64(r.Kind)<<16|uint64(r.Flags))
	for _, v := range [...]uint64{r.Seq, packID(r.ID), uint64(r.Stamp), r.Key.Hi, r.Key.Lo, r.Fingerprint, r.CatalogIndex} {
		b = le.AppendUint64(b, v)
	}
	return xxhash.Sum64(b)
}

// project projects records up to last and commits when due (V2).
func (f *follower) project(last uint64) (more bool, err error) {
	whole, alone, until := true, false, time.Now().Add(slice)
	remoteReads := f.remoteReads()
	for n := 0; n < stepRecords && f.p.mark.seq < last; n++ {
		if n%fullCheckRecords == fullCheckRecords-1 && f.p.full() {
			break
		}
		if n%yieldRecords == yieldRecords-1 {
			if f.throttle.busy() && time.Now().After(until) {
				break
			}
			f.meter.Yield()
		}
		seq := f.p.mark.seq + 1
		if alone = seq == f.stall.seq.Load(); alone && f.p.records > 0 {
			break // another failure must not drop the records before it
		}
		if !f.journal.read(seq, &f.rec) {
			return false, errJournalRead
		}
		if alone = startsBatch(&f.rec); alone && f.p.records > 0 {
			break
		}
		if f.p.records == 0 {
			f.bufferedSince = time.Now()
		}
		if whole, err = f.p.apply(&f.rec); err != nil {
			return false, err
		}
		if !whole {
			break
		}
		f.p.advanceTo(&f.rec)
	}
	if f.remoteReads() != remoteReads {
		f.flushWhenCommitted()
	}
	f.publishProjection()
	if !whole || alone || f.due(last) {
		expectsMore := whole && !alone && (f.p.mark.seq < last || f.throttle.busy())
		if err := f.commit(expectsMore); err != nil {
			return false, err
		}
	}
	return !whole || f.p.records > 0 || f.p.mark.seq < last, nil
}

// due reports whether the projected records should be committed now.
func (f *follower) due(last uint64) bool {
	if f.p.full() {
		return true
	}

	if hasOtherWork := f.p.mark.seq < last; hasOtherWork && f.p.isCommitting() {
		return false
	}

	idle := f.p.mark.seq == last && !f.throttle.busy()

	return idle || f.releasesWaiter(last) || time.Since(f.bufferedSince) >= bufferedMax
}

// releasesWaiter reports whether the projection has reached an awaited record. Committing any
// earlier would only split a backlog into small, expensive batches.
func (f *follower) releasesWaiter(last uint64) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.waiting.Load() > 0 && f.p.mark.seq >= min(f.wanted, last)
}

// republish is publish for the projector's last commit, for which it waits.
func (f *follower) republish(verified bool) error {
	if err := f.p.awaitCommit(); err != nil {
		return err
	}

	f.publish(f.p.written, verified)

	return nil
}

// publish exposes a committed watermark to waiters.
func (f *follower) publish(mark watermark, verified bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.published, f.verified = mark, verified
	f.caughtUp = f.caughtUp || verified && f.published.seq >= f.startSeq
	f.requestFlushLocked()
	f.announceLocked()
}

// unpublish resets the published state for a rebuild.
func (f *follower) unpublish() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.published, f.verified, f.caughtUp = watermark{}, false, false
	f.flushUpTo = 0
	f.announceLocked()
}

func (f *follower) announce() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.announceLocked()
}

func (f *follower) announceLocked() {
	f.wanted = endOfJournal // unsatisfied waiters register again
	f.wakeLocked()
}

func (f *follower) wakeLocked() {
	close(f.changed)
	f.changed = make(chan struct{})
}
