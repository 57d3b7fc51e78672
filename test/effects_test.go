//go:build e2e

package test

import (
	"bytes"
	"encoding/json"
	"maps"
	"mime"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// effects notices what operations do, from outside. A change has done what it is for when
//
//   - E1 a later answer of another operation shows a name, a code, an id or metadata that
//     came into the world with it, or a token that it gave opens something, or
//   - E2 the same question is answered differently before and after it, and it was the only
//     change in between of an object that the question or its answers name, or
//   - E3 it is a DELETE, and what it deleted is not found afterwards.
//
// A question has shown what it is for when its answer shows something of E1 that was not in
// the question itself, or when it is answered differently after a change. Requests come one
// after the other.
type effects struct {
	born    map[string]*route // by name, code, …: the change that brought it
	asked   map[string]*asked // by question
	changes []change          // with success, in their order
	deleted map[string]*route // by the last name in its path
	seen    map[*route]bool
}

type asked struct {
	answer string
	at     int // len(changes) when it was answered
}

type change struct {
	by     *route
	object []string // the names in its path
}

func newEffects() *effects {
	return &effects{born: map[string]*route{}, asked: map[string]*asked{}, deleted: map[string]*route{}, seen: map[*route]bool{}}
}

// note takes the next exchange of an operation.
func (e *effects) note(r *route, x *exchange) {
	object, said, shown := r.object(x), map[string]bool{}, map[string]bool{}
	for _, values := range x.query {
		said[values[0]] = true
	}
	names(x.reqHeader, x.reqBody, said)
	for _, name := range object {
		said[name] = true
		if by := e.deleted[name]; by != nil && x.status == http.StatusNotFound {
			e.seen[by] = true
		}
	}
	if x.status < 300 {
		names(x.resHeader, x.resBody, shown)
		if token, bearer := strings.CutPrefix(x.reqHeader.Get("Authorization"), "Bearer "); bearer {
			shown[token] = true
		}
	}
	for name := range shown {
		switch by := e.born[name]; {
		case by == nil || by == r:
		case !said[name]:
			e.seen[by], e.seen[r] = true, true
		case !r.changes():
			e.seen[by] = true
		}
	}
	if !r.changes() {
		e.compare(r, x)
	} else if x.status < 300 {
		e.change(r, object, said, shown)
	}
}

// object returns the names in the path of a request, or the token that its form is about.
func (r *route) object(x *exchange) (names []string) {
	if token, ok := bytes.CutPrefix(x.reqBody, []byte("access_token=")); ok {
		return []string{string(token)}
	}
	for i, s := range strings.Split(strings.TrimSuffix(x.path, "/"), "/") {
		if strings.HasPrefix(r.segments[i], "{") {
			names = append(names, s)
		}
	}
	return names
}

func (e *effects) change(r *route, object []string, said, shown map[string]bool) {
	e.changes = append(e.changes, change{r, object})
	if r.method == http.MethodDelete && len(object) > 0 {
		e.deleted[object[len(object)-1]] = r
	}
	maps.Copy(shown, said)
	for name := range shown {
		if e.born[name] == nil {
			e.born[name] = r
		}
	}
}

// changes reports whether an operation changes something: what does takes an idempotency key
// if it is a POST, but for those that give and end tokens.
func (r *route) changes() bool {
	return r.method != http.MethodGet && (r.method != http.MethodPost || strings.HasSuffix(strings.TrimSuffix(r.path, "/revoke"), "/token") ||
		r.op.Parameters.GetByInAndName("header", "Idempotency-Key") != nil)
}

var moments = regexp.MustCompile(`"(updated_at|as_of|request_id|date|id)":("[^"]*"|\d+),?`)

// compare holds an answer against the last one to the same question (E2).
func (e *effects) compare(r *route, x *exchange) {
	question := strings.Join([]string{x.method, x.path, x.query.Encode(), x.reqHeader.Get("Prefer"), string(x.reqBody)}, " ")
	answer := moments.ReplaceAllString(string(x.resBody), "")
	before := e.asked[question]
	e.asked[question] = &asked{answer, len(e.changes)}
	if before == nil || before.answer == answer || before.at == len(e.changes) {
		return
	}
	e.seen[r] = true
	var by []*route
	for _, c := range e.changes[before.at:] {
		if slices.ContainsFunc(c.object, func(name string) bool { return strings.Contains(question+before.answer+string(x.resBody), name) }) {
			by = append(by, c.by)
		}
	}
	if len(by) == 1 {
		e.seen[by[0]] = true
	}
}

// naming are the members whose text is somebody's own, and no word of the API.
var naming = regexp.MustCompile(`^(id|code|name|description|reason|email|additional_info|banner|.*_(id|code|name|token))$`)

// names adds what a body names: objects, codes, and everything in metadata; of a file all cells.
func names(header http.Header, body []byte, to map[string]bool) {
	media, _, _ := mime.ParseMediaType(header.Get("Content-Type"))
	if media != "application/json" {
		_, rows, _ := bytes.Cut(body, []byte("\n"))
		for _, cell := range bytes.FieldsFunc(rows, func(r rune) bool { return strings.ContainsRune(",\"\r\n", r) }) {
			to[string(cell)] = true
		}
		return
	}
	var v any
	if json.Unmarshal(body, &v) == nil {
		addNames(v, false, to)
	}
}

func addNames(v any, own bool, to map[string]bool) {
	switch v := v.(type) {
	case map[string]any:
		for name, member := range v {
			addNames(member, own && name != "object" || name == "metadata" || naming.MatchString(name), to)
		}
	case []any:
		for _, element := range v {
			addNames(element, own, to)
		}
	case string:
		if own && len(v) > 2 {
			to[v] = true
		}
	}
}

// requireEffects fails for an operation of Voucherify that is served and whose effect was not
// seen: docs/reference/voucherify.md counts it.
func (c *contract) requireEffects(t *testing.T) {
	list, err := os.ReadFile("../internal/dev/compatdoc/operations.txt")
	if err != nil {
		t.Fatal(err)
	}
	params := regexp.MustCompile(`\{\w+\}`)
	answered := map[string]bool{}
	for _, line := range strings.Split(string(list), "\n") {
		if op := strings.SplitN(line, " ", 3); len(op) > 1 && strings.HasPrefix(op[1], "/") {
			answered[op[0]+" "+params.ReplaceAllString(op[1], "{}")] = len(op) == 3 && strings.HasPrefix(op[2], "answered: ")
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for i := range c.routes {
		r := &c.routes[i]
		empty, theirs := answered[r.method+" "+params.ReplaceAllString(r.path, "{}")]
		switch seen := c.effects.seen[r]; {
		case theirs && !seen && !empty:
			t.Errorf("%s %s was used, and no answer showed what it does. Let a story of TestGoClient read what it changed, before and after it, "+
				"from another path (the rules are at the top of effects_test.go). If there is nothing behind the answer, write \"answered: …\" "+
				"behind its path in internal/dev/compatdoc/operations.txt", r.method, r.path)
		case seen && empty:
			t.Errorf("%s %s has an effect: take \"answered: \" away behind its path in internal/dev/compatdoc/operations.txt, and run \"go generate ./internal/dev/compatdoc\"",
				r.method, r.path)
		}
	}
}
