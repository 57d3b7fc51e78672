//go:build nemesis

package test

import (
	"math/rand/v2"
	"os"
	"time"
)

// nemesisGuests is how many nodes without a vote come and go through each sale.
const nemesisGuests = 2

// invite lets guests come and go from now on.
func (s *strikes) invite(guests ...*node) {
	for _, n := range guests {
		rng := rand.New(rand.NewPCG(s.rng.Uint64(), uint64(n.i)))
		s.visits.Go(func() { s.visit(n, rng) })
	}
}

// visit has a node without a vote by chance die, leave, stand still, be cut off, and come again, with its disk
// or an empty one. No operator says anything about it. Clients ask it all the while, as a load balancer does that notices
// late. In the end it runs.
func (s *strikes) visit(n *node, rng *rand.Rand) {
	for s.load.pause(time.Duration(500+rng.IntN(5000)) * time.Millisecond) {
		if n.gone() {
			n.launch()
			continue
		}
		away := time.Duration(rng.IntN(4000)) * time.Millisecond
		switch what := rng.IntN(6); {
		case what == 0:
			n.kill()
			s.load.pause(away)
			n.launch()
		case what == 1:
			n.interrupt()
			s.load.pause(away)
			n.launch()
		case what == 2:
			n.kill()
			if err := os.RemoveAll(n.dir); err != nil {
				s.t.Error(err)
			}
			n.launch()
		case what == 3:
			n.pause()
			s.load.pause(away)
			n.goOn()
		case s.apart:
			for _, o := range s.nodes {
				s.cut(n.i, o.i)
				s.cut(o.i, n.i)
			}
			s.load.pause(away)
			for _, o := range s.nodes {
				s.send(n.i, o.i, hardware(o.i))
				s.send(o.i, n.i, hardware(n.i))
			}
		}
	}
}

// awayLeast is the shortest long absence: connections have timed out, and whoever tries again has reached the longest pause.
const awayLeast = 2 * time.Minute

// awayForMinutes cuts a guest off, or lets it stand still, and every other time a voter, too. It returns when the others have
// forgotten the guest. back waits for the rest of the time, and requires that they find their places again by themselves.
func (s *strikes) awayForMinutes(guest *node) (back func()) {
	s.serving(guest)
	over := time.After(awayLeast + time.Duration(s.rng.Int64N(int64(time.Minute))))
	ends := []func(){s.takeAway(guest)}
	if s.rng.IntN(2) == 0 {
		ends = append(ends, s.takeAway(s.pick()))
	}
	s.forgotten(guest)
	return func() {
		<-over // time is the subject
		for _, end := range ends {
			end()
		}
		s.ready()
		eventually(s.t, s.name(guest.i)+" to have its place again", func() bool {
			s.serving(guest)
			state, _ := s.state(s.name(guest.i))
			return state == "no_vote"
		})
		s.t.Log("all are back")
	}
}

// takeAway keeps a node from the others, whatever other faults begin and end meanwhile. Clients go on asking it.
func (s *strikes) takeAway(n *node) (end func()) {
	if !s.apart || s.rng.IntN(4) == 0 {
		s.t.Logf("%s stands still for minutes", s.name(n.i))
		return on(n, n.pause, n.goOn)
	}
	s.t.Logf("%s is cut off for minutes", s.name(n.i))
	return on(n, func() { s.detour(n.i, "add") }, func() { s.detour(n.i, "del") })
}

func (s *strikes) forgotten(n *node) {
	s.t.Helper()
	name := s.name(n.i)
	eventually(s.t, name+" to be forgotten", func() bool { state, _ := s.state(name); return state == "" })
}

// goodbye stops the guests. The others go on as if they had never been there.
func (s *strikes) goodbye() {
	for _, n := range s.guests {
		n.stop()
		s.forgotten(n)
	}
}
