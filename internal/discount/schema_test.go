package discount

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a member of metadata is refused that the schema allows, or the error names
// another.
func TestSchema(t *testing.T) {
	inner, err := ReadSchema(wire.Raw(`{"city":{"type":"string"}}`), true)
	if err != nil {
		t.Fatal(err)
	}
	f := func(property, value, want string) {
		t.Helper()
		s, err := ReadSchema(wire.Raw(`{"a":`+property+`}`), false)
		if err != nil {
			t.Fatal(err)
		}
		metadata := wire.Raw(`{"a":` + value + `}`)
		if value == "" {
			metadata = wire.Raw(`{"b":1}`)
		}
		input := ""
		if err := s.Check("metadata", metadata, func(string) *Schema { return inner }); err != nil {
			input = err.Error()
		}
		if want == "" && input != "" || !strings.Contains(input, want) {
			t.Errorf("%s of %s: %q, want %q", value, property, input, want)
		}
	}
	f(`{"type":"string"}`, `"x"`, "")
	f(`{"type":"string"}`, `7`, "metadata.a must be a string")
	f(`{"type":"string"}`, ``, "metadata.a is required")
	f(`{"type":"string"}`, `null`, "required")
	f(`{"type":"string","optional":true}`, `null`, "")
	f(`{"type":"string","deleted":true}`, `7`, "")
	f(`{"type":"string","min_length":2,"max_length":3}`, `"ü"`, "at least 2")
	f(`{"type":"string","min_length":2,"max_length":3}`, `"üüü"`, "")
	f(`{"type":"string","max_length":3}`, `"üüüü"`, "at most 3")
	f(`{"type":"string","exact_length":3}`, `"üü"`, "must have 3")
	f(`{"type":"string","eq":["S","M"]}`, `"M"`, "")
	f(`{"type":"string","eq":["S","M"]}`, `"L"`, "not one of the values")
	f(`{"type":"string","array":true}`, `["x","y"]`, "")
	f(`{"type":"string","array":true}`, `["x",7]`, "metadata.a[1] must be a string")
	f(`{"type":"string","array":true}`, `"x"`, "must be a list")
	f(`{"type":"number"}`, `1e3`, "")
	f(`{"type":"number"}`, `"1"`, "must be a number")
	f(`{"type":"number","gte":1.5,"lt":2}`, `1.50`, "")
	f(`{"type":"number","gte":1.5,"lt":2}`, `2`, "less than 2")
	f(`{"type":"number","gte":1.5}`, `1.49`, "at least 1.5")
	f(`{"type":"number","gt":1.5}`, `1.5`, "more than 1.5")
	f(`{"type":"number","lte":-1}`, `0`, "at most -1")
	f(`{"type":"number","ne":[3]}`, `3.0`, "not one of the values")
	f(`{"type":"boolean"}`, `true`, "")
	f(`{"type":"boolean"}`, `"true"`, "true or false")
	f(`{"type":"date"}`, `"2026-02-29"`, "must be a date")
	f(`{"type":"date"}`, `"2024-02-29"`, "")
	f(`{"type":"datetime"}`, `"2024-02-29T10:00:00+01:00"`, "")
	f(`{"type":"datetime"}`, `"10:00"`, "must be a timestamp")
	f(`{"type":"image_url"}`, `"https://shop.example/a.png"`, "")
	f(`{"type":"image_url"}`, `"javascript:alert(1)"`, "must be a URL")
	f(`{"type":"geopoint"}`, `"48.40, 9.99"`, "")
	f(`{"type":"geopoint"}`, `"98.40, 9.99"`, "latitude")
	f(`{"type":"object"}`, `{"any":1}`, "")
	f(`{"type":"object","object_type":"place"}`, `{"city":"Ulm"}`, "")
	f(`{"type":"object","object_type":"place"}`, `{"city":7}`, "metadata.a.city must be a string")
	f(`{"type":"object","object_type":"place"}`, `{"city":"Ulm","zip":1}`, "metadata.a.zip is not in")

	only, err := ReadSchema(wire.Raw(`{"size":{"type":"string","optional":true}}`), true)
	if err != nil {
		t.Fatal(err)
	}
	if err := only.Check("metadata", wire.Raw(`{"sizes":"M"}`), nil); err == nil || !strings.Contains(err.Error(), "did you mean size?") {
		t.Error(err)
	}
	for _, bad := range []string{`{"a":{"type":"text"}}`, `{"a":7}`, `{"a":{"type":"string","minimum":1}}`} {
		if _, err := ReadSchema(wire.Raw(bad), false); err == nil {
			t.Errorf("%s is a schema", bad)
		}
	}
}
