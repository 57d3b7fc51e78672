package node

import (
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/raftstore"
)

// stamper issues the leader's timestamps (P9). Replicated time is monotonic, so a forward clock
// jump would be permanent. A timestamp too far ahead of elapsed monotonic time is rejected until
// the clock is fixed or an operator accepts it (clock.go).
//
// Downtime is not a jump: the first timestamp after startup is trusted, since one machine cannot
// check it (docs/adr). A suspend is a jump, because it stops the monotonic clock. In a cluster, the
// peers' clocks decide instead (clocks.go).
type stamper struct {
	clock   clock.Clock
	log     *slog.Logger
	metrics *Metrics

	// Compare polls peer clocks before the first timestamp, and is nil if standalone. Compared is
	// nil until a peer responds.
	Compare  func()
	first    sync.Once
	Compared atomic.Pointer[Comparison]
	// noticed wakes WatchClocks after a rejection, to transfer leadership immediately.
	noticed chan struct{}

	mu        sync.Mutex // guards the fields below
	groups    map[string]*stampState
	rejecting bool // last logged state
}

type stampState struct {
	base int64     // clock at the first timestamp or last acceptance
	at   time.Time // monotonic reading for base
	last int64     // highest timestamp issued or seen
}

func NewStamper(c clock.Clock, log *slog.Logger, m *Metrics) *stamper {
	return &stamper{clock: c, log: log, metrics: m, groups: map[string]*stampState{}, noticed: make(chan struct{}, 1)}
}

// Stamp satisfies raftstore.Config.Stamp.
func (s *stamper) Stamp(group string, last int64) (int64, error) {
	if s.Compare != nil {
		s.first.Do(s.Compare)
	}
	now, ms := s.clock.Now(), s.clock.UnixMilli()
	skew, compared := s.skew()
	s.mu.Lock()
	defer s.mu.Unlock()
	g := s.groups[group]
	if compared && isSkewed(skew) {
		s.metrics.clockRefused.Inc()
		s.logStateLocked(true, skew)
		return 0, raftstore.ErrClockJump
	}
	if compared && g != nil { // the peers agree, so any jump was legitimate
		g.base, g.at = ms, now
	}
	if g == nil || last == 0 { // first timestamp, or a rewind
		s.groups[group] = &stampState{base: ms, at: now, last: max(ms, last)}
		return ms, nil
	}
	g.last = max(g.last, last)
	if g.jumped(now, ms) {
		s.metrics.clockRefused.Inc()
		s.logStateLocked(true, g.ahead(now, ms))
		return 0, raftstore.ErrClockJump
	}
	s.logStateLocked(false, 0)
	g.last = max(g.last, ms)
	return max(ms, last), nil
}

// skew returns the offset from the median clock, including local jumps since the comparison. known
// is false without a recent one.
func (s *stamper) skew() (millis int64, known bool) {
	c := s.Compared.Load()
	if c == nil {
		return 0, false
	}
	elapsed := s.clock.Now().Sub(c.At)
	if elapsed > comparisonTTL {
		return 0, false
	}
	return c.skew + s.clock.UnixMilli() - c.base - elapsed.Milliseconds(), true
}

// ahead returns the wall clock's lead over elapsed monotonic time.
func (s *stampState) ahead(now time.Time, ms int64) int64 {
	return ms - s.base - now.Sub(s.at).Milliseconds()
}

func (s *stampState) jumped(now time.Time, ms int64) bool {
	return s.ahead(now, ms) > coupon.StampJumpMillisMax && ms > s.last+coupon.StampJumpMillisMax
}

// logStateLocked logs transitions between accepting and rejecting timestamps.
func (s *stamper) logStateLocked(rejecting bool, ahead int64) {
	if rejecting == s.rejecting {
		return
	}
	s.rejecting = rejecting
	if rejecting && s.Compared.Load() != nil {
		select {
		case s.noticed <- struct{}{}:
		default:
		}
		s.log.Error("this node's clock differs from the others: it cannot timestamp writes or be the leader until it is corrected (docs/operations/runbooks.md)",
			"ahead_seconds", float64(ahead)/1000)
		return
	}
	if rejecting {
		s.log.Error("the clock jumped ahead: writes are rejected with clock_jump until it is corrected or accepted (docs/operations/runbooks.md)",
			"ahead_seconds", ahead/1000)
		return
	}
	s.log.Info("clock corrected; accepting writes")
}

// Status returns the clock's offset from its peers, or else the worst group's, and whether timestamps
// are rejected.
func (s *stamper) Status() (ahead int64, rejected bool) {
	if skew, known := s.skew(); known {
		return skew, isSkewed(skew)
	}
	now, ms := s.clock.Now(), s.clock.UnixMilli()
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.statusLocked(now, ms)
}

func (s *stamper) statusLocked(now time.Time, ms int64) (ahead int64, rejected bool) {
	for _, g := range s.groups { // order: max and or are commutative
		ahead = max(ahead, g.ahead(now, ms))
		rejected = rejected || g.jumped(now, ms)
	}
	return ahead, rejected
}

// accept makes the current clock the baseline, so later jumps are still detected. It does nothing
// unless the clock is being rejected and near confirms the reading.
func (s *stamper) accept(near func(ms int64) bool) (ms int64, accepted bool) {
	now, ms := s.clock.Now(), s.clock.UnixMilli()
	s.mu.Lock()
	defer s.mu.Unlock()
	ahead, rejected := s.statusLocked(now, ms)
	if !rejected || !near(ms) {
		return ms, false
	}
	for _, g := range s.groups { // order: updates are independent
		g.base, g.at = ms, now
	}
	s.rejecting = false
	s.metrics.clockAccepted.Inc()
	s.log.Warn("an operator accepted the clock jump; advancing replicated time", "to", coupon.FormatInstant(ms), "ahead_seconds", ahead/1000)
	return ms, true
}
