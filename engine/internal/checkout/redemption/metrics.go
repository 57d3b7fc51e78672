package redemption

import (
	"errors"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/wire"
)

// metrics counts results. Labels are bounded: error keys, never codes, campaigns or customers.
type metrics struct {
	succeeded, replayed prometheus.Counter
	ByKey               map[string]prometheus.Counter
	Rollbacks, Returns  prometheus.Counter
	RulesUnanswered     prometheus.Counter
	SoldBeyondLimit     prometheus.Counter
	overLimit           recentOverLimit
	// Stages of one redemption, which add up to the duration of Redeem.
	evaluate, Commit, reply prometheus.Observer
}

// StageBuckets range from a memory lookup to the log's timeout.
var StageBuckets = prometheus.ExponentialBuckets(2e-6, 2, 23)

func newMetrics(reg prometheus.Registerer) *metrics {
	if reg == nil {
		reg = prometheus.NewRegistry()
	}
	outcomes := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "scrip_engine_redemptions_total",
		Help: "Redemption requests by outcome: succeeded, replayed, or the error key.",
	}, []string{"outcome"})
	m := &metrics{
		ByKey: map[string]prometheus.Counter{},
		Rollbacks: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "scrip_engine_rollbacks_total", Help: "Rollbacks that succeeded, including replays."}),
		Returns: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "scrip_engine_returns_total", Help: "Returns that succeeded, including replays."}),
	}
	m.RulesUnanswered = prometheus.NewCounter(prometheus.CounterOpts{Name: "scrip_engine_rules_unanswered_total",
		Help: "Validation rules that could not be evaluated (unanswered) and so declined a code: order data is missing, or a newer version wrote the rule."})
	m.SoldBeyondLimit = prometheus.NewCounter(prometheus.CounterOpts{Name: "scrip_engine_sold_beyond_limit_total",
		Help: "Uses of a code or gift card that a shop reported beyond its limit or balance, or that otherwise could not be redeemed in full. Retries are not counted."})
	m.succeeded, m.replayed = outcomes.WithLabelValues("succeeded"), outcomes.WithLabelValues("replayed")
	for _, k := range wire.Keys() {
		m.ByKey[k.Key] = outcomes.WithLabelValues(k.Key)
	}
	stages := prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name: "scrip_engine_stage_seconds",
		Help: "Seconds per redemption stage: evaluate (lookup, evaluation, read index), " +
			"commit (queue, log and apply; see scrip_raftstore_*_seconds), reply (rendering).",
		Buckets: StageBuckets,
	}, []string{"stage"})
	m.evaluate, m.Commit, m.reply = stages.WithLabelValues("evaluate"), stages.WithLabelValues("commit"), stages.WithLabelValues("reply")
	reg.MustRegister(outcomes, m.Rollbacks, m.Returns, m.RulesUnanswered, m.SoldBeyondLimit, stages)
	return m
}

func (m *metrics) redeemed(replayed bool) {
	if replayed {
		m.replayed.Inc()
		return
	}
	m.succeeded.Inc()
}

// stages records evaluation and commit latency. Local declines and replays have no commit.
func (m *metrics) stages(r *Redemption, decided time.Time) {
	m.evaluate.Observe((decided.Sub(r.began) - r.committing).Seconds())
	if r.committing > 0 {
		m.Commit.Observe(r.committing.Seconds())
	}
}

// replied records rendering latency.
func (m *metrics) replied(decided time.Time) { m.reply.Observe(time.Since(decided).Seconds()) }

// countError counts an error and returns it.
func (m *metrics) countError(err error) error {
	if e, ok := errors.AsType[*wire.Error](err); ok {
		if c := m.ByKey[e.Key]; c != nil {
			c.Inc()
		}
	}
	return err
}
