package bootstraptest

import (
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
)

// Gathered returns a metric's values by label. For a histogram it returns the count.
func Gathered(t testing.TB, reg prometheus.Gatherer, name string) map[string]float64 {
	t.Helper()
	families, err := reg.Gather()
	if err != nil {
		t.Fatal(err)
	}
	out := map[string]float64{}
	for _, f := range families {
		if f.GetName() != name {
			continue
		}
		for _, m := range f.GetMetric() {
			var labels []string
			for _, l := range m.GetLabel() {
				labels = append(labels, l.GetValue())
			}
			out[strings.Join(labels, " ")] = m.GetGauge().GetValue() + m.GetCounter().GetValue() + float64(m.GetHistogram().GetSampleCount())
		}
	}
	return out
}

// MetricsOf registers the metrics of one node of a cluster.
func MetricsOf(node string, reg prometheus.Registerer) func(*bootstrap.Config) {
	return func(cfg *bootstrap.Config) {
		if cfg.Membership.Node == node {
			cfg.Registerer = reg
		}
	}
}
