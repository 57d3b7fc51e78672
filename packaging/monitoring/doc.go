// Package monitoring embeds Scrip's alert rules and dashboard for tests and documentation
// generators.
package monitoring

import _ "embed" // for go:embed

var (
	// Alerts holds the Prometheus alerting rules.
	//go:embed alerts.yaml
	Alerts []byte
	// Dashboard holds the Grafana dashboard.
	//go:embed dashboard.json
	Dashboard []byte
)
