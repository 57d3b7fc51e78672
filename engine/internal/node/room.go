package node

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Refuses returns the error key and reason with which writes are being rejected, or empty strings.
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

// refusesForRoom returns only disk and memory rejection reasons. Ready reports the others.
func (e *Node) refusesForRoom() string {
	if key, why := e.Refuses(); key == wire.KeyDiskFull || key == wire.KeyCapacity {
		return why
	}
	return ""
}

// lowDisks returns the IDs of nodes that recently reported a nearly full disk.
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

// WhyJobsWait explains when jobs paused for disk space will resume.
func (e *Node) WhyJobsWait() string {
	if full := e.fullNodes(); full != "" && e.Nodes != nil {
		return "Jobs resume when there is disk space on " + full + "; the remaining space is reserved for redemptions"
	}
	return fmt.Sprintf("Jobs resume when %d MiB are free; the remaining space is reserved for redemptions", e.Disk.Room.JobsLeave()>>20)
}
