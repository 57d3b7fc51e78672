package access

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

// Failed attempts with keys and codes are counted and logged once a minute, with their sources, so
// that operators notice them.

const (
	// attemptLogInterval is the logging interval, which bounds log volume.
	attemptLogInterval = time.Minute
	// attemptersMax bounds the sources tracked per interval; others count only in the total.
	attemptersMax = 1000
	// attemptersShown is the number of top sources per log line.
	attemptersShown = 5
	// attempterBytesMax truncates source names.
	attempterBytesMax = 64
)

type attempts struct {
	unauthorized, forbidden, unknownCodes attemptCounter
	Keys                                  guessers
}

// attemptCounter counts one kind of failed attempt.
type attemptCounter struct {
	total prometheus.Counter

	mu    sync.Mutex
	count uint64            // guarded by mu: since the last line
	by    map[string]uint64 // guarded by mu
}

func newAttempts(reg prometheus.Registerer) *attempts {
	if reg == nil {
		reg = prometheus.NewRegistry()
	}
	counter := func(name, help string) attemptCounter {
		c := prometheus.NewCounter(prometheus.CounterOpts{Name: "scrip_engine_" + name, Help: help})
		reg.MustRegister(c)
		return attemptCounter{total: c, by: map[string]uint64{}}
	}
	return &attempts{
		unauthorized: counter("unauthorized_total", "Unauthorized requests: their credentials were missing or not valid."),
		forbidden:    counter("forbidden_total", "Forbidden requests: the role of their key does not allow them."),
		unknownCodes: counter("unknown_codes_total",
			"Unknown codes in redeem, validate, explain and read requests; batch items count individually."),
	}
}

func (a *attemptCounter) record(name string) {
	a.total.Inc()
	name = name[:min(len(name), attempterBytesMax)]
	a.mu.Lock()
	defer a.mu.Unlock()
	a.count++
	if _, tracked := a.by[name]; tracked || len(a.by) < attemptersMax {
		a.by[name]++
	}
}

// drain returns and resets the count and the top sources.
func (a *attemptCounter) drain() (count uint64, top string) {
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
	var parts []string
	for _, name := range names[:min(len(names), attemptersShown)] {
		parts = append(parts, strconv.QuoteToASCII(name)+" "+strconv.FormatUint(by[name], 10))
	}
	return count, strings.Join(parts, ", ")
}

// flushLog logs and resets the counts. An empty name means no app ID.
func (a *attempts) flushLog(log *slog.Logger) {
	if n, by := a.unauthorized.drain(); n > 0 {
		log.Warn("rejected requests without valid credentials", "count", n, "app_ids", by)
	}
	if n, by := a.forbidden.drain(); n > 0 {
		log.Warn("rejected requests not allowed for the key's role", "count", n, "keys", by)
	}
	if n, by := a.unknownCodes.drain(); n > 0 {
		log.Info("received requests for unknown codes", "count", n, "keys", by)
	}
}

// logAttempts logs the counts every minute and on shutdown.
func (p *Service) logAttempts(ctx context.Context) {
	t := time.NewTicker(attemptLogInterval)
	defer t.Stop()
	defer p.Attempts.flushLog(p.core.Log)
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			p.Attempts.flushLog(p.core.Log)
		}
	}
}

// unknownAppID replaces app IDs that match no key.
const unknownAppID = "unknown"

// Denied records an authentication failure for appID, or an authorization failure for caller, that
// occurred outside the engine. It does not retain appID.
func (p *Service) Denied(appID []byte, caller core.Caller) {
	if caller == (core.Caller{}) {
		p.Attempts.unauthorized.record(p.knownAppID(appID))
		return
	}
	p.Attempts.forbidden.record(p.keyName(caller))
}

// knownAppID returns an app ID that is safe to log. An unknown one may be a secret sent in the
// wrong header.
func (p *Service) knownAppID(appID []byte) string {
	if k, ok := p.core.Catalog.View().KeyByAppID(appID); ok {
		return k.AppID
	}
	if len(appID) == 0 {
		return ""
	}
	return unknownAppID
}

// RedemptionRefused counts a redemption rejected with the given error key before it reached the
// engine.
func (p *Service) RedemptionRefused(key string) {
	if c := p.redemption.Metrics.ByKey[key]; c != nil {
		c.Inc()
	}
}

// UnknownCode counts a request for a nonexistent code.
func (p *Service) UnknownCode(c *core.Call) {
	key := p.keyName(c.Caller)
	p.Attempts.unknownCodes.record(key)
	p.Attempts.Keys.record(key)
}

func (p *Service) keyName(c core.Caller) string {
	if k := p.core.Catalog.View().Key(c.Key); k != nil {
		return k.ID
	}
	return "" // the embedding program
}

// guessers counts unknown codes by API key ID.
type guessers struct {
	mu sync.Mutex
	by map[string]uint64 // guarded by mu; at most attemptersMax
}

func (g *guessers) record(key string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if _, tracked := g.by[key]; tracked || len(g.by) < attemptersMax {
		if g.by == nil {
			g.by = map[string]uint64{}
		}
		g.by[key]++
	}
}

// Top returns the keys with the highest counts, or one unnamed entry if there are none.
func (g *guessers) Top() map[string]uint64 {
	g.mu.Lock()
	defer g.mu.Unlock()
	if len(g.by) == 0 {
		return map[string]uint64{"": 0}
	}
	keys := slices.SortedFunc(maps.Keys(g.by), func(a, b string) int { return cmp.Or(cmp.Compare(g.by[b], g.by[a]), cmp.Compare(a, b)) })
	out := map[string]uint64{}
	for _, key := range keys[:min(len(keys), TopSeriesMax)] {
		out[key] = g.by[key]
	}
	return out
}

// TopSeriesMax bounds the per-key and per-campaign metric series.
const TopSeriesMax = 20
