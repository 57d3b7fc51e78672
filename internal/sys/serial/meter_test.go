package serial

import (
	"runtime/pprof"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

func TestMeterCountsOnlyWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		registry := prometheus.NewPedanticRegistry()
		logs, applies := NewMeters(Log), NewMeters(Apply)
		registry.MustRegister(logs, applies)

		log, apply := logs.For("shard-0"), applies.For("shard-0")
		pass := func(seconds time.Duration) { <-time.After(seconds * time.Second) }

		apply.Start()
		pass(2)
		apply.Yield()
		pass(1)
		apply.Stop()

		pass(100)

		log.Start()
		pass(5)
		log.Exclude(4 * time.Second)
		log.Stop()

		families, err := registry.Gather()
		if err != nil || len(families) != 1 {
			t.Fatalf("%d families, error %v, want one", len(families), err)
		}

		got := map[string]float64{}
		for _, metric := range families[0].GetMetric() {
			got[metric.GetLabel()[0].GetValue()] = metric.GetCounter().GetValue()
		}

		if got["apply"] != 3 || got["log"] != 1 {
			t.Errorf("busy seconds = %v, want 3 for apply and 1 for log", got)
		}
	})
}

func TestMeterLabelsOnlyWork(t *testing.T) {
	isLabeled := func() bool {
		var profile strings.Builder
		if err := pprof.Lookup("goroutine").WriteTo(&profile, 1); err != nil {
			t.Fatal(err)
		}

		return strings.Contains(profile.String(), `"serial":"views"`)
	}

	meter := NewMeters(Views).For("shard-0")

	meter.Start()
	if !isLabeled() {
		t.Error("work has no label")
	}

	meter.Stop()
	if isLabeled() {
		t.Error("the label outlasts the work")
	}
}
