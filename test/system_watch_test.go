//go:build system

package test

import (
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/packaging/monitoring"
)

// watch has Prometheus read the nodes' metrics by the alert rules that come with Scrip. No rule waits
// before it fires, and some are about less: see impatient.
func (s *shift) watch(nodes ...string) {
	s.t.Helper()
	dir := s.t.TempDir()
	program, err := filepath.Abs("../bin/system/usr/bin/prometheus")
	if err != nil {
		s.t.Fatal(err)
	}
	var targets []string
	for _, node := range nodes {
		targets = append(targets, strings.TrimPrefix(s.ops(node), "http://"))
	}
	config, err := json.Marshal(map[string]any{ // JSON is YAML too
		"global":         map[string]string{"scrape_interval": "1s", "scrape_timeout": "1s", "evaluation_interval": "1s"},
		"rule_files":     []string{"alerts.yaml"},
		"scrape_configs": []any{map[string]any{"job_name": "scrip", "static_configs": []any{map[string]any{"targets": targets}}}},
	})
	if err != nil {
		s.t.Fatal(err)
	}
	for name, text := range map[string]string{"prometheus.yaml": string(config), "alerts.yaml": impatient(s.t)} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			s.t.Fatal(err)
		}
	}
	cmd := exec.Command(program, "--config.file", filepath.Join(dir, "prometheus.yaml"), "--storage.tsdb.path", filepath.Join(dir, "data"),
		"--web.listen-address", s.port("prometheus"), "--log.level", "warn")
	cmd.Env, cmd.Stderr = environment(), s.log
	if err := cmd.Start(); err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() {
		if err := cmd.Process.Kill(); err != nil {
			s.t.Error(err)
		}
		_ = cmd.Wait() // it was killed
	})
	// A counter that had grown before it was first read has not grown for an alert.
	eventually(s.t, "Prometheus to have read all nodes", func() bool {
		var said struct{ Data struct{ Result []any } }
		s.get("http://"+s.port("prometheus")+"/api/v1/query?query=scrip_engine_state%7Bstate%3D%22ready%22%7D", func(r io.Reader) error { return json.NewDecoder(r).Decode(&said) })
		return len(said.Data.Result) == len(nodes)
	})
}

// impatient are the alert rules for who cannot wait for hours, or guess thousands of codes.
func impatient(t *testing.T) string {
	t.Helper()
	text := regexp.MustCompile(`(?m)^ +for: .*\n`).ReplaceAllString(string(monitoring.Alerts), "")
	for was, is := range map[string]string{
		"backup_time_seconds > 26 * 3600": "backup_time_seconds > 5",
		"backup_behind_seconds > 300":     "backup_behind_seconds > 15",
		"sink_lag_seconds > 300":          "sink_lag_seconds > 3",
		"webhook_lag_seconds > 900":       "webhook_lag_seconds > 3",
		"consumer_lag_seconds > 60":       "consumer_lag_seconds > 3",
		"mail_lag_seconds > 600":          "mail_lag_seconds > 1",
		"> 50 * 3600":                     "> 1",
		"unknown_codes_total[5m])) > 10":  "unknown_codes_total[5m])) > 0.1",
		"unauthorized_total[5m]) > 10":    "unauthorized_total[5m]) > 0.1",
		"too_many_requests\"}[5m])) > 1":  "too_many_requests\"}[5m])) > 0.01",
		"busy_seconds_total[5m])) > 0.8":  "busy_seconds_total[5m])) > 0.001",
		"jobs_retries_total[10m]) > 60":   "jobs_retries_total[10m]) > 0",
	} {
		if !strings.Contains(text, was) {
			t.Fatalf("no rule has %q any more", was)
		}
		text = strings.Replace(text, was, is, 1)
	}
	return text
}

// fires waits until all of these alerts call for help.
func (s *shift) fires(alerts ...string) {
	s.t.Helper()
	s.firesWhile(func() {}, alerts...)
}

// firesWhile does something again and again meanwhile.
func (s *shift) firesWhile(again func(), alerts ...string) {
	s.t.Helper()
	eventually(s.t, "to be called by "+strings.Join(alerts, ", "), func() bool {
		again()
		var said struct {
			Data struct {
				Alerts []struct {
					Labels map[string]string
					State  string
				}
			}
		}
		s.get("http://"+s.port("prometheus")+"/api/v1/alerts", func(r io.Reader) error { return json.NewDecoder(r).Decode(&said) })
		return !slices.ContainsFunc(alerts, func(name string) bool {
			for _, a := range said.Data.Alerts {
				if a.Labels["alertname"] == name && a.State == "firing" {
					return false
				}
			}
			return true
		})
	})
}

// Without it: an alert is added, and nobody has seen that its fault makes it fire.
func TestSystemEachAlertHasItsFault(t *testing.T) {
	files, err := filepath.Glob("system_*_test.go")
	if err != nil {
		t.Fatal(err)
	}
	fired := ""
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if file != "system_watch_test.go" {
			fired += string(text)
		}
	}
	for _, alert := range regexp.MustCompile(`alert: (\w+)`).FindAllStringSubmatch(string(monitoring.Alerts), -1) {
		if !strings.Contains(fired, `"`+alert[1]+`"`) {
			t.Errorf("%s: a fault of a test has to make it fire", alert[1])
		}
	}
}
