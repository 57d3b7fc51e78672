package test

import (
	"maps"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

func TestLimitsPageListsEveryGauge(t *testing.T) {
	reg := prometheus.NewRegistry()
	w := newWorld(t, 1, func(c *Config) { c.Registerer = reg })

	page, err := os.ReadFile("../../docs/reference/limits.md")
	w.ok(err)

	documented, enforced := map[string]float64{}, map[string]float64{}

	for _, row := range regexp.MustCompile("(?m)^[|] `([a-z_]+)` [|] ([0-9,]+)( MiB)? [|]").FindAllStringSubmatch(string(page), -1) {
		documented[row[1]], err = strconv.ParseFloat(strings.ReplaceAll(row[2], ",", ""), 64)
		w.ok(err)

		if row[3] != "" {
			documented[row[1]] *= 1 << 20
		}
	}

	for labels, limit := range gathered(t, reg, "scrip_limit_max") {
		enforced[strings.Fields(labels)[0]] = limit
	}

	if len(enforced) == 0 || !maps.Equal(documented, enforced) {
		t.Errorf("documented limits = %v, want %v", documented, enforced)
	}
}

func TestLimitGaugeFallsWhenAPromotionExpires(t *testing.T) {
	reg := prometheus.NewRegistry()
	w := newWorld(t, 1, func(c *Config) { c.Registerer = reg })

	end := w.clock.Now().Add(time.Minute).UTC().Format(time.RFC3339)
	w.shop().Campaign(`{"name":"Sale","campaign_type":"PROMOTION","expiration_date":"` + end + `",
		"promotion":{"tiers":[{"name":"Tier","action":{"discount":{"type":"PERCENT","percent_off":10}}}]}}`)

	for _, want := range []float64{1, 0} {
		if got := gathered(t, reg, "scrip_limit_used")["promotion_tiers default"]; got != want {
			t.Errorf("live tiers = %v, want %v", got, want)
		}

		w.clock.Advance(time.Minute)
	}
}
