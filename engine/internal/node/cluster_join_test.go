package node

import (
	"errors"
	"testing"

	"github.com/scrip-engine/scrip/raftstore/network"
)

// Without it a restored node whose list has an address of the old cluster asks the leader of that one for its place, for ever.
func TestRepliesFromOtherClustersAreIgnored(t *testing.T) {
	f := func(r discoveryReply, want int) {
		t.Helper()
		if got := filterByCluster("ours", []discoveryReply{r}); len(got) != want {
			t.Errorf("%+v: %d replies are left", r, len(got))
		}
	}
	f(discoveryReply{peer: network.Caller{Cluster: "ours"}}, 1)
	f(discoveryReply{peer: network.Caller{Cluster: "another"}, response: discoveryResponse{Leader: "127.0.0.1:1"}}, 0)
	f(discoveryReply{}, 1) // it begins one with this node
	f(discoveryReply{err: errors.New("no answer")}, 1)
}
