package main

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// node is an object of the OpenAPI document.
type node = map[string]any

// apiReader converts an OpenAPI document to facts. Named schemas are described once per direction,
// since requests and responses have different compatibility rules.
type apiReader struct {
	doc  node
	out  facts
	todo []string
	seen map[string]bool
}

var compositionKeywords = []string{"allOf", "oneOf", "anyOf"}

// routes returns the facts of an OpenAPI file.
func routes(file string) (facts, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	r := apiReader{out: facts{}, seen: map[string]bool{}}
	if err := yaml.Unmarshal(text, &r.doc); err != nil {
		return nil, err
	}
	for path, item := range object(r.doc["paths"]) {
		shared := list(object(item)["parameters"])
		for method, operation := range object(item) {
			if method != "parameters" {
				r.route(strings.ToUpper(method)+" "+path, object(operation), shared)
			}
		}
	}
	for len(r.todo) > 0 {
		next := r.todo[0]
		r.todo = r.todo[1:]
		direction, name, _ := strings.Cut(next, " ")
		r.out.add("%s schema %s", direction, name)
		r.schema(direction, name, object(r.find("#/components/schemas/"+name)))
	}
	if len(r.out) == 0 {
		return nil, fmt.Errorf("%s describes no route", file)
	}
	return r.out, nil
}

func (r *apiReader) route(name string, operation node, shared []any) {
	r.out.add("route %s", name)
	for _, p := range slices.Concat(shared, list(operation["parameters"])) {
		p := r.resolved(p)
		parameter := fmt.Sprintf("%v %v", p["in"], p["name"])
		r.out.add("route %s %s", name, parameter)
		if p["required"] == true {
			r.out.addConstraint("route "+name, "requires "+parameter, true)
		}
		r.field("request", name+" "+parameter, object(p["schema"]))
	}
	if body := r.resolved(operation["requestBody"]); body != nil {
		r.content("request", name, "takes", body)
		if body["required"] == true {
			r.out.addConstraint("route "+name, "requires a body", true)
		}
	}
	for status, response := range object(operation["responses"]) {
		response := r.resolved(response)
		r.out.add("route %s answers %s", name, status)
		r.content("response", name, "answers "+status, response)
		for header := range object(response["headers"]) {
			r.out.add("route %s answers %s with %s", name, status, header)
		}
	}
}

// content describes a body by the name of its schema, or in place where it has none.
func (r *apiReader) content(direction, route, does string, of node) {
	for kind, media := range object(of["content"]) {
		s := object(object(media)["schema"])
		r.out[fmt.Sprintf("route %s %s %s", route, does, kind)] = strings.Join(r.kinds(direction, s), "|")
		if _, named := s["$ref"]; !named {
			r.schema(direction, route+" "+does, s)
		}
	}
}

// field describes a property, array element or parameter.
func (r *apiReader) field(direction, path string, s node) {
	r.out[direction+" field "+path] = strings.Join(r.kinds(direction, s), "|")
	r.schema(direction, path, s)
}

// kinds returns a value's possible types. Named schemas are returned by name and queued for
// description.
func (r *apiReader) kinds(direction string, s node) (all []string) {
	if ref, ok := s["$ref"].(string); ok {
		name := ref[strings.LastIndexByte(ref, '/')+1:]
		if next := direction + " " + name; !r.seen[next] {
			r.seen[next] = true
			r.todo = append(r.todo, next)
		}
		return []string{name}
	}
	for _, kind := range each(s["type"]) {
		all = append(all, fmt.Sprint(kind))
	}
	for _, word := range compositionKeywords {
		for _, part := range list(s[word]) {
			all = append(all, r.kinds(direction, object(part))...)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// schema records a schema's values, constraints and properties.
func (r *apiReader) schema(direction, path string, s node) {
	subject := direction + " field " + path
	for _, value := range append(list(s["enum"]), each(s["const"])...) {
		r.out.add("%s may be %q", subject, fmt.Sprint(value))
	}
	if format, ok := s["format"]; ok {
		r.out[subject+" format"] = fmt.Sprint(format)
	}
	if direction == "request" {
		for _, bound := range []string{"minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems", "pattern"} {
			if value, ok := s[bound]; ok {
				r.out.addConstraint(subject, bound, value)
			}
		}
	}
	r.members(direction, path, s)
	for _, word := range compositionKeywords {
		for _, part := range list(s[word]) {
			r.schema(direction, path, object(part))
		}
	}
}

func (r *apiReader) members(direction, path string, s node) {
	for name, member := range object(s["properties"]) {
		r.field(direction, path+"."+name, object(member))
	}
	for _, name := range list(s["required"]) {
		if direction == "response" {
			r.out.add("response field %s.%v always", path, name)
			continue
		}
		subject := "request field " + path
		if !strings.ContainsAny(path, " .[") { // a schema with a name of its own
			subject = "request schema " + path
		}
		r.out.addConstraint(subject, fmt.Sprintf("requires %v", name), true)
	}
	if items, ok := s["items"]; ok {
		r.field(direction, path+"[]", object(items))
	}
	if more, ok := s["additionalProperties"].(node); ok {
		r.field(direction, path+".*", more)
	}
}

// resolved follows a $ref, if present.
func (r *apiReader) resolved(v any) node {
	o := object(v)
	if ref, ok := o["$ref"].(string); ok {
		return object(r.find(ref))
	}
	return o
}

func (r *apiReader) find(ref string) any {
	var at any = r.doc
	for _, name := range strings.Split(strings.TrimPrefix(ref, "#/"), "/") {
		at = object(at)[name]
	}
	return at
}

// object converts v to a node. YAML status code keys may be numeric.
func object(v any) node {
	if other, ok := v.(map[any]any); ok {
		o := node{}
		for key := range maps.Keys(other) {
			o[fmt.Sprint(key)] = other[key]
		}
		return o
	}
	o, _ := v.(node)
	return o
}

func list(v any) []any {
	l, _ := v.([]any)
	return l
}

// each returns v as a list, wrapping a scalar.
func each(v any) []any {
	if v == nil {
		return nil
	}
	if l, ok := v.([]any); ok {
		return l
	}
	return []any{v}
}
