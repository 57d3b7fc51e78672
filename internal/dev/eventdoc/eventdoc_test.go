package main

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/scrip-engine/scrip/internal/delivery/eventtypes"
	"github.com/scrip-engine/scrip/wire"
)

const docs = "../../../docs"

// Without it the schemas are refused by the tools that they are for, or accept an event of one type as another.
func TestEachExampleFitsItsSchemaAlone(t *testing.T) {
	path, err := filepath.Abs(filepath.Join(docs, schemaFile))
	if err != nil {
		t.Fatal(err)
	}
	compiler := jsonschema.NewCompiler()
	compiler.AssertFormat()
	of := func(fragment string) *jsonschema.Schema {
		t.Helper()
		s, err := compiler.Compile("file://" + path + fragment)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	whole := of("")
	for _, kind := range eventtypes.All() {
		event := eventtypes.Test(&kind, "proj_1", time.UnixMilli(1_800_000_000_000))
		event.Cursor = "cur"
		value := asJSON(t, &event)
		if err := whole.Validate(value); err != nil {
			t.Errorf("%s: %v", kind.Name, err)
		}
		for _, name := range wire.EventTypes() {
			if err := of("#/$defs/" + name).Validate(value); (err == nil) != (name == kind.Name) {
				t.Errorf("an event %s as %s: %v", kind.Name, name, err)
			}
		}
		event.Data = wire.EventData{}
		if err := whole.Validate(asJSON(t, &event)); (err == nil) != (len(kind.Always) == 0) {
			t.Errorf("%s without data: %v", kind.Name, err)
		}
	}
}

func asJSON(t *testing.T, v any) any {
	t.Helper()
	text, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	value, err := jsonschema.UnmarshalJSON(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return value
}

// Without it a generator of pages or types stops at a reference that leads nowhere, or a way has not all events.
func TestAsyncAPIReferencesResolve(t *testing.T) {
	read := func(name string) (v any) {
		text, err := os.ReadFile(filepath.Join(docs, name))
		if err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(text, &v); err != nil {
			t.Fatal(name, err)
		}
		return v
	}
	document, schemas := read("asyncapi.json"), read(schemaFile)
	refs := map[string]int{}
	var walk func(v any)
	walk = func(v any) {
		switch v := v.(type) {
		case []any:
			for _, one := range v {
				walk(one)
			}
		case map[string]any:
			if ref, ok := v["$ref"].(string); ok {
				refs[ref]++
			}
			for _, one := range v {
				walk(one)
			}
		}
	}
	walk(document)
	for ref := range refs {
		file, pointer, _ := strings.Cut(ref, "#/")
		at := document
		if file != "" {
			at = schemas
		}
		for name := range strings.SplitSeq(pointer, "/") {
			at = at.(map[string]any)[name]
			if at == nil {
				t.Errorf("%s leads nowhere", ref)
				break
			}
		}
	}
	for _, name := range wire.EventTypes() {
		for _, way := range transports() {
			if refs["#/channels/"+way.name+"/messages/"+name] != 1 {
				t.Errorf("%s are not sent %s", way.name, name)
			}
		}
	}
}
