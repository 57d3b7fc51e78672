package people

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
)

// Somebody who tries keys or codes gets an answer each time, and an operator would see
// nothing of it among all other requests. So each attempt is counted, and once a minute
// the log says how many there were, and by whom.

const (
	// attemptsEvery is how often the log tells of attempts: often enough to act, and no
	// way to fill a disk.
	attemptsEvery = time.Minute
	// attemptersMax is how many are told apart in a minute; the others count in the sum.
	attemptersMax = 1000
	// attemptersShown is how many a line names, those with most attempts first.
	attemptersShown = 5
	// attempterBytesMax is what a line shows of an app id that somebody made up.
	attempterBytesMax = 64
)

// attempts of one node.
type attempts struct {
	unauthorized, forbidden, unknownCodes attempt
	Keys                                  guessers
}

// attempt counts one kind of them.
type attempt struct {
	total prometheus.Counter

	mu    sync.Mutex
	count uint64            // guarded by mu: since the last line
	by    map[string]uint64 // guarded by mu
}

func newAttempts(reg prometheus.Registerer) *attempts {
	if reg == nil {
		reg = prometheus.NewRegistry()
	}
	counter := func(name, help string) attempt {
		c := prometheus.NewCounter(prometheus.CounterOpts{Name: "scrip_engine_" + name, Help: help})
		reg.MustRegister(c)
		return attempt{total: c, by: map[string]uint64{}}
	}
	return &attempts{
		unauthorized: counter("unauthorized_total", "Unauthorized requests: their credentials were missing or not valid."),
		forbidden:    counter("forbidden_total", "Forbidden requests: the role of their key does not allow them."),
		unknownCodes: counter("unknown_codes_total",
			"Unknown codes in redeem, validate, explain and read requests; batch items count individually."),
	}
}

// note counts an attempt of who is named.
func (a *attempt) note(name string) {
	a.total.Inc()
	name = name[:min(len(name), attempterBytesMax)]
	a.mu.Lock()
	defer a.mu.Unlock()
	a.count++
	if _, known := a.by[name]; known || len(a.by) < attemptersMax {
		a.by[name]++
	}
}

// take returns what was counted since the last time, and begins anew.
func (a *attempt) take() (count uint64, most string) {
	a.mu.Lock()
	count, by := a.count, a.by
	if count > 0 {
		a.count, a.by = 0, map[string]uint64{}
	}
	a.mu.Unlock()
	if count == 0 {
		return 0, ""
	}
	names := slices.SortedFunc(maps.Keys(by), func(x, y string) int {
		return cmp.Or(cmp.Compare(by[y], by[x]), cmp.Compare(x, y))
	})
	var said []string
	for _, name := range names[:min(len(names), attemptersShown)] {
		said = append(said, strconv.QuoteToASCII(name)+" "+strconv.FormatUint(by[name], 10))
	}
	return count, strings.Join(said, ", ")
}

// say tells the log what was counted. An empty name is a request that had no app id.
func (a *attempts) say(log *slog.Logger) {
	if n, by := a.unauthorized.take(); n > 0 {
		log.Warn("rejected requests without valid credentials", "count", n, "app_ids", by)
	}
	if n, by := a.forbidden.take(); n > 0 {
		log.Warn("rejected requests not allowed for the key's role", "count", n, "keys", by)
	}
	if n, by := a.unknownCodes.take(); n > 0 {
		log.Info("received requests for unknown codes", "count", n, "keys", by)
	}
}

// tellAttempts says it once a minute, and what is left at the end.
func (e *People) tellAttempts(ctx context.Context) {
	t := time.NewTicker(attemptsEvery)
	defer t.Stop()
	defer e.Attempts.say(e.core.Log)
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			e.Attempts.say(e.core.Log)
		}
	}
}

// unknownAppID stands for all app ids that no key has.
const unknownAppID = "unknown"

// Denied is told of a request that was refused before the engine saw it, since appID and
// what came with it open nothing, or with a caller since its role does not suffice. It
// does not keep appID.
func (e *People) Denied(appID []byte, caller core.Caller) {
	if caller == (core.Caller{}) {
		e.Attempts.unauthorized.note(e.knownAppID(appID))
		return
	}
	e.Attempts.forbidden.note(e.keyName(caller))
}

// knownAppID is what the log may say of an app id: people swap the two headers, and then it is a secret.
func (e *People) knownAppID(appID []byte) string {
	if k, ok := e.core.Catalog.View().KeyByAppID(appID); ok {
		return k.AppID
	}
	if len(appID) == 0 {
		return ""
	}
	return unknownAppID
}

// RedemptionRefused counts a redemption that was refused with an error key before the
// engine saw it.
func (e *People) RedemptionRefused(key string) {
	if c := e.offers.Metrics.ByKey[key]; c != nil {
		c.Inc()
	}
}

// UnknownCode notes that a caller asked for a code which does not exist.
func (e *People) UnknownCode(c *core.Call) {
	key := e.keyName(c.Caller)
	e.Attempts.unknownCodes.note(key)
	e.Attempts.Keys.note(key)
}

func (e *People) keyName(c core.Caller) string {
	if k := e.core.Catalog.View().Key(c.Key); k != nil {
		return k.ID
	}
	return "" // the embedding program
}

// guessers counts unknown codes by the id of the server key.
type guessers struct {
	mu sync.Mutex
	by map[string]uint64 // guarded by mu; at most attemptersMax
}

func (g *guessers) note(key string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if _, known := g.by[key]; known || len(g.by) < attemptersMax {
		if g.by == nil {
			g.by = map[string]uint64{}
		}
		g.by[key]++
	}
}

// Most returns the keys with most of them; one without a name if there is none.
func (g *guessers) Most() map[string]uint64 {
	g.mu.Lock()
	defer g.mu.Unlock()
	if len(g.by) == 0 {
		return map[string]uint64{"": 0}
	}
	keys := slices.SortedFunc(maps.Keys(g.by), func(a, b string) int { return cmp.Or(cmp.Compare(g.by[b], g.by[a]), cmp.Compare(a, b)) })
	out := map[string]uint64{}
	for _, key := range keys[:min(len(keys), ShownMost)] {
		out[key] = g.by[key]
	}
	return out
}

// ShownMost bounds the series of single keys and campaigns.
const ShownMost = 20
