package monitoring

import (
	"os"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"
)

func TestEveryAlertHasARunbook(t *testing.T) {
	t.Parallel()
	const path = "docs/operations/runbooks.md"
	page, err := os.ReadFile("../../" + path)
	if err != nil {
		t.Fatal(err)
	}
	var file struct {
		Groups []struct {
			Rules []struct {
				Alert       string
				Annotations map[string]string
			}
		}
	}
	if err := yaml.Unmarshal(Alerts, &file); err != nil {
		t.Fatal(err)
	}
	alerts := 0
	for _, group := range file.Groups {
		for _, rule := range group.Rules {
			alerts++
			url := rule.Annotations["runbook_url"]
			if !strings.HasPrefix(url, "https://") || !strings.HasSuffix(url, path+"#"+strings.ToLower(rule.Alert)) {
				t.Errorf("%s: runbook_url is %q", rule.Alert, url)
			}
			if !strings.Contains(string(page), "\n### "+rule.Alert+"\n") {
				t.Errorf("%s has no section in %s", rule.Alert, path)
			}
			if strings.Contains(rule.Annotations["action"], "](") {
				t.Errorf("%s: pagers cannot open the Markdown link in its action", rule.Alert)
			}
		}
	}
	if runbooks := strings.Count(string(page), "\n### Scrip"); runbooks != alerts {
		t.Errorf("%d runbooks for %d alerts", runbooks, alerts)
	}
}
