//go:build system

package test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/scrip-engine/scrip/packaging/monitoring"
)

// Without this an alert that nobody has seen fire is trusted, and a panel of the dashboard shows
// an error.
func TestSystemAlerts(t *testing.T) {
	t.Parallel()
	promtool, err := filepath.Abs("../bin/system/usr/bin/promtool")
	if err != nil {
		t.Fatal(err)
	}
	said(t, promtool, "test", "rules", "../packaging/monitoring/alerts_test.yaml")
	tests, err := os.ReadFile("../packaging/monitoring/alerts_test.yaml")
	if err != nil {
		t.Fatal(err)
	}
	alerts := regexp.MustCompile(`alert: (\w+)`).FindAllStringSubmatch(string(monitoring.Alerts), -1)
	for _, alert := range alerts {
		if !strings.Contains(string(tests), "alertname: "+alert[1]+"\n") {
			t.Errorf("no test fires %s", alert[1])
		}
	}

	// promtool reads queries only as rules.
	var board struct {
		Panels []struct {
			Title   string
			Targets []struct{ Expr string }
		}
	}
	if err := json.Unmarshal(monitoring.Dashboard, &board); err != nil {
		t.Fatal(err)
	}
	type rule struct{ Record, Expr string }
	var rules []rule
	for _, panel := range board.Panels {
		for _, target := range panel.Targets {
			expr := strings.NewReplacer("$__rate_interval", "5m", "$instance", ".*").Replace(target.Expr)
			rules = append(rules, rule{Record: "panel:" + string(rune('a'+len(rules)%26)) + strings.Repeat("x", len(rules)/26), Expr: expr})
		}
	}
	text, err := yaml.Marshal(map[string]any{"groups": []any{map[string]any{"name": "dashboard", "rules": rules}}})
	if err != nil || len(rules) < 20 {
		t.Fatalf("%d queries, %v", len(rules), err)
	}
	file := filepath.Join(t.TempDir(), "dashboard.yaml")
	if err := os.WriteFile(file, text, 0o600); err != nil {
		t.Fatal(err)
	}
	said(t, promtool, "check", "rules", file)
}
