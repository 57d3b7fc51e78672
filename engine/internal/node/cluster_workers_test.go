package node

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
)

// Without it: a new node waits until the leader has given up each dead one, or two steps for one node
// undo each other.
func TestNodeWorkDoesNotBlockOtherNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var each nodeWorkers
		var done []string
		dead := make(chan struct{})
		list := func(ctx context.Context, records ...MemberRecord) {
			each.sync(ctx, records, func(ctx context.Context, o MemberRecord) {
				if o.Name == "dead" {
					<-dead // whatever its context says
				}
				done = append(done, o.Node+o.State)
				<-ctx.Done()
			})
			synctest.Wait()
		}
		f := func(what string, want ...string) {
			t.Helper()
			if !slices.Equal(done, want) {
				t.Errorf("%s: %q, want %q", what, done, want)
			}
		}
		leads, lost := context.WithCancel(t.Context())
		defer lost()
		list(leads, MemberRecord{Node: "a", Name: "dead"}, MemberRecord{Node: "b"})
		f("a new node beside a dead one", "b")
		list(leads, MemberRecord{Node: "a", Name: "dead"}, MemberRecord{Node: "b"})
		f("nothing has changed", "b")
		list(leads, MemberRecord{Node: "a", State: memberLeaving}, MemberRecord{Node: "b", State: memberDrained})
		f("one has changed, and one has while a step for it is under way", "b", "b"+memberDrained)
		list(leads)
		list(leads, MemberRecord{Node: "a", State: memberLeaving}, MemberRecord{Node: "b", State: memberDrained})
		f("it leads again", "b", "b"+memberDrained, "b"+memberDrained)
		close(dead)
		synctest.Wait()
		f("the step has ended", "b", "b"+memberDrained, "b"+memberDrained, "a", "a"+memberLeaving)
		lost()
		each.wait()
	})
}
