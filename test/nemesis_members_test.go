//go:build nemesis

package test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// clusterStatus is what any node says of all.
type clusterStatus struct {
	Nodes []struct{ ID, Name, State string }
}

// state of a node as the cluster has it; empty where it knows none of the name. A node that something
// happens to is asked last: one that was removed does not learn any more what became of it.
func (s *strikes) state(name string) (state, id string) {
	asked := slices.Clone(s.nodes)
	slices.SortStableFunc(asked, func(a, b *node) int {
		if a.busy == b.busy {
			return 0
		}
		if b.busy {
			return -1
		}
		return 1
	})
	for _, n := range asked {
		var all clusterStatus
		if n.down || !n.get("/cluster", &all) {
			continue
		}
		for _, o := range all.Nodes {
			if o.Name == name {
				return o.State, o.ID
			}
		}
		return "", ""
	}
	return "unknown", ""
}

// change asks a node for a change of the cluster, as scrip cluster does.
func (s *strikes) change(at *node, change, node, by string) bool {
	res, err := callOps(at.dir, http.MethodPost, fmt.Sprintf("%s/cluster/%s?node=%s&new=%s", at.opsURL, change, node, by), eachMax)
	if err != nil {
		return false
	}
	_ = res.Body.Close() // of no interest
	return res.StatusCode == http.StatusOK
}

// insist asks one node after the other until one agrees.
func (s *strikes) insist(change, node, by string) {
	s.t.Helper()
	eventually(s.t, fmt.Sprintf("the cluster to agree: %s %s %s", change, node, by), func() bool {
		s.revive()
		for _, n := range s.nodes {
			if !n.down && s.change(n, change, node, by) {
				return true
			}
		}
		return false
	})
}

func (s *strikes) isMember(name, not string) bool {
	state, id := s.state(name)
	return state == "member" && id != not
}

func (s *strikes) transferStorm() func() {
	for range 10 {
		if n := s.pick(); n != nil {
			s.change(n, "transfer", s.name(s.rng.IntN(s.begun)), "") // most are refused
			s.load.triesOn(3, 200*time.Millisecond)
		}
	}
	return func() {}
}

// wipe empties the disk of a node. It has forgotten how it voted, so it must not vote under its
// old name until an operator says that it is another one now.
func (s *strikes) wipe() func() {
	n := s.pick()
	was := ""
	return on(n, func() {
		_, was = s.state(s.name(n.i))
		n.crash()
		s.empty(n)
		n.launch()
	}, func() {
		name := s.name(n.i)
		if _, id := s.state(name); id != "" && id != was {
			s.t.Errorf("%s is a member again, as %s, with an empty disk and unasked", name, id)
		}
		s.insist("replace", name, name)
		eventually(s.t, name+" to be a member with its new disk", func() bool {
			s.revive()
			return s.isMember(name, was) && n.get("/readyz", nil)
		})
	})
}

func (s *strikes) empty(n *node) {
	if err := os.RemoveAll(n.dir); err != nil {
		s.t.Error(err)
	}
}

// fallBehind has the leader forget the log that a node lacks, so that it needs a snapshot.
func (s *strikes) fallBehind() func() {
	n := s.pick()
	return on(n, func() {
		n.crash()
		for i := range 3 {
			s.load.triesOn(20, 3*time.Second)
			if lead := s.leader(); lead != nil {
				to := filepath.Join(filepath.Dir(lead.dir), fmt.Sprint("backup-", i))
				lead.backup(to) // makes a snapshot; refused while leaders change
				_ = os.RemoveAll(to)
			}
		}
	}, func() { n.launch() })
}

// replace has a new node take the place of one, which is then the spare.
func (s *strikes) replace() func() {
	old, spare := s.pick(), s.spare()
	if old == nil || spare == nil {
		return nil
	}
	old.busy, spare.spare = true, false
	old.expose(causeRemoval)
	spare.launch()
	s.insist("replace", s.name(old.i), s.name(spare.i))
	return func() { s.retire(old, spare) }
}

// addAndRemove lets one node more in, and takes another out, which is then the spare.
func (s *strikes) addAndRemove() func() {
	old, spare := s.pick(), s.spare()
	if old == nil || spare == nil {
		return nil
	}
	old.busy, spare.spare = true, false
	old.expose(causeRemoval)
	spare.launch()
	eventually(s.t, "the new node to be a member", func() bool { s.revive(); return s.isMember(s.name(spare.i), "") })
	s.insist("remove", s.name(old.i), "")
	return func() { s.retire(old, spare) }
}

// spare is a node that is no part of the cluster.
func (s *strikes) spare() *node {
	for _, n := range s.nodes {
		if n.spare {
			return n
		}
	}
	return nil
}

// retire waits until a node is out and another in.
func (s *strikes) retire(old, in *node) {
	eventually(s.t, "the new node to be a member, and the old one gone", func() bool {
		s.revive()
		left, _ := s.state(s.name(old.i))
		return left == "" && s.isMember(s.name(in.i), "")
	})
	old.serves.Store(false)
	old.crash()
	s.empty(old)
	old.busy, old.spare = false, true
}
