package httpapi

import (
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// isFilter matches list filter parameters in both documented forms:
// filters[field][conditions][$is][0] and [filters][field][conditions][$is].
func isFilter(name string) bool {
	return strings.HasPrefix(name, "filters") || strings.HasPrefix(name, "[filters]") || strings.HasPrefix(name, "updated_at[")
}

type filterField struct {
	Conditions map[string][]string `json:"conditions"`
}

// filters converts query filters to their JSON form, which the engine validates.
func (q *query) filters(p *queries.Page) {
	if !q.unread {
		return
	}
	q.err, q.unread = nil, false
	updated := filterField{map[string][]string{}}
	if after := q.instant("updated_at[after]"); after != 0 {
		updated.Conditions["$after"] = []string{(after - 1).String()} // inclusive
	}
	if before := q.instant("updated_at[before]"); before != 0 {
		updated.Conditions["$before"] = []string{before.String()}
	}
	if len(updated.Conditions) > 0 {
		q.addFilter(p, map[string]any{"updated_at": updated})
	}
	if encoded := q.text("filters"); encoded != "" { // as JSON in one parameter
		if encoded[0] != '{' || !json.Valid([]byte(encoded)) {
			q.fail(wire.KeyInvalidQueryParams, "filters", "filters must be an object, such as filters[code][conditions][$is]=A")
		}
		p.AddFilter(encoded)
		return
	}
	object := map[string]any{}
	for key, value := range q.args.All() {
		if name := string(key); isFilter(name) && !strings.HasPrefix(name, "updated_at[") {
			q.addCondition(object, name, string(value))
		}
	}
	if len(object) > 0 {
		q.addFilter(p, object)
	}
}

func (q *query) addFilter(p *queries.Page, object map[string]any) {
	text, err := json.Marshal(object)
	if err != nil {
		q.fail(wire.KeyInvalidQueryParams, "filters", "filters cannot be read")
	}
	p.AddFilter(string(text))
}

func (q *query) addCondition(object map[string]any, name, value string) {
	parts := filterPath(name)
	switch {
	case len(parts) == 1 && parts[0] == "junction":
		object["junction"] = value
		return
	case len(parts) == 2 && strings.HasPrefix(parts[1], "$"): // filters[active][$enabled]
		parts = []string{parts[0], "conditions", parts[1]}
	case len(parts) < 3 || len(parts) > 4 || parts[1] != "conditions":
		q.fail(wire.KeyInvalidQueryParams, name, "must be like filters[code][conditions][$is]=A, or filters[junction]=or")
		return
	}
	nested, ok := object[parts[0]].(filterField)
	if !ok {
		nested = filterField{map[string][]string{}}
		object[parts[0]] = nested
	}
	nested.Conditions[parts[2]] = append(nested.Conditions[parts[2]], value)
}

// filterPath splits the name of a filter parameter into its segments. The first is the field.
func filterPath(name string) []string {
	path := strings.TrimPrefix(strings.TrimPrefix(strings.TrimSuffix(name, "]"), "["), "filters")
	return strings.Split(strings.TrimLeft(path, "]["), "][")
}
