package faultnet

import (
	"maps"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// Reset breaks the connections between a node and all others, so that their pending requests fail.
// TCP does so whenever it gives up on data, whereas a cut alone loses frames without notice.
func (n *Net) Reset(node string) {
	n.mu.Lock()
	open := maps.Clone(n.nodes)
	n.mu.Unlock()

	self := open[node]
	delete(open, node)

	for name, peer := range open {
		peer.receive(func(r network.Receiver) { r.Lost(node, false, network.ErrBroken) })

		if self != nil {
			self.receive(func(r network.Receiver) { r.Lost(name, false, network.ErrBroken) })
		}
	}
}
