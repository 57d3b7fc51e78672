package node

import (
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
)

// Without it: nodes pass for equal that have come after all were compared.
func TestNewMemberIsNotCompared(t *testing.T) {
	s := opsapi.ClusterStatus{Groups: []opsapi.ClusterGroup{{Name: "catalog", Members: []opsapi.GroupReplica{{Node: "n1"}, {Node: "n2"}}}}}
	known := &comparedNodes{Groups: []opsapi.GroupDigests{{Group: "catalog", Equal: true, Nodes: []opsapi.NodeDigest{{Node: "id1", Digest: "1"}}}}}
	known.At = time.Unix(200, 0)
	older := &comparedNodes{Groups: []opsapi.GroupDigests{{Group: "catalog", Equal: true, Nodes: []opsapi.NodeDigest{{Node: "id1", Digest: "1"}, {Node: "id2", Digest: "1"}}}}}
	older.At = time.Unix(100, 0)
	addCompared(&s, []MemberRecord{{Node: "id1", Name: "n1"}, {Node: "id2", Name: "n2"}}, []report{{Compared: older}, {Compared: known}, {Compared: older}})
	if got := s.Groups[0].Compared; !slices.Equal(got.NotCompared, []string{"n2"}) {
		t.Errorf("%+v", got)
	}
}
