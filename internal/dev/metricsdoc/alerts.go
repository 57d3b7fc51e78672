package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/scrip-engine/scrip/packaging/monitoring"
)

type alertRules struct {
	Groups []struct {
		Rules []struct {
			Alert       string
			Expr        string
			Labels      struct{ Severity string }
			Annotations struct{ Summary, Action string }
		}
	}
}

// renderAlerts writes the table of alerts.
func renderAlerts() (string, error) {
	var all alertRules
	if err := yaml.Unmarshal(monitoring.Alerts, &all); err != nil {
		return "", fmt.Errorf("alerts.yaml: %w", err)
	}
	var b strings.Builder
	for _, group := range all.Groups {
		for _, r := range group.Rules {
			a := r.Annotations
			if r.Alert == "" || a.Summary == "" || a.Action == "" || r.Labels.Severity == "" {
				return "", fmt.Errorf("the alert %q lacks a summary, an action or a severity", r.Alert)
			}
			fmt.Fprintf(&b, "| [%s](../operations/runbooks.md#%s) | %s | %s | %s |\n",
				r.Alert, strings.ToLower(r.Alert), r.Labels.Severity, alertValue.ReplaceAllString(a.Summary, "a moment"), a.Action)
		}
	}
	return b.String(), nil
}

// alertValue matches a template expression in a summary.
var alertValue = regexp.MustCompile(`\{\{[^}]*\}\}`)

var metricName = regexp.MustCompile(`scrip_\w+`)

// validateAlerts reports unregistered metrics used by alerts or the dashboard. Such alerts would never
// fire.
func validateAlerts(families []family) (errs []error) {
	referenced := metricName.FindAllString(string(monitoring.Alerts)+string(monitoring.Dashboard), -1)
	slices.Sort(referenced)
	for _, name := range slices.Compact(referenced) {
		registered := func(f family) bool {
			return f.name == name || f.kind == "histogram" && slices.Contains([]string{f.name + "_bucket", f.name + "_sum", f.name + "_count"}, name)
		}
		if !slices.ContainsFunc(families, registered) {
			errs = append(errs, fmt.Errorf("an alert or the dashboard asks for %s, which is not registered", name))
		}
	}
	return errs
}
