//go:build e2e

package test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/dev/oidctest"
)

const exampleSteps = "testdata/api_examples.txt"

// TestAPIExamples sends the request examples of docs/openapi.yaml to the demo, and requires each
// response example to be an excerpt of the result. exampleSteps has their sequence.
func TestAPIExamples(t *testing.T) {
	t.Parallel()
	runAPIExamples(t, currentManual)
}

func runAPIExamples(t *testing.T, manual string) {
	steps, err := os.ReadFile(filepath.Join(manual, "test", exampleSteps))
	if err != nil {
		t.Fatal(err)
	}

	r := newExampleRunner(t, manual)
	for line := range strings.Lines(string(steps)) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			r.run(line)
		}
	}

	for _, route := range r.contract.routes {
		if jsonBodyOf(route.op) != nil && !r.sent[route.op] {
			t.Errorf("add %s %s to %s", route.method, route.path, exampleSteps)
		}
	}
}

type exampleRunner struct {
	*surface
	contract *contract
	provider *oidctest.Provider
	hosts    *strings.Replacer // from those in the examples to the test's own
	sent     map[*openapi3.Operation]bool

	// The latest values in responses.
	ids     map[string][]string // by shortened form, such as r_…; newest first
	fields  map[string]string
	cookies map[string]*http.Cookie
}

func newExampleRunner(t *testing.T, manual string) *exampleRunner {
	receiver := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	t.Cleanup(receiver.Close)

	provider := oidctest.New(t)
	provider.SetClaims(map[string]any{"email": "support@shop.example", "name": "Support", "groups": []string{"office"}})

	flags := slices.Concat([]string{"--demo", "--webhook-networks", "127.0.0.0/8"}, deafMailServer(t), providerFlags(provider))
	demo := start(t, t.TempDir(), flags...)
	_, ownerToken, _ := strings.Cut(demo.welcome, "#")

	return &exampleRunner{
		surface:  &surface{T: t, ctx: t.Context(), url: demo.url, raw: &http.Client{Transport: demo.transport(), Timeout: waitMax}},
		contract: loadContractOf(t, manual),
		provider: provider,
		hosts:    strings.NewReplacer("https://hooks.shop.example", receiver.URL, "queue.shop.example:4222", receiver.Listener.Addr().String()),
		sent:     map[*openapi3.Operation]bool{},
		ids:      map[string][]string{},
		fields:   map[string]string{"token": ownerToken},
		cookies:  map[string]*http.Cookie{},
	}
}

func jsonBodyOf(op *openapi3.Operation) *openapi3.MediaType {
	if op.RequestBody == nil {
		return nil
	}

	return op.RequestBody.Value.Content["application/json"]
}

// exampleStep is a line of exampleSteps.
type exampleStep struct{ caller, method, path, body string }

func (r *exampleRunner) run(line string) {
	words := append(strings.SplitN(line, " ", 4), "")
	step := exampleStep{words[0], words[1], words[2], words[3]}

	path, _, _ := strings.Cut(step.path, "?")
	route := r.contract.find(step.method, path)
	if route == nil {
		r.Fatalf("%s: no such operation", line)
	}

	isExample := step.body == "" && jsonBodyOf(route.op) != nil
	if isExample {
		step.body = r.exampleOf(route.op, jsonBodyOf(route.op))
		r.sent[route.op] = true
	}

	var status int
	var response string
	eventually(r, line, func() bool {
		status, response = r.request(step)
		return step.method != http.MethodGet || !strings.Contains(response, `"data":[]`)
	})

	described := route.op.Responses.Status(status)
	if status >= http.StatusMultipleChoices || described == nil {
		r.Errorf("%s: status %d: %s", line, status, response)
		return
	}

	if content := described.Value.Content["application/json"]; content != nil {
		r.remember(r.decode(response))
		r.answerChallenge(route.op)
		if isExample {
			r.compare(route.op, r.exampleOf(route.op, content), status, response)
		}
	}
}

func (r *exampleRunner) exampleOf(op *openapi3.Operation, content *openapi3.MediaType) string {
	if content.Example == nil {
		r.Errorf("%s lacks an example", op.OperationID)
	}

	text, err := json.Marshal(content.Example)
	r.ok(err)

	return r.hosts.Replace(string(text))
}

var exampleTime = regexp.MustCompile(`"20\d\d-\d\d-\d\d(T[\d:.]+Z)?"`)

// timedFields depend on how far background work has come when a response is written, by object type.
var timedFields = map[any][]string{
	"backtest": {"status", "progress"},
	"export":   {"status", "result", "rows"},
	"webhook":  {"duration_ms"},
}

func withoutTimedFields(value any) any {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			withoutTimedFields(item)
		}
	case map[string]any:
		for name, member := range value {
			if slices.Contains(timedFields[value["object"]], name) {
				delete(value, name)
			}
			withoutTimedFields(member)
		}
	}

	return value
}

// compare accepts any date in place of an example's.
func (r *exampleRunner) compare(op *openapi3.Operation, example string, status int, response string) {
	want := withoutTimedFields(r.decode(exampleTime.ReplaceAllString(example, `"20…"`)))
	if !isExcerpt(want, r.decode(response)) {
		r.Errorf("%s returned %d %s\nbut its example is %s", op.OperationID, status, response, example)
	}
}

func (r *exampleRunner) decode(text string) (value any) {
	r.ok(json.Unmarshal([]byte(text), &value))

	return value
}

// remember records the ID and strings of a response's main object.
func (r *exampleRunner) remember(response any) {
	if list, ok := response.([]any); ok && len(list) > 0 {
		response = list[0]
	}

	object, ok := response.(map[string]any)
	if !ok {
		return
	}

	for _, wrapper := range []string{"data", "member", "redemptions", "parent_redemption"} {
		r.remember(object[wrapper])
	}
	for name, value := range object {
		if text, ok := value.(string); ok {
			r.fields[name] = text
		}
	}
	if id, ok := object["id"].(string); ok {
		short := id[:strings.LastIndex(id, "_")+1] + "…"
		r.ids[short] = slices.Insert(r.ids[short], 0, id)
	}
}

// answerChallenge acts as the user's authenticator app and identity provider.
func (r *exampleRunner) answerChallenge(op *openapi3.Operation) {
	switch op.OperationID {
	case "beginSecondFactor":
		r.fields["code"] = staff.AuthenticatorCode(r.fields["secret"], time.Now().UnixMilli())
	case "beginProvider":
		redirect := r.provider.Authorize(r.fields["url"]).Query()
		r.fields["code"], r.fields["state"] = redirect.Get("code"), redirect.Get("state")
	}
}

var (
	shortenedID    = regexp.MustCompile(`[a-z_]+_…`)
	shortenedField = regexp.MustCompile(`"\w+":"…"`)
)

// expand fills in the shortened values of a path or body. A repeated ID stands for the one before.
func (r *exampleRunner) expand(text string) string {
	unused := maps.Clone(r.ids)
	text = shortenedID.ReplaceAllStringFunc(text, func(short string) string {
		ids := unused[short]
		if len(ids) == 0 {
			return short
		}

		unused[short] = ids[1:]
		return ids[0]
	})

	return shortenedField.ReplaceAllStringFunc(text, func(field string) string {
		name := strings.Split(field, `"`)[1]
		return fmt.Sprintf("%q:%q", name, r.fields[name])
	})
}

func (r *exampleRunner) request(step exampleStep) (status int, body string) {
	req, err := http.NewRequestWithContext(r.ctx, step.method, r.url+r.expand(step.path), strings.NewReader(r.expand(step.body)))
	r.ok(err)
	req.Header.Set("Content-Type", "application/json")

	switch step.caller {
	case "key":
		req.Header.Set("X-App-Id", appID)
		req.Header.Set("X-App-Token", appToken)
	case "public":
		req.Header.Set("Origin", "https://shop.example")
		req.Header.Set("X-Client-Application-Id", r.fields["app_id"])
		req.Header.Set("X-Client-Token", r.fields["app_token"])
		req.Header.Set("X-Customer-Token", r.fields["token"])
	case "session":
		req.Header.Set("X-Scrip-Console", "1")
		for _, cookie := range r.cookies {
			req.AddCookie(cookie)
		}
	default:
		r.Fatalf("unknown caller %q", step.caller)
	}

	res, err := r.raw.Do(req)
	r.ok(err)
	text, err := io.ReadAll(res.Body)
	r.ok(errors.Join(err, res.Body.Close()))

	for _, cookie := range res.Cookies() {
		r.cookies[cookie.Name] = cookie
	}

	return res.StatusCode, string(text)
}
