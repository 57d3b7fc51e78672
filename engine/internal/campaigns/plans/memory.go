package plans

import (
	"fmt"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/internal/sys/machine"
	"github.com/scrip-engine/scrip/wire"
)

// A plan is built on the Go heap, outside the memory budget. So each step first reserves an estimate of
// its peak, and is rejected if the heap could not grow by that much (docs/adr/0097).

// The estimates, in bytes. They are measured peaks of the live heap, which TestEstimateCoversThePeak checks.
const (
	receivedByteBytes = 3  // of a file that is being received
	parsedByteBytes   = 16 // of a file that is being split into cells

	newRowBytes    = 9 << 10 // a promotion that is created or edited, then priced and indexed
	stoppedBytes   = 6 << 10 // a promotion that is stopped, or whose change is undone
	appliedBytes   = 8 << 10 // a change of a stored plan that is applied, then indexed
	shownBytes     = 3 << 10 // a change of a stored plan that is read
	runningBytes   = 3 << 10 // each running promotion, which a plan can replace and competes with
	namedItemBytes = 600     // each product, collection or store in a row

	// sharedBytes covers the caches, buffers and log that grow during a plan of any size.
	sharedBytes = 16 << 20

	// smallPlanBytes is always granted, as to any other request. Promotions can thus always be stopped.
	smallPlanBytes = 4 << 20
)

// PriceListBytes estimates the memory for uploading a price list, with some promotions running.
func PriceListBytes(rows, running int64) int64 {
	return rows*(newRowBytes+namedItemBytes) + running*runningBytes
}

// bytesOfRunning returns what the running and scheduled promotions add to a plan that is priced.
func (s *shop) bytesOfRunning() (bytes int64) {
	for range s.view.LiveCampaigns(s.project.Ordinal) {
		bytes += runningBytes
	}

	return bytes
}

// bytesToPrice estimates the memory for trying and pricing compiled changes.
func (s *shop) bytesToPrice(changes int64) int64 { return changes*appliedBytes + s.bytesOfRunning() }

// heapLedger divides the room on the heap among the plans of a node. It is safe for concurrent use.
type heapLedger struct {
	// room returns the bytes by which the heap can grow. It collects garbage if they are fewer than wanted.
	room func(wanted int64) int64

	mu       sync.Mutex
	reserved int64 // guarded by mu
}

func heapRoomOf(memory machine.Memory, c *core.Core) func(wanted int64) int64 {
	return func(wanted int64) int64 {
		var budget, used int64

		for _, g := range c.Shards {
			m := g.State.Memory()
			budget, used = budget+m.Budget, used+m.Logical
		}

		return memory.HeapRoom(budget, used, wanted+sharedBytes) - sharedBytes
	}
}

// lease is the reservation of one request. It is not safe for concurrent use.
type lease struct {
	ledger *heapLedger
	call   *core.Call
	bytes  int64
}

// lease returns an empty reservation, which the caller must release.
func (h *heapLedger) lease(c *core.Call) *lease { return &lease{ledger: h, call: c} }

// hold raises the reservation to bytes, or returns the rejection.
func (l *lease) hold(bytes int64) error {
	if bytes <= l.bytes {
		return nil
	}

	h := l.ledger

	h.mu.Lock()
	defer h.mu.Unlock()

	others := h.reserved - l.bytes

	if bytes > smallPlanBytes {
		switch room := h.room(others + bytes); {
		case others+bytes <= room:
		case others > smallPlanBytes && bytes <= room+others: // it may fit once they have ended
			return errBusy(l.call)
		default:
			return errNoRoom(l.call, bytes, room-others)
		}
	}

	h.reserved, l.bytes = others+bytes, bytes

	return nil
}

func (l *lease) release() {
	l.ledger.mu.Lock()
	defer l.ledger.mu.Unlock()

	l.ledger.reserved -= l.bytes
	l.bytes = 0
}

func errBusy(c *core.Call) error {
	return core.Fail(c, wire.KeyTooManyRequests, "Other plans are being checked. Try again in a few seconds")
}

func errNoRoom(c *core.Call, needed, free int64) error {
	return core.FailWith(c, wire.KeyCapacity, messages.PlanExceedsMemory, fmt.Sprint(needed>>20+1), fmt.Sprint(max(free, 0)>>20))
}
