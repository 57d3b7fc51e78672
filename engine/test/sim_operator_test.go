package test

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
)

// The operator oracle: readiness is truthful, and the cluster recovers unaided. simNode.send and
// simNode.runProcess also report every 500 and every unexpected exit.

// checkReadiness requires that a faulty node either serves checkouts or stops being ready.
func (s *simulation) checkReadiness(n *simNode) {
	s.eventually(func() error {
		if ready := n.checkReady() == nil; !ready {
			return nil
		}

		return n.probe()
	})
}

// checkRecovered requires that every node becomes ready and serves checkouts.
func (s *simulation) checkRecovered() {
	s.activity = "recovery"

	for _, n := range s.cluster.nodes {
		s.eventually(n.checkReady)
		s.eventually(n.probe)
	}
}

func (n *simNode) probe() error {
	response, err := n.send(n.process.Load(), shopsim.Probe())
	if err == nil && !response.Succeeded() {
		return fmt.Errorf("%s declined the probe: %s", n.id, response)
	}

	return err
}

// checkReplicas requires that all nodes have the same state, and that each passes the audit.
func (s *simulation) checkReplicas() {
	s.activity = "comparison of replicas"

	s.onLeader(s.cluster, func(ctx context.Context, p *simProcess) error {
		groups, err := p.node.Digests(ctx)

		for _, group := range groups {
			for _, n := range group.Nodes {
				if n.Error != "" {
					return fmt.Errorf("a digest is missing: %s", n.Error)
				}
			}

			if !group.Equal {
				s.t.Errorf("the replicas differ: %+v", group)
			}
		}

		return err
	})

	for node, n := range s.cluster.nodes {
		s.eventually(func() error {
			p := n.process.Load()
			if p == nil {
				return fmt.Errorf("node %d is not running", node)
			}

			return compareQuotas(p.core.Catalog)
		})

		for _, read := range s.plan.workload.Audit {
			s.activity = fmt.Sprintf("audit of node %d: %s", node, read)
			s.compare(read, node, nil, s.cluster)
		}
	}
}
