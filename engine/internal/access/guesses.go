package access

import (
	"context"
	"log/slog"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// A client that tries many codes through public keys is blocked temporarily. A public key is
// shared, so its total only raises an alarm. Clients that cannot be told apart are slowed down
// together; see guesses_slowdown.go. API keys are not counted.
//
// Every code declined without a reason counts, whether or not it exists; otherwise the time of
// blocking would reveal which codes exist. Repeats count once, since pages resend a code on every
// cart change.
//
// Counts are shared between nodes; see gossip.go.

const (
	guessWindow          = 10 * time.Minute
	guesserBlockDuration = 10 * time.Minute
	// guessersMax bounds the tracked guessers, at 250 bytes each.
	guessersMax = 16_384
	// evictionSampleSize is the sample size for eviction.
	evictionSampleSize = 16
	// keyGuessesMax is the alarm threshold per key and guessWindow. It allows for thousands of
	// typos during a sale.
	keyGuessesMax = 5000
)

type guesser struct {
	codes        [domain.WrongGuessesMax]uint64 // hashes
	count        int
	since        int64 // time of the first guess
	blockedUntil int64 // blocked until; 0 if not blocked
}

type keyGuesses struct {
	count uint64
	since int64

	unidentified slowdown
}

// guesses tracks local and gossiped wrong guesses.
type guesses struct {
	gossip   *gossip // nil on a standalone node
	log      *slog.Logger
	now      func() int64
	failures prometheus.Counter
	rejected prometheus.Counter
	alarms   prometheus.Counter

	mu       sync.Mutex
	guessers map[core.BruteForceKey]*guesser // guarded by mu
	keys     map[uint32]*keyGuesses          // guarded by mu; no more than there are keys
}

func newGuesses(reg prometheus.Registerer, log *slog.Logger, now func() int64) *guesses {
	if reg == nil {
		reg = prometheus.NewRegistry()
	}
	counter := func(name, help string) prometheus.Counter {
		c := prometheus.NewCounter(prometheus.CounterOpts{Name: "scrip_engine_" + name, Help: help})
		reg.MustRegister(c)
		return c
	}
	g := &guesses{log: log, now: now, guessers: map[core.BruteForceKey]*guesser{}, keys: map[uint32]*keyGuesses{},
		failures: counter("wrong_guesses_total", "Wrong guesses: codes tried with public keys and declined without a reason."),
		rejected: counter("guessers_refused_total", "Requests with public keys refused by brute-force protection."),
		alarms:   counter("guess_alarms_total", "Alarms raised for a high rate of wrong guesses through one public key."),
	}
	reg.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "scrip_engine_guessers_stopped",
		Help: "Networks and customers currently stopped by brute-force protection."}, g.blockedCount))
	return g
}

func (g *guesses) blockedCount() float64 {
	g.mu.Lock()
	defer g.mu.Unlock()
	n, now := 0.0, g.now()
	for _, client := range g.guessers {
		if now < client.blockedUntil {
			n++
		}
	}
	return n
}

// admit rejects a blocked client before any code lookup.
func (g *guesses) admit(c *core.Call) error {
	key := core.AsShopper(c).BruteForceKey
	left := int64(0)
	g.mu.Lock()
	if client := g.guessers[key]; client != nil {
		left = client.blockedUntil - g.now()
	} else if shared := g.keys[c.Caller.Key]; shared != nil && !key.Known() {
		left = shared.unidentified.fullFor(g.now())
	}
	g.mu.Unlock()
	if left <= 0 {
		return nil
	}
	g.rejected.Inc()
	return rateLimitError(c, left, "Too many attempts with invalid codes")
}

// rateLimitError returns a rate limit error with a retry delay.
func rateLimitError(c *core.Call, millis int64, details string) *wire.Error {
	e := core.Fail(c, wire.KeyTooManyRequests, details)
	e.RetryAfter = (millis + 999) / 1000
	return e
}

// WrongGuess counts a wrong guess, given the code's hash.
func (p *Service) WrongGuess(c *core.Call, code uint64) {
	p.guesses.record(c, p.keyName(c.Caller), code)
}

func (g *guesses) record(c *core.Call, keyID string, code uint64) {
	g.failures.Inc()
	now := g.now()
	g.mu.Lock()
	alarm := g.recordKey(c.Caller.Key, now)
	client := core.AsShopper(c).BruteForceKey
	stops := client.Known() && g.recordGuesser(client, code, now)
	if delay := core.AsShopper(c).Delay; delay != nil && !client.Known() {
		*delay = max(*delay, g.keys[c.Caller.Key].unidentified.record(code, now))
	}
	g.mu.Unlock()
	if client.Known() {
		g.gossip.add(gossipEvent{Project: client.Project, Customer: client.Customer, Network: client.Network, Guess: code})
	}
	if alarm {
		g.alarms.Inc()
		g.log.Warn("high rate of invalid codes through a public key", "key", keyID, "more_than", keyGuessesMax, "within", guessWindow)
	}
	if stops {
		g.log.Warn("client blocked for guessing codes", "key", keyID, "network", core.AsShopper(c).BruteForceKey.Network, "for", guesserBlockDuration)
	}
}

// recordRemote counts a wrong guess made on another node.
func (g *guesses) recordRemote(client core.BruteForceKey, code uint64, now int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if client.Known() {
		g.recordGuesser(client, code, now)
	}
}

// recordKey returns true once per window, when the key reaches the threshold. The caller holds mu.
func (g *guesses) recordKey(key uint32, now int64) (alarm bool) {
	k := g.keys[key]
	if k == nil {
		k = new(keyGuesses)
		g.keys[key] = k
	}
	if now-k.since >= guessWindow.Milliseconds() {
		*k = keyGuesses{since: now}
	}
	k.count++
	return k.count == keyGuessesMax
}

// recordGuesser reports whether this guess triggers a block. The caller holds mu.
func (g *guesses) recordGuesser(key core.BruteForceKey, code uint64, now int64) (stops bool) {
	client := g.guessers[key]
	switch {
	case client == nil:
		g.evict(now)
		client = &guesser{since: now}
		g.guessers[key] = client
	case client.expired(now):
		*client = guesser{since: now}
	}
	if client.count == domain.WrongGuessesMax || slices.Contains(client.codes[:client.count], code) {
		return false
	}
	client.codes[client.count] = code
	client.count++
	if client.count == domain.WrongGuessesMax {
		client.blockedUntil = now + guesserBlockDuration.Milliseconds()
	}
	return client.blockedUntil != 0
}

// expired reports whether the block or counting window has expired.
func (g *guesser) expired(now int64) bool {
	if g.blockedUntil != 0 {
		return now >= g.blockedUntil
	}
	return now-g.since >= guessWindow.Milliseconds()
}

// evict evicts the sampled guesser with the fewest guesses if the table is full. The caller
// holds mu.
func (g *guesses) evict(now int64) {
	if len(g.guessers) < guessersMax {
		return
	}
	var least core.BruteForceKey
	fewest, scanned := domain.WrongGuessesMax+1, 0
	for key, client := range g.guessers { // random sample
		if client.expired(now) {
			least = key
			break
		}
		if client.count < fewest {
			least, fewest = key, client.count
		}
		if scanned++; scanned == evictionSampleSize {
			break
		}
	}
	delete(g.guessers, least)
}

// Guessers lists clients that tried invalid codes through public keys, most failures first.
func (p *Service) Guessers(ctx context.Context, c core.Call) (*wire.List[wire.Guesser], error) {
	if err := p.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	v := p.core.Catalog.View()
	if err := core.StillAllowed(&c, v); err != nil {
		return nil, err
	}
	all := p.guesses.list(p, v, c.Caller.Project)
	out := &wire.List[wire.Guesser]{DataRef: wire.ListData, Data: all[:min(len(all), coupon.ListLimitMax)], Total: int64(len(all))}
	return out, nil
}

// ForgetGuesser lifts a brute-force block.
func (p *Service) ForgetGuesser(ctx context.Context, c core.Call, id string) error {
	if err := p.campaigns.RequireAdmin(ctx, &c); err != nil {
		return err
	}
	if !p.guesses.reset(p, p.core.Catalog.View(), c.Caller.Project, id) {
		return core.Missing(&c, "guesser", id)
	}
	p.gossip.add(gossipEvent{Project: c.Caller.Project, Forget: id})
	return nil
}

// list returns a project's current counts, highest first.
func (g *guesses) list(e *Service, v catalog.View, project uint32) []wire.Guesser {
	g.mu.Lock()
	defer g.mu.Unlock()
	now, out := g.now(), []wire.Guesser{}
	for key, client := range g.guessers {
		if key.Project != project || client.expired(now) {
			continue
		}
		item := wire.Guesser{WrongGuesses: int64(client.count), Since: wire.Time(client.since), StoppedUntil: wire.Time(client.blockedUntil), Object: "guesser"}
		if key.Network.IsValid() {
			item.ID, item.Network = key.Network.Addr().String(), key.Network.String()
		} else {
			item.ID = e.domain.CustomerID(key.Customer)
			item.CustomerID = item.ID
		}
		out = append(out, item)
	}
	for ordinal, k := range g.keys {
		if key := v.Key(ordinal); key != nil && key.Project == project && now-k.since < guessWindow.Milliseconds() {
			out = append(out, wire.Guesser{ID: key.ID, KeyID: key.ID, WrongGuesses: int64(k.count), Since: wire.Time(k.since), Object: "guesser"})
		}
	}
	slices.SortFunc(out, func(a, b wire.Guesser) int {
		if a.WrongGuesses != b.WrongGuesses {
			return int(b.WrongGuesses - a.WrongGuesses)
		}
		return slices.Compare([]byte(a.ID), []byte(b.ID))
	})
	return out
}

// reset resets a guesser, given its listed ID or any address in its network.
func (g *guesses) reset(e *Service, v catalog.View, project uint32, id string) bool {
	addr, err := netip.ParseAddr(id)
	customer, isCustomer := e.core.Secret.ParseID(coupon.PrefixCustomer, id)
	apiKey, _ := v.KeyByID(id)
	g.mu.Lock()
	defer g.mu.Unlock()
	for key := range g.guessers {
		if key.Project == project && (err == nil && key.Network.IsValid() && key.Network.Contains(addr) || isCustomer && key.Customer == customer) {
			delete(g.guessers, key)
			return true
		}
	}
	if apiKey != nil && apiKey.Project == project && g.keys[apiKey.Ordinal] != nil {
		delete(g.keys, apiKey.Ordinal)
		return true
	}
	return false
}
