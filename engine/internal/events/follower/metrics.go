package follower

import (
	"errors"
	"sync"

	"github.com/prometheus/client_golang/prometheus"
)

// lagCollector reports the lag of an engine's groups.
type lagCollector struct {
	lag *prometheus.Desc

	mu     sync.Mutex
	groups []*Group
}

// registerLag adds a group to the registry's collector, which the first group creates. reg may be nil.
func registerLag(reg prometheus.Registerer, g *Group) {
	const help = "Age in seconds of the oldest record that a journal consumer has not processed, excluding configured delays. Reported by the leader."

	if reg == nil {
		return
	}

	m := &lagCollector{lag: prometheus.NewDesc("scrip_engine_consumer_lag_seconds", help, []string{"consumer"}, nil)}

	var registered prometheus.AlreadyRegisteredError
	if err := reg.Register(m); errors.As(err, &registered) {
		m = registered.ExistingCollector.(*lagCollector)
	} else if err != nil {
		panic(err) // like MustRegister
	}

	m.mu.Lock()
	defer m.mu.Unlock()

	m.groups = append(m.groups, g)
}

// Describe implements prometheus.Collector.
func (m *lagCollector) Describe(descs chan<- *prometheus.Desc) { descs <- m.lag }

// Collect implements prometheus.Collector.
func (m *lagCollector) Collect(metrics chan<- prometheus.Metric) {
	m.mu.Lock()
	defer m.mu.Unlock()

	for _, g := range m.groups {
		metrics <- prometheus.MustNewConstMetric(m.lag, prometheus.GaugeValue, g.lag().Seconds(), g.config.Name)
	}
}

// NewAbandonedCounter returns the counter of the effects that a consumer gives up. reg may be nil.
func NewAbandonedCounter(reg prometheus.Registerer, consumer string) prometheus.Counter {
	total := prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "scrip_engine_consumer_abandoned_total",
		Help: "Credits, reversals, rewards, sold cards and messages that a journal consumer abandoned after a permanent rejection.",
	}, []string{"consumer"})

	if reg == nil {
		return total.WithLabelValues(consumer)
	}

	var registered prometheus.AlreadyRegisteredError
	if err := reg.Register(total); errors.As(err, &registered) {
		total = registered.ExistingCollector.(*prometheus.CounterVec)
	} else if err != nil {
		panic(err) // like MustRegister
	}

	return total.WithLabelValues(consumer)
}
