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

// Who tries many codes through public keys is stopped for a while. Only that guesser is: a
// public key is everybody's, so what all its users get wrong together raises an alarm and
// refuses nothing. Server keys are not counted.
//
// A wrong guess is every code whose refusal gives no reason, be there such a code or not.
// Otherwise the moment at which a guesser is stopped would tell which codes exist. The same
// code counts once, since a page sends it again with each change of the cart.
//
// Nodes tell each other what they have counted: see gossip.go.

const (
	guessesWithin = 10 * time.Minute
	// guesserStopped is how long a guesser is stopped.
	guesserStopped = 10 * time.Minute
	// guessersMax is how many guessers are remembered, at 250 bytes each. One with few
	// wrong guesses makes room.
	guessersMax = 16_384
	// guessersLooked is how many are looked at for that: enough to find one that has
	// hardly guessed among many that have.
	guessersLooked = 16
	// keyGuessesMax is how many wrong guesses through one key in guessesWithin raise an
	// alarm: in a sale some thousand shoppers mistype one code each.
	keyGuessesMax = 5000
)

// guesser is what one of them got wrong.
type guesser struct {
	codes   [offers.WrongGuessesMax]uint64 // hashes
	count   int
	since   int64 // of the first
	stopped int64 // until when; 0 is not
}

// keyGuesses is what was got wrong through one key.
type keyGuesses struct {
	count uint64
	since int64
}

// guesses of one node, and what others have told.
type guesses struct {
	gossip  *gossip // for other nodes; nil where there are none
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

// admit refuses who is stopped, before any code is looked up.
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

// tooManyFor refuses for some milliseconds.
func tooManyFor(c *core.Call, millis int64, details string) *wire.Error {
	e := core.Fail(c, wire.KeyTooManyRequests, details)
	e.RetryAfter = (millis + 999) / 1000
	return e
}

// WrongGuess counts one. code is its hash.
func (e *People) WrongGuess(c *core.Call, code uint64) { e.guesses.note(c, e.keyName(c.Caller), code) }

// note counts a wrong guess. code is its hash.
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

// hear counts a wrong guess at another node.
func (g *guesses) hear(who core.GuesserKey, code uint64, now int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if who.Known() {
		g.noteGuesser(who, code, now)
	}
}

// noteKey returns true once for each time that a key goes beyond its number. Its caller holds mu.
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

// noteGuesser returns whether this guess stops the guesser. Its caller holds mu.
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

// isOver reports that nothing of the guesser counts any more.
func (w *guesser) isOver(now int64) bool {
	if w.stopped != 0 {
		return now >= w.stopped
	}
	return now-w.since >= guessesWithin.Milliseconds()
}

// makeRoom forgets the guesser with the fewest wrong guesses among some, where there are too
// many. Its caller holds mu.
func (g *guesses) makeRoom(now int64) {
	if len(g.guessers) < guessersMax {
		return
	}
	var least core.GuesserKey
	fewest, looked := offers.WrongGuessesMax+1, 0
	for key, who := range g.guessers { // a map begins anywhere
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

// Guessers lists who has tried codes through public keys that could not be applied: those with
// most wrong guesses first.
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

// ForgetGuesser lets a guesser go on at once.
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

// list is what is counted now of one project, those with most wrong guesses first.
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

// forget lets a guesser begin anew, by the id in the list or any address of the network.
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
