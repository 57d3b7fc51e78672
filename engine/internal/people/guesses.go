package people

import (
	"context"
	"log/slog"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// A client that tries many codes through public keys is blocked temporarily. A public key is
// shared, so its total only raises an alarm. API keys are not counted.
//
// Every code declined without a reason counts, whether or not it exists; otherwise the time of
// blocking would reveal which codes exist. Repeats count once, since pages resend a code on every
// cart change.
//
// Counts are shared between nodes; see gossip.go.

const (
	guessesWithin  = 10 * time.Minute
	guesserStopped = 10 * time.Minute
	// guessersMax bounds the tracked guessers, at 250 bytes each.
	guessersMax = 16_384
	// guessersLooked is the sample size for eviction.
	guessersLooked = 16
	// keyGuessesMax is the alarm threshold per key and guessesWithin. It allows for thousands of
	// typos during a sale.
	keyGuessesMax = 5000
)

type guesser struct {
	codes   [offers.WrongGuessesMax]uint64 // hashes
	count   int
	since   int64 // time of the first guess
	stopped int64 // blocked until; 0 if not blocked
}

type keyGuesses struct {
	count uint64
	since int64
}

// guesses tracks local and gossiped wrong guesses.
type guesses struct {
	gossip  *gossip // nil on a standalone node
	log     *slog.Logger
	now     func() int64
	wrong   prometheus.Counter
	refused prometheus.Counter
	alarms  prometheus.Counter

	mu       sync.Mutex
	guessers map[core.GuesserKey]*guesser // guarded by mu
	keys     map[uint32]*keyGuesses       // guarded by mu; no more than there are keys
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
	g := &guesses{log: log, now: now, guessers: map[core.GuesserKey]*guesser{}, keys: map[uint32]*keyGuesses{},
		wrong:   counter("wrong_guesses_total", "Wrong guesses: codes tried with public keys and declined without a reason."),
		refused: counter("guessers_refused_total", "Requests with public keys refused by brute-force protection."),
		alarms:  counter("guess_alarms_total", "Alarms raised for a high rate of wrong guesses through one public key."),
	}
	reg.MustRegister(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "scrip_engine_guessers_stopped",
		Help: "Networks and customers currently stopped by brute-force protection."}, g.stoppedNow))
	return g
}

func (g *guesses) stoppedNow() float64 {
	g.mu.Lock()
	defer g.mu.Unlock()
	n, now := 0.0, g.now()
	for _, who := range g.guessers {
		if now < who.stopped {
			n++
		}
	}
	return n
}

// admit rejects a blocked client before any code lookup.
func (g *guesses) admit(c *core.Call) error {
	key := core.AsShopper(c).Guesser
	if !key.Known() {
		return nil
	}
	left := int64(0)
	g.mu.Lock()
	if who := g.guessers[key]; who != nil {
		left = who.stopped - g.now()
	}
	g.mu.Unlock()
	if left <= 0 {
		return nil
	}
	g.refused.Inc()
	return tooManyFor(c, left, "Too many attempts with invalid codes")
}

// tooManyFor returns a rate limit error with a retry delay.
func tooManyFor(c *core.Call, millis int64, details string) *wire.Error {
	e := core.Fail(c, wire.KeyTooManyRequests, details)
	e.RetryAfter = (millis + 999) / 1000
	return e
}

// WrongGuess counts a wrong guess, given the code's hash.
func (e *People) WrongGuess(c *core.Call, code uint64) { e.guesses.note(c, e.keyName(c.Caller), code) }

func (g *guesses) note(c *core.Call, keyID string, code uint64) {
	g.wrong.Inc()
	now := g.now()
	g.mu.Lock()
	alarm := g.noteKey(c.Caller.Key, now)
	who := core.AsShopper(c).Guesser
	stops := who.Known() && g.noteGuesser(who, code, now)
	g.mu.Unlock()
	if who.Known() {
		g.gossip.add(gossipAct{Project: who.Project, Customer: who.Customer, Network: who.Network, Guess: code})
	}
	if alarm {
		g.alarms.Inc()
		g.log.Warn("high rate of invalid codes through a public key", "key", keyID, "more_than", keyGuessesMax, "within", guessesWithin)
	}
	if stops {
		g.log.Warn("client blocked for guessing codes", "key", keyID, "network", core.AsShopper(c).Guesser.Network, "for", guesserStopped)
	}
}

// hear counts a wrong guess made on another node.
func (g *guesses) hear(who core.GuesserKey, code uint64, now int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if who.Known() {
		g.noteGuesser(who, code, now)
	}
}

// noteKey returns true once per window, when the key reaches the threshold. The caller holds mu.
func (g *guesses) noteKey(key uint32, now int64) (alarm bool) {
	k := g.keys[key]
	if k == nil {
		k = new(keyGuesses)
		g.keys[key] = k
	}
	if now-k.since >= guessesWithin.Milliseconds() {
		*k = keyGuesses{since: now}
	}
	k.count++
	return k.count == keyGuessesMax
}

// noteGuesser reports whether this guess triggers a block. The caller holds mu.
func (g *guesses) noteGuesser(key core.GuesserKey, code uint64, now int64) (stops bool) {
	who := g.guessers[key]
	switch {
	case who == nil:
		g.makeRoom(now)
		who = &guesser{since: now}
		g.guessers[key] = who
	case who.isOver(now):
		*who = guesser{since: now}
	}
	if who.count == offers.WrongGuessesMax || slices.Contains(who.codes[:who.count], code) {
		return false
	}
	who.codes[who.count] = code
	who.count++
	if who.count == offers.WrongGuessesMax {
		who.stopped = now + guesserStopped.Milliseconds()
	}
	return who.stopped != 0
}

// isOver reports whether the block or counting window has expired.
func (w *guesser) isOver(now int64) bool {
	if w.stopped != 0 {
		return now >= w.stopped
	}
	return now-w.since >= guessesWithin.Milliseconds()
}

// makeRoom evicts the sampled guesser with the fewest guesses if the table is full. The caller
// holds mu.
func (g *guesses) makeRoom(now int64) {
	if len(g.guessers) < guessersMax {
		return
	}
	var least core.GuesserKey
	fewest, looked := offers.WrongGuessesMax+1, 0
	for key, who := range g.guessers { // random sample
		if who.isOver(now) {
			least = key
			break
		}
		if who.count < fewest {
			least, fewest = key, who.count
		}
		if looked++; looked == guessersLooked {
			break
		}
	}
	delete(g.guessers, least)
}

// Guessers lists the sources of wrong guesses through public keys, highest count first.
func (e *People) Guessers(ctx context.Context, c core.Call) (*wire.List[wire.Guesser], error) {
	if err := e.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return nil, err
	}
	v := e.core.Catalog.View()
	if err := core.StillAllowed(&c, v); err != nil {
		return nil, err
	}
	all := e.guesses.list(e, v, c.Caller.Project)
	out := &wire.List[wire.Guesser]{DataRef: wire.ListData, Data: all[:min(len(all), coupon.ListLimitMax)], Total: int64(len(all))}
	return out, nil
}

// ForgetGuesser unblocks a guesser.
func (e *People) ForgetGuesser(ctx context.Context, c core.Call, id string) error {
	if err := e.offers.MayAdminister(ctx, &c); err != nil {
		return err
	}
	if !e.guesses.forget(e, e.core.Catalog.View(), c.Caller.Project, id) {
		return core.Missing(&c, "guesser", id)
	}
	e.gossip.add(gossipAct{Project: c.Caller.Project, Forget: id})
	return nil
}

// list returns a project's current counts, highest first.
func (g *guesses) list(e *People, v catalog.View, project uint32) []wire.Guesser {
	g.mu.Lock()
	defer g.mu.Unlock()
	now, out := g.now(), []wire.Guesser{}
	for key, who := range g.guessers {
		if key.Project != project || who.isOver(now) {
			continue
		}
		one := wire.Guesser{WrongGuesses: int64(who.count), Since: wire.Time(who.since), StoppedUntil: wire.Time(who.stopped), Object: "guesser"}
		if key.Network.IsValid() {
			one.ID, one.Network = key.Network.Addr().String(), key.Network.String()
		} else {
			one.ID = e.offers.CustomerID(key.Customer)
			one.CustomerID = one.ID
		}
		out = append(out, one)
	}
	for ordinal, k := range g.keys {
		if key := v.Key(ordinal); key != nil && key.Project == project && now-k.since < guessesWithin.Milliseconds() {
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

// forget resets a guesser, given its listed ID or any address in its network.
func (g *guesses) forget(e *People, v catalog.View, project uint32, id string) bool {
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
