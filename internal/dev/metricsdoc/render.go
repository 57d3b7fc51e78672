package main

import (
	"bytes"
	"fmt"
	"strings"
)

const intro = `# Metrics

<!-- Written by internal/dev/metricsdoc; run go generate ./... instead of editing. -->

The ops port serves these metrics at ` + "`/metrics`" + `, along with the standard Go and process metrics. Times are in
seconds and sizes in bytes. No label contains a code or customer. A route's series appear with its first request.
See [Monitoring](../operations/monitoring.md) for setup and the key metrics.

## Alerts

These rules are defined in [alerts.yaml](../../packaging/monitoring/alerts.yaml). Each links to its runbook.

| alert | severity | condition | first step |
| --- | --- | --- | --- |
`

const labelsHeading = `
## Labels

| label | values |
| --- | --- |
`

func render(families []family) ([]byte, error) {
	alerts, err := renderAlerts()
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	b.WriteString(intro + alerts + labelsHeading)
	for _, name := range labelNames(families) {
		fmt.Fprintf(&b, "| `%s` | %s |\n", name, allowedLabels[name])
	}
	subsystem := ""
	for _, f := range families {
		if r := strings.Split(f.name, "_")[1]; r != subsystem {
			subsystem = r
			fmt.Fprintf(&b, "\n## %s\n\n| name | type | unit | labels | meaning |\n| --- | --- | --- | --- | --- |\n", subsystem)
		}
		labels := ""
		if len(f.labels) > 0 {
			labels = "`" + strings.Join(f.labels, "`, `") + "`"
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s | %s |\n", f.name, f.kind, unit(f.name), labels, strings.ReplaceAll(f.help, "|", `\|`))
	}
	return b.Bytes(), nil
}
