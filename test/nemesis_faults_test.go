//go:build nemesis

package test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"time"
)

// fault is something that happens to a cluster under load.
type fault struct {
	name string
	// apart: it needs a network and volumes of the tests' own.
	apart bool
	// steady: the others have to agree to it, so a majority must be left to them.
	steady bool
	// begin does it to nodes to which nothing else happens, and returns what ends it; nil: there
	// was no such node.
	begin func(s *strikes) (end func())
}

// strikes do things to a cluster, by one chance.
type strikes struct {
	*cluster
	rng    *rand.Rand
	load   *load
	visits sync.WaitGroup // of the guests
}

func faults() []fault {
	return []fault{
		{"kill -9 of one", false, false, func(s *strikes) func() { return s.killing(s.pick()) }},
		{"kill -9 of the leader", false, false, func(s *strikes) func() { return s.killing(s.leader()) }},
		{"kill -9 of all", false, false, (*strikes).killAll},
		{"the leader stands still", false, false, (*strikes).pauseLeader},
		{"one cut off from the others", true, false, func(s *strikes) func() { return s.cutting(s.pick(), true, true) }},
		{"the leader cut off from the others", true, false, func(s *strikes) func() { return s.cutting(s.leader(), true, true) }},
		{"the leader hears nobody", true, false, func(s *strikes) func() { return s.cutting(s.leader(), false, true) }},
		{"nobody hears the leader", true, false, func(s *strikes) func() { return s.cutting(s.leader(), true, false) }},
		{"the machine of the leader is gone", true, false, (*strikes).unplugLeader},
		{"frames get lost and late", true, false, (*strikes).badNetwork},
		{"a clock an hour off", false, false, (*strikes).wrongClock},
		{"a slow disk", true, false, (*strikes).slowDisk},
		{"a disk that stands still", true, false, (*strikes).stuckDisk},
		{"a full disk", true, false, (*strikes).fullDisk},
		{"one is behind the log", false, false, (*strikes).fallBehind},
		{"leaders move in a storm", false, false, (*strikes).transferStorm},
		{"a rolling restart", false, true, (*strikes).rollingRestart},
		{"an empty disk under the old name", false, true, (*strikes).wipe},
		{"one is replaced by another", false, true, (*strikes).replace},
		{"one is added, and another removed", false, true, (*strikes).addAndRemove},
	}
}

// pick is a node to which nothing happens.
func (s *strikes) pick() *node {
	var free []*node
	for _, n := range s.nodes {
		if !n.busy && !n.down && !n.gone() {
			free = append(free, n)
		}
	}
	if len(free) == 0 {
		return nil
	}
	return free[s.rng.IntN(len(free))]
}

// on marks a node as one to which something happens.
func on(n *node, begin func(), end func()) func() {
	if n == nil {
		return nil
	}
	n.busy = true
	begin()
	return func() {
		end()
		n.busy = false
	}
}

func (s *strikes) killing(n *node) func() {
	return on(n, func() { n.crash() }, func() { n.launch() })
}

func (s *strikes) killAll() func() {
	var killed []*node
	for _, n := range s.nodes {
		if !n.busy && !n.down {
			killed = append(killed, n)
			n.busy = true
			n.crash()
		}
	}
	return func() {
		for _, n := range killed {
			n.launch()
			n.busy = false
		}
	}
}

func (s *strikes) pauseLeader() func() {
	n := s.leader()
	return on(n, func() { n.pause() }, func() { n.goOn() })
}

// cutting loses what a node sends to the others, what they send to it, or both.
func (s *strikes) cutting(n *node, out, in bool) func() {
	return on(n, func() {
		for o := range s.place.nodes {
			if o != n.i && out {
				s.cut(n.i, o)
			}
			if o != n.i && in {
				s.cut(o, n.i)
			}
		}
	}, s.heal)
}

func (s *strikes) unplugLeader() func() {
	n := s.leader()
	return on(n, func() { s.unplug(n.i) }, s.heal)
}

func (s *strikes) badNetwork() func() {
	if s.relay == nil {
		return func() {} // the first lines of the output say so
	}
	s.spoil(0.02+0.08*s.rng.Float64(), time.Duration(1+s.rng.IntN(30))*time.Millisecond)
	return func() {
		eventually(s.t, "frames to come through a bad network", func() bool { return s.relay.carried.Load() > 0 })
		s.heal()
	}
}

func (s *strikes) wrongClock() func() {
	n, by := s.pick(), []string{"1h", "-1h", "70m", "-90s"}[s.rng.IntN(4)]
	return on(n, func() { s.write(n.clock, by) }, func() { remove(s.t, n.clock) })
}

func (s *strikes) write(path, text string) {
	if err := os.WriteFile(path+".new", []byte(text), 0o600); err != nil {
		s.t.Error(err)
	}
	if err := os.Rename(path+".new", path); err != nil { // a reader sees all of it
		s.t.Error(err)
	}
}

func (n *node) freeze(how string) {
	if out, err := exec.Command("fsfreeze", how, n.disk).CombinedOutput(); err != nil {
		n.t.Errorf("fsfreeze %s %s: %v: %s", how, n.disk, err, out)
	}
}

// slowDisk lets a disk work for a third of the time.
func (s *strikes) slowDisk() func() {
	n, stop := s.pick(), make(chan struct{})
	var over sync.WaitGroup
	return on(n, func() {
		n.expose(causeStall)
		over.Go(func() {
			for {
				n.freeze("-f")
				<-time.After(20 * time.Millisecond)
				n.freeze("-u")
				select {
				case <-stop:
					return
				case <-time.After(10 * time.Millisecond):
				}
			}
		})
	}, func() { close(stop); over.Wait() })
}

func (s *strikes) stuckDisk() func() {
	n := s.pick()
	return on(n, func() {
		n.expose(causeStall)
		n.freeze("-f")
	}, func() { n.freeze("-u") })
}

// fullDisk leaves no byte. Who wants to write must refuse, or end and start again.
func (s *strikes) fullDisk() func() {
	n := s.pick()
	return on(n, func() {
		n.expose(causeFullDisk)
		occupy(s.t, filepath.Join(n.disk, "other"), 0)
	}, func() { remove(s.t, filepath.Join(n.disk, "other")) })
}

// rollingRestart stops one node after the other as an operator does, and starts it again.
func (s *strikes) rollingRestart() func() {
	for _, n := range s.nodes {
		if n.busy || n.down || n.gone() {
			continue
		}
		n.busy = true
		n.interrupt()
		n.launch()
		eventually(s.t, fmt.Sprint(s.name(n.i), " to be ready"), func() bool { return n.gone() || n.get("/readyz", nil) })
		n.busy = false
	}
	return func() {}
}
