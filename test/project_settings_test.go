//go:build e2e

package test

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// settingRow captures a setting and, if it is a literal, its default.
var settingRow = regexp.MustCompile("(?m)^\\| `([a-z_.]+)` \\| (?:`([^`]+)` \\|)?")

func TestProjectSettingsReference(t *testing.T) {
	t.Parallel()

	page, err := os.ReadFile("../docs/reference/project-settings.md")
	if err != nil {
		t.Fatal(err)
	}
	documented := map[string]string{}
	for _, row := range settingRow.FindAllStringSubmatch(string(page), -1) {
		documented[row[1]] = row[2]
	}

	for name, actual := range newProjectSettings(t) {
		stated, found := documented[name]
		delete(documented, name)

		if actual == nil {
			actual = "null"
		}
		switch {
		case !found:
			t.Errorf("%s is not documented", name)
		case stated != "" && stated != fmt.Sprint(actual):
			t.Errorf("%s defaults to %v, but the page has %s", name, actual, stated)
		}
	}

	for name := range documented {
		t.Errorf("%s is not a setting", name)
	}
}

// newProjectSettings returns a new project's value for each field of an update, by dotted path.
func newProjectSettings(t *testing.T) map[string]any {
	t.Helper()

	s := start(t, t.TempDir())
	project, err := clientOf(t, s.url, s.transport(), client.Retry{Attempts: 1}).Project(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	encoded, err := json.Marshal(project)
	if err != nil {
		t.Fatal(err)
	}
	var values map[string]any
	if err := json.Unmarshal(encoded, &values); err != nil {
		t.Fatal(err)
	}

	settings := map[string]any{}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[wire.ProjectUpdate]()) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")

		group, isGroup := values[name].(map[string]any)
		if !isGroup || name == "stacking_rules" { // which have their own page
			settings[name] = values[name]
			continue
		}
		for member, value := range group {
			settings[name+"."+member] = value
		}
	}

	return settings
}
