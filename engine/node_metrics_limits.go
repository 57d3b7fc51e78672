package engine

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// limitDescs describes the gauges of docs/reference/limits.md.
type limitDescs struct {
	used, max *prometheus.Desc
}

func describeLimits(desc func(subsystem, name, help string, labels ...string) *prometheus.Desc) limitDescs {
	return limitDescs{
		used: desc("limit", "used", "Used part of a limit, in objects or bytes.", "limit", "project"),
		max:  desc("limit", "max", "Maximum of a limit, in objects or bytes.", "limit", "project"),
	}
}

func (d limitDescs) collect(gauge gaugeFunc, e *Engine, v catalog.View) {
	report := func(q catalog.QuotaUsage, project string) {
		gauge(d.used, float64(q.Used), string(q.Quota), project)
		gauge(d.max, float64(q.Max), string(q.Quota), project)
	}

	for _, q := range v.Quotas(0) {
		if q.Quota != catalog.QuotaLiveTiers {
			report(q, "")
		}
	}

	for _, p := range v.Projects() {
		report(e.tierUsage(v, p.Ordinal), p.Name)
	}

	erasures, erasuresMax := e.node.Erasures.Usage()
	report(catalog.QuotaUsage{Quota: "erasures", Used: erasures, Max: erasuresMax}, "")
}

func (e *Engine) tierUsage(v catalog.View, project uint32) catalog.QuotaUsage {
	for _, q := range v.Quotas(project) {
		if q.Quota == catalog.QuotaLiveTiers {
			return q
		}
	}

	// Before format 6, every tier counts.
	stored := v.CountDocuments(project, catalog.DocumentTier)

	return catalog.QuotaUsage{Quota: catalog.QuotaLiveTiers, Used: int64(stored), Max: catalog.LiveTiersMax}
}
