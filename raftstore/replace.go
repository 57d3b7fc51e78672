package raftstore

import (
	"context"
	"fmt"
	"math"
	"slices"
)

// Replace moves old's vote to the learner node once it has caught up, without reducing fault
// tolerance. An unavailable member is demoted first, since losing the new node would otherwise
// leave two of four voters. A healthy one is demoted last.
//
// Calling it again resumes the replacement. A leader keeps its vote until it transfers leadership.
func (g *Group[R]) Replace(ctx context.Context, old, node string) error {
	votes := func(node string) bool { return slices.Contains(g.Members().voters(), node) }
	leads := old == g.host.NodeID()
	if !votes(node) {
		if err := g.pollUntilOK(ctx, func() error { return g.checkCaughtUp(ctx, node) }); err != nil {
			return fmt.Errorf("replace %s: group %s: %w: %w", old, g.cfg.Name, ErrMembersRefused, err)
		}
		if !leads && votes(old) && g.checkCaughtUp(ctx, old) != nil {
			if err := g.Demote(ctx, old, 0); err != nil {
				return err
			}
		}
		if err := g.promote(ctx, node, 0, math.MaxInt); err != nil {
			return err
		}
	}
	if leads || !votes(old) {
		return nil
	}
	return g.Demote(ctx, old, 0)
}
