package raftstore

import (
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/guardfs"
)

// FS returns the host's file system for other users of the same disk. A hung operation triggers a
// fail-stop; errors are left to the caller.
func (h *Host) FS() vfs.FS { return h.guard.Watch(h.disk) }

// PebbleFS is like FS, for another Pebble instance. Errors that would make Pebble panic trigger a
// fail-stop.
func (h *Host) PebbleFS() vfs.FS { return h.fatalFS(guardfs.PanicsPebble) }

// fatalFS routes failures to the fail-stop before Pebble sees them. A panic on its goroutines is
// unrecoverable, has the wrong exit code and omits the file name.
func (h *Host) fatalFS(fatal func(guardfs.Op) bool) vfs.FS {
	return h.guard.Rule(h.emergency, guardfs.Rule{
		Fatal:   fatal,
		Stopped: h.failStop.failed.Load,
		Fail: func(op guardfs.Op, err error) {
			if strings.Contains(err.Error(), op.Path) { // os errors include the path
				h.failStop.fail("storage: %v", err)
				return
			}
			h.failStop.fail("storage: %v: %v", op, err)
		},
	})
}

// watchStalls is the watchdog's loop.
func (h *Host) watchStalls() {
	defer h.loops.Done()
	tick := time.NewTicker(max(h.cfg.StallLimit/4, time.Millisecond))
	defer tick.Stop()
	for {
		select {
		case <-h.stop:
			return
		case <-tick.C:
			h.checkStalls()
		}
	}
}

// checkStalls fail-stops on a hung write, which would otherwise block all callers while raft kept
// leading. It warns once per operation at half the limit.
func (h *Host) checkStalls() {
	for _, m := range h.groupHandles() {
		if d := m.watch.stalled(); d > h.cfg.StallLimit {
			h.failStop.fail("group %d: a write of its log has not returned for %v", m.cfg.ID, d)
		}
		// A healthy transfer takes at most one timeout.
		if m.transfer != nil && m.transfer.stuck() > 3*h.cfg.HeartbeatTimeout {
			h.failStop.fail("group %d: raft has rejected every entry for %v because a leadership transfer is stuck", m.cfg.ID, m.transfer.stuck())
		}
	}
	op, age, ok := h.guard.Oldest()
	h.met.oldestWrite.Set(age.Seconds())
	if !ok || age <= h.cfg.StallLimit/2 {
		h.slow = guardfs.Op{}
		return
	}
	if h.slow != op {
		h.slow = op
		h.met.slowWrites.Inc()
		h.cfg.Logger.Warn("a file operation is slow; the process will exit if it stalls",
			"operation", op.Name, "path", op.Path, "seconds", age.Seconds(), "limit_seconds", h.cfg.StallLimit.Seconds())
	}
	if age > h.cfg.StallLimit {
		h.failStop.fail("storage: %v has not returned for %v", op, age)
	}
}
