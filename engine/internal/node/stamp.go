package node

import (
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/clock"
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

	mu       sync.Mutex // guards the fields below
	groups   map[string]*stampState
	refusing bool // last logged state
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
	apart, compared := s.apart()
	s.mu.Lock()
	defer s.mu.Unlock()
	g := s.groups[group]
	if compared && isApart(apart) {
		s.metrics.clockRefused.Inc()
		s.noteLocked(true, apart)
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
		s.noteLocked(true, g.ahead(now, ms))
		return 0, raftstore.ErrClockJump
	}
	s.noteLocked(false, 0)
	g.last = max(g.last, ms)
	return max(ms, last), nil
}

// apart returns the offset from the median clock, including local jumps since the comparison. known
// is false without a recent one.
func (s *stamper) apart() (millis int64, known bool) {
	c := s.Compared.Load()
	if c == nil {
		return 0, false
	}
	lived := s.clock.Now().Sub(c.At)
	if lived > comparisonHolds {
		return 0, false
	}
	return c.apart + s.clock.UnixMilli() - c.base - lived.Milliseconds(), true
}

// ahead returns the wall clock's lead over elapsed monotonic time.
func (g *stampState) ahead(now time.Time, ms int64) int64 {
	return ms - g.base - now.Sub(g.at).Milliseconds()
}

func (g *stampState) jumped(now time.Time, ms int64) bool {
	return g.ahead(now, ms) > coupon.StampJumpMillisMax && ms > g.last+coupon.StampJumpMillisMax
}

// noteLocked logs transitions between accepting and rejecting timestamps.
func (s *stamper) noteLocked(refusing bool, ahead int64) {
	if refusing == s.refusing {
		return
	}
	s.refusing = refusing
	if refusing && s.Compared.Load() != nil {
		select {
		case s.noticed <- struct{}{}:
		default:
		}
		s.log.Error("this node's clock differs from the others: it cannot timestamp writes or be the leader until it is corrected (docs/operations/runbooks.md)",
			"ahead_seconds", float64(ahead)/1000)
		return
	}
	if refusing {
		s.log.Error("the clock jumped ahead: writes are rejected with clock_jump until it is corrected or accepted (docs/operations/runbooks.md)",
			"ahead_seconds", ahead/1000)
		return
	}
	s.log.Info("clock corrected; accepting writes")
}

// Look returns the clock's offset from its peers, or else the worst group's, and whether timestamps
// are rejected.
func (s *stamper) Look() (ahead int64, refused bool) {
	if apart, known := s.apart(); known {
		return apart, isApart(apart)
	}
	now, ms := s.clock.Now(), s.clock.UnixMilli()
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lookLocked(now, ms)
}

func (s *stamper) lookLocked(now time.Time, ms int64) (ahead int64, refused bool) {
	for _, g := range s.groups { // order: max and or are commutative
		ahead = max(ahead, g.ahead(now, ms))
		refused = refused || g.jumped(now, ms)
	}
	return ahead, refused
}

// accept makes the current clock the baseline, so later jumps are still detected. It does nothing
// unless the clock is being rejected and near confirms the reading.
func (s *stamper) accept(near func(ms int64) bool) (ms int64, accepted bool) {
	now, ms := s.clock.Now(), s.clock.UnixMilli()
	s.mu.Lock()
	defer s.mu.Unlock()
	ahead, refused := s.lookLocked(now, ms)
	if !refused || !near(ms) {
		return ms, false
	}
	for _, g := range s.groups { // order: updates are independent
		g.base, g.at = ms, now
	}
	s.refusing = false
	s.metrics.clockAccepted.Inc()
	s.log.Warn("an operator accepted the clock jump; advancing replicated time", "to", coupon.FormatInstant(ms), "ahead_seconds", ahead/1000)
	return ms, true
}
