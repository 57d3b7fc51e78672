package declinelog

import (
	"math/rand/v2"
	"sync"
)

// counters holds declines since the last drain. Stripes are chosen at random, because a burst
// usually hits one campaign.
type counters struct {
	stripe [stripes]stripe
}

type stripe struct {
	mu     sync.Mutex
	counts countMap // guarded by mu
	spare  countMap // guarded by mu; empty, swapped with counts
	folded uint64   // guarded by mu; counted under an unknown campaign
	lost   uint64   // guarded by mu; dropped at the overflow limit

	_ [64]byte // prevents false sharing
}

func newCounters() *counters {
	c := new(counters)
	for i := range c.stripe {
		c.stripe[i].counts, c.stripe[i].spare = countMap{}, countMap{}
	}
	return c
}

func (c *counters) add(name counterKey) {
	s := &c.stripe[rand.Uint32()%stripes]
	s.mu.Lock()
	counted, folded := s.counts.add(name, 1, stripeCountersMax)
	if folded {
		s.recordOverflow(counted)
	}
	s.mu.Unlock()
}

func (s *stripe) recordOverflow(counted bool) {
	if counted {
		s.folded++
	} else {
		s.lost++
	}
}

// drain visits and resets all counts. Calls must be serialized. It blocks writers only for a map
// swap.
func (c *counters) drain(visit func(counterKey, uint64)) (folded, lost uint64) {
	for i := range c.stripe {
		s := &c.stripe[i]
		s.mu.Lock()
		full := s.counts
		s.counts, s.spare = s.spare, nil
		folded, lost = folded+s.folded, lost+s.lost
		s.folded, s.lost = 0, 0
		s.mu.Unlock()
		for name, n := range full {
			visit(name, n)
		}
		clear(full)
		s.mu.Lock()
		s.spare = full
		s.mu.Unlock()
	}
	return folded, lost
}
