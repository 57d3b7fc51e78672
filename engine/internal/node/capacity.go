package node

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// WriteRejection returns the error key and reason with which writes are being rejected, or empty strings.
func (n *Node) WriteRejection() (key, reason string) {
	if err := n.CheckWritable(new(core.Call)); err != nil {
		if key = core.AsWire(new(core.Call), err).Key; key == wire.KeyDiskFull && n.Nodes != nil {
			return key, "too few nodes have disk space: free space on " + n.fullNodes()
		}
		return key, err.Error()
	}
	for _, g := range n.Shards {
		p := g.State.Pressure()
		if p.PermanentFull && p.Room > 0 {
			return wire.KeyCapacity, "only those that add a code, customer or counter, because the memory budget is full. " +
				"Existing customers can still redeem. Increase --memory-budget"
		}
		if g.State.IsFull() || p.PermanentFull {
			return wire.KeyCapacity, "the memory budget is full: restart the server with a larger --memory-budget"
		}
	}
	return "", ""
}

// capacityRejection returns only disk and memory rejection reasons. Ready reports the others.
func (n *Node) capacityRejection() string {
	if key, reason := n.WriteRejection(); key == wire.KeyDiskFull || key == wire.KeyCapacity {
		return reason
	}
	return ""
}

// lowDisks returns the IDs of nodes that recently reported a nearly full disk.
func (n *Node) lowDisks() []string {
	if c := n.Stamper.Compared.Load(); c != nil {
		return c.low
	}
	if n.Disk.Low.Load() {
		return []string{n.Host.NodeID()}
	}
	return nil
}

// fullNodes are the names of lowDisks.
func (n *Node) fullNodes() string {
	var names []string
	records := n.Nodes.present()
	for _, node := range n.lowDisks() {
		names = append(names, nameOf(records, node))
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}

// WhyJobsWait explains when jobs paused for disk space will resume.
func (n *Node) WhyJobsWait() string {
	if full := n.fullNodes(); full != "" && n.Nodes != nil {
		return "Jobs resume when there is disk space on " + full + "; the remaining space is reserved for redemptions"
	}
	return fmt.Sprintf("Jobs resume when %d MiB are free; the remaining space is reserved for redemptions", n.Disk.Space.JobsLeave()>>20)
}
