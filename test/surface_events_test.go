//go:build e2e

package test

import (
	"encoding/json"
	"os"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/scrip-engine/scrip/wire"
)

// fitEvents holds every event that the stories before it have made against its schema in docs, and wants one of each type.
// It returns the cursor behind them.
func fitEvents(s *surface) (cursor string) {
	s.Helper()
	schemas, seen := eventSchemas(s), map[string]bool{}
	for more := true; more; {
		status, answer := s.send("GET", "/v1/events?limit=100&cursor="+cursor, "", "")
		var page struct {
			Data    []any  `json:"data"`
			Next    string `json:"next_cursor"`
			HasMore bool   `json:"has_more"`
		}
		if err := json.Unmarshal([]byte(answer), &page); err != nil || status != 200 {
			s.Fatalf("%d %s", status, answer)
		}
		for _, event := range page.Data {
			kind, _ := event.(map[string]any)["type"].(string)
			if schemas[kind] == nil {
				s.Errorf("no schema of %s: enter it in internal/delivery/eventtypes", kind)
			} else if err := schemas[kind].Validate(event); err != nil {
				s.Errorf("%v\nof %v. If the event is right, internal/delivery/eventtypes is wrong", err, event)
			}
			seen[kind] = true
		}
		cursor, more = page.Next, page.HasMore
	}
	// The first takes a queue: engine/internal/events has its test. The others take a day: TestEventsOfTheDayHaveTheirFields.
	elsewhere := []string{wire.EventMessageRefused, wire.EventBirthday, wire.EventAbsence, wire.EventBalanceEnds, wire.EventPointsEnd, wire.EventCodeEnds}
	for _, kind := range wire.EventTypes() {
		if !seen[kind] && !slices.Contains(elsewhere, kind) {
			s.Errorf("no story has made an event %s", kind)
		}
	}
	return cursor
}

// eventSchemas reads docs/events.schema.json. What it does not describe is not allowed here: receivers ignore it, and we forgot it.
func eventSchemas(s *surface) map[string]*jsonschema.Schema {
	s.Helper()
	text, err := os.ReadFile("../docs/events.schema.json")
	s.ok(err)
	document, err := jsonschema.UnmarshalJSON(strings.NewReader(string(text)))
	s.ok(err)
	defs := document.(map[string]any)["$defs"].(map[string]any)
	for _, def := range defs {
		event := def.(map[string]any)
		event["additionalProperties"] = false
		event["properties"].(map[string]any)["data"].(map[string]any)["additionalProperties"] = false
	}
	compiler := jsonschema.NewCompiler()
	compiler.AssertFormat()
	s.ok(compiler.AddResource("mem:///events.json", document))
	all := map[string]*jsonschema.Schema{}
	for kind := range defs {
		all[kind], err = compiler.Compile("mem:///events.json#/$defs/" + kind)
		s.ok(err)
	}
	return all
}
