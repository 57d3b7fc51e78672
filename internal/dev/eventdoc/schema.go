package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"reflect"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/delivery/eventtypes"
	"github.com/scrip-engine/scrip/wire"
)

const (
	schemaFile = "events.schema.json"
	draft      = "https://json-schema.org/draft/2020-12/schema"
)

// schema is a subset of JSON Schema that is also valid in the widely supported draft 7.
type schema struct {
	Schema      string     `json:"$schema,omitempty"`
	Title       string     `json:"title,omitempty"`
	Description string     `json:"description,omitempty"`
	Type        string     `json:"type,omitempty"`
	Format      string     `json:"format,omitempty"`
	Const       any        `json:"const,omitempty"`
	Enum        []string   `json:"enum,omitempty"`
	Items       *schema    `json:"items,omitempty"`
	Required    []string   `json:"required,omitempty"`
	Properties  properties `json:"properties,omitempty"`
	OneOf       []*schema  `json:"oneOf,omitempty"`
	Ref         string     `json:"$ref,omitempty"`
	Defs        properties `json:"$defs,omitempty"`
	Examples    []any      `json:"examples,omitempty"`
}

type properties map[string]*schema

// comments maps "Type.Field" to its description.
type comments map[string]string

func readComments(path string) (comments, error) {
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.ParseComments)
	if err != nil {
		return nil, err
	}
	descriptions := comments{}
	ast.Inspect(file, func(n ast.Node) bool {
		spec, ok := n.(*ast.TypeSpec)
		if !ok {
			return true
		}
		object, ok := spec.Type.(*ast.StructType)
		if !ok {
			return false
		}
		for _, f := range object.Fields.List {
			for _, name := range f.Names {
				text := strings.TrimSpace(f.Doc.Text() + f.Comment.Text())
				descriptions[spec.Name.Name+"."+name.Name] = sentence(strings.TrimPrefix(text, name.Name+" is "))
			}
		}
		return false
	})
	return descriptions, nil
}

func sentence(text string) string {
	if text == "" {
		return ""
	}
	text = strings.Join(strings.Fields(text), " ")
	return strings.ToUpper(text[:1]) + strings.TrimSuffix(text[1:], ".") + "."
}

// eventSchemas returns a schema that matches any event, with one definition per type.
func eventSchemas(descriptions comments) (*schema, error) {
	all := &schema{Schema: draft, Title: "Scrip events", Defs: properties{},
		Description: "An event of any type. Each type has its own schema in $defs. Ignore unknown fields and types, which later versions may add."}
	for _, t := range eventtypes.All() {
		envelope, err := descriptions.object(reflect.TypeFor[wire.Event](), nil)
		if err != nil {
			return nil, err
		}
		data, err := descriptions.object(reflect.TypeFor[wire.EventData](), slices.Concat(t.Always, t.Sometimes))
		if err != nil {
			return nil, err
		}
		slices.Sort(t.Always)
		data.Required = t.Always
		envelope.Title, envelope.Description = t.Name, sentence(t.When)
		envelope.Properties["data"] = data
		envelope.Properties["type"] = &schema{Const: t.Name}
		envelope.Properties["object"] = &schema{Const: "event"}
		envelope.Properties["by"].Properties["type"].Enum = []string{wire.AuditByStaff, wire.AuditByKey, wire.ActorCustomer, wire.ActorProgram, wire.AuditByServer}
		all.Defs[t.Name] = envelope
		all.OneOf = append(all.OneOf, &schema{Ref: "#/$defs/" + t.Name})
	}
	return all, nil
}

// object describes a struct of package wire: all its fields, or those that are named.
func (c comments) object(t reflect.Type, only []string) (*schema, error) {
	out := &schema{Type: "object", Properties: properties{}}
	for _, f := range reflect.VisibleFields(t) {
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		if only != nil && !slices.Contains(only, name) {
			continue
		}
		field, err := c.field(f.Type)
		if err != nil {
			return nil, fmt.Errorf("%s.%s: %w", t.Name(), f.Name, err)
		}
		field.Description = c[t.Name()+"."+f.Name]
		out.Properties[name] = field
		if options == "" {
			out.Required = append(out.Required, name)
		}
	}
	for _, name := range only {
		if out.Properties[name] == nil {
			return nil, fmt.Errorf("%s has no field %s", t.Name(), name)
		}
	}
	slices.Sort(out.Required)
	return out, nil
}

func (c comments) field(t reflect.Type) (*schema, error) {
	switch t {
	case reflect.TypeFor[wire.Time]():
		return &schema{Type: "string", Format: "date-time"}, nil
	case reflect.TypeFor[wire.Opt[int64]]():
		return &schema{Type: "integer"}, nil
	case reflect.TypeFor[wire.Raw]():
		return &schema{Type: "object"}, nil
	}
	switch t.Kind() {
	case reflect.Pointer:
		return c.field(t.Elem())
	case reflect.Struct:
		return c.object(t, nil)
	case reflect.String:
		return &schema{Type: "string"}, nil
	case reflect.Bool:
		return &schema{Type: "boolean"}, nil
	case reflect.Slice:
		items, err := c.field(t.Elem())
		return &schema{Type: "array", Items: items}, err
	}
	return nil, fmt.Errorf("no schema for %s", t)
}
