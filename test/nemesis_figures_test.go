//go:build nemesis

package test

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// figuresOf is how often each fault is measured, unless SCRIP_NEMESIS_TIMES says another number.
const figuresOf = 40

func timesOf(t testing.TB) int {
	n := figuresOf
	if text := os.Getenv("SCRIP_NEMESIS_TIMES"); text != "" {
		if _, err := fmt.Sscan(text, &n); err != nil {
			t.Fatal(err)
		}
	}
	return n
}

// TestNemesisFigures measures how long a cluster of three is silent. It judges nothing but answers:
// a time depends on the machine.
func TestNemesisFigures(t *testing.T) {
	t.Setenv(electionEnv, "650ms") // as released
	c := newCluster(t, 3, 0, 0)
	s := &strikes{cluster: c}
	all := c.anybody(1000)
	if _, err := all.CreateVoucher(t.Context(), "FIGURES", (&item{}).create()); err != nil {
		t.Fatal(err)
	}
	s.silence("leader process killed", func(n *node) { n.crash() }, func(n *node) { n.launch() })
	if c.apart {
		s.silence("leader machine disconnected", func(n *node) { c.unplug(n.i) }, func(*node) { c.heal() })
	}
	s.restarts()
}

// silence is the time from a fault of the leader to the first success of a request after it.
func (s *strikes) silence(what string, begin, end func(*node)) {
	var took []time.Duration
	for i := range timesOf(s.t) {
		s.ready()
		lead := s.leader()
		if lead == nil {
			s.t.Fatal("nobody leads")
		}
		lead.busy = true
		other := clientOf(s.t, "http://"+s.nodes[(lead.i+1)%3].addr.Load().(string), nil, client.Retry{Attempts: 1000, WaitMin: 5 * time.Millisecond, WaitMax: 10 * time.Millisecond, Each: eachMax})
		began := time.Now()
		begin(lead)
		_, err := other.Redeem(context.Background(), client.ForCode("FIGURES", "", &wire.Order{Amount: wire.Some[int64](1000)}), client.Key(fmt.Sprint(what, i)))
		took = append(took, time.Since(began))
		if err != nil {
			s.t.Errorf("%s: %v", what, err)
		}
		end(lead)
		lead.busy = false
		other.Close()
	}
	s.tell(what, took)
}

func (s *strikes) tell(what string, took []time.Duration) {
	slices.Sort(took)
	s.t.Logf("| %s | %d | %.3f | %.3f |", what, len(took), took[(len(took)-1)/2].Seconds(), took[len(took)-1].Seconds()) // tools/scripts/bench-cluster.sh reads it
}

// restarts stops one node after the other under clients that retry as the Go client does by itself.
func (s *strikes) restarts() {
	s.ready()
	var over sync.WaitGroup
	var stop atomic.Bool
	var lost atomic.Int64
	var mu sync.Mutex
	var took []time.Duration // guarded by mu
	var urls []string
	for _, n := range s.nodes {
		urls = append(urls, n.url)
	}
	for i := range 8 {
		c := clientOf(s.t, strings.Join(urls, ","), nil, client.Retry{})
		defer c.Close()
		over.Go(func() {
			for n := 0; !stop.Load(); n++ {
				began := time.Now()
				_, err := c.Redeem(context.Background(), client.ForCode("FIGURES", "", &wire.Order{Amount: wire.Some[int64](1000)}), client.Key(fmt.Sprintf("restart-%d-%d", i, n)))
				mu.Lock()
				took = append(took, time.Since(began))
				mu.Unlock()
				if err != nil {
					lost.Add(1)
					s.t.Errorf("a request was lost in a rolling restart: %v", err)
				}
			}
		})
	}
	for range 3 {
		s.rollingRestart()
	}
	stop.Store(true)
	over.Wait()
	s.tell(fmt.Sprintf("any request in three rolling restarts; %d were lost", lost.Load()), took)
}
