// Package monitoring embeds Scrip's alert rules and dashboard for tests and documentation
// generators.
package monitoring

import _ "embed" // for the two files

var (
	// Alerts are rules for Prometheus.
	//go:embed alerts.yaml
	Alerts []byte
	// Dashboard is for Grafana.
	//go:embed dashboard.json
	Dashboard []byte
)
