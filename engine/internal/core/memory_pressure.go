package core

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// backpressureMax is how long a write waits for the archiver before the shard decides.
	backpressureMax = 2 * time.Second
	// segmentShareMin keeps segments above one part in this many of the budget.
	segmentShareMin = 128
)

// UnderPressure reports whether records should be archived regardless of their age. They may fill
// half of their room; the other half takes new records while the segment is written.
func (co *Core) UnderPressure(p tables.Pressure) bool {
	if co.ArchiveAboveBytes != 0 {
		return p.Records > co.ArchiveAboveBytes
	}
	return p.Records > max(p.Room/2, p.Budget/segmentShareMin)
}

// isArchiverBehind reports whether a write should wait. The last quarter of the room is left for
// commands in flight.
func (co *Core) isArchiverBehind(g *ShardGroup, size int) bool {
	p := g.State.Pressure()
	return p.Records+int64(size) > p.Room-p.Room/4 && co.UnderPressure(p)
}

// awaitArchiver applies backpressure. Internal commands, including Archive, have no key and pass.
func (co *Core) awaitArchiver(ctx context.Context, g *ShardGroup, cmds ...[]byte) error {
	size := 0
	for _, cmd := range cmds {
		size += len(cmd)
	}
	if !co.isArchiverBehind(g, size) || !slices.ContainsFunc(cmds, isKeyed) {
		return nil
	}
	defer g.throttled.Add(-1)
	if g.throttled.Add(1) > gateWaitersMax {
		return fmt.Errorf("%w: archiving is behind", raftstore.ErrQueueFull)
	}
	ctx, cancel := context.WithTimeout(ctx, backpressureMax)
	defer cancel()
	for behind := true; behind && ctx.Err() == nil; {
		applied, done := co.Applied.Wait()
		if behind = co.isArchiverBehind(g, size); behind {
			select {
			case <-applied:
			case <-ctx.Done():
			}
		}
		done()
	}
	return nil
}

// CapacityDetails returns the cause and remedy of a full memory budget, or "" if it is not full.
func (co *Core) CapacityDetails() string {
	for _, g := range co.Shards {
		switch p := g.State.Pressure(); {
		case p.PermanentFull || p.Room <= 0:
			return "Codes, customers and their counters fill the memory budget. Increase --memory-budget"
		case g.State.IsFull():
			return "Records that are not archived yet fill the memory budget. Check the disk, finalize a pending upgrade, or increase --memory-budget"
		}
	}
	return ""
}

// Rejected is Refused for the outcome of a shard command that needs memory.
func (co *Core) Rejected(c *Call, o coupon.Outcome) *wire.Error {
	if o == coupon.CapacityExceeded {
		return Declined(c, o, co.CapacityDetails())
	}
	return Declined(c, o, "")
}
