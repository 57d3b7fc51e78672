package node

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
)

// noQuorumError replaces the text of an error with its root cause.
type noQuorumError struct {
	cause       error
	voters      int
	unreachable []string
}

func (e *noQuorumError) Error() string {
	return fmt.Sprintf("no quorum: %d of %d voters respond, but a majority is required; unreachable: %s",
		e.voters-len(e.unreachable), e.voters, strings.Join(e.unreachable, ", "))
}

func (e *noQuorumError) Unwrap() error { return e.cause }

// explainNoLeader returns cause, the error of a request to a group's leader, unless the group has
// lost its quorum. It ignores the deadline of ctx, which the wait for an election may have used up;
// status requests have their own.
func (n *Node) explainNoLeader(ctx context.Context, group string, cause error) error {
	s, err := n.ClusterStatus(context.WithoutCancel(ctx))
	at := slices.IndexFunc(s.Groups, func(g opsapi.ClusterGroup) bool { return g.Name == group })
	if err != nil || at < 0 {
		return cause
	}

	lost := &noQuorumError{cause: cause}
	for _, m := range s.Groups[at].Members {
		if !m.Voter {
			continue
		}

		lost.voters++
		if slices.ContainsFunc(s.Nodes, func(o opsapi.ClusterNode) bool { return o.Name == m.Node && !o.Reached }) {
			lost.unreachable = append(lost.unreachable, m.Node)
		}
	}

	if 2*len(lost.unreachable) < max(lost.voters, 1) {
		return cause
	}

	return lost
}
