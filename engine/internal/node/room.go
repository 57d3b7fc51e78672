package node

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Who has room, in words for people: on which node there is something to do.

// Refuses is what who wants to change something here is told now: the error key, and the reason; "" while changes are made.
func (e *Node) Refuses() (key, why string) {
	if err := e.MayChange(new(core.Call)); err != nil {
		if key = core.AsWire(new(core.Call), err).Key; key == wire.KeyDiskFull && e.Nodes != nil {
			return key, "too few nodes have disk space: free space on " + e.fullNodes()
		}
		return key, err.Error()
	}
	for _, g := range e.Shards {
		if g.State.IsFull() || g.State.Pressure().PermanentFull {
			return wire.KeyCapacity, "the memory budget is full: restart the server with a larger --memory-budget"
		}
	}
	return "", ""
}

// refusesForRoom is the reason of Refuses where room is missing. Others are among those why a node is not ready.
func (e *Node) refusesForRoom() string {
	if key, why := e.Refuses(); key == wire.KeyDiskFull || key == wire.KeyCapacity {
		return why
	}
	return ""
}

// lowDisks are the nodes whose disk is nearly full, as they have said a moment ago.
func (e *Node) lowDisks() []string {
	if c := e.Stamper.Compared.Load(); c != nil {
		return c.low
	}
	if e.Disk.Low.Load() {
		return []string{e.Host.NodeID()}
	}
	return nil
}

// fullNodes are the names of lowDisks.
func (e *Node) fullNodes() string {
	var names []string
	notes := e.Nodes.present()
	for _, node := range e.lowDisks() {
		names = append(names, nameOf(notes, node))
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}

// WhyJobsWait says when jobs go on that wait for room.
func (e *Node) WhyJobsWait() string {
	if full := e.fullNodes(); full != "" && e.Nodes != nil {
		return "Jobs resume when there is disk space on " + full + "; the remaining space is reserved for redemptions"
	}
	return fmt.Sprintf("Jobs resume when %d MiB are free; the remaining space is reserved for redemptions", e.Disk.Room.JobsLeave()>>20)
}
