package main

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// keysOf are the findings' keys, in a line.
func keysOf(found []finding) string {
	var keys []string
	for _, f := range found {
		keys = append(keys, f.key)
	}
	slices.Sort(keys)
	return strings.Join(keys, "; ")
}

// Without this everything is called compatible.
func TestCompare(t *testing.T) {
	was := facts{"flag redeem --key": "", "setting shards": "0", "request field A.b": "string", "response field A.b": "null|string",
		"limit request field A.b: maxLength": "10", "limit request field A.b: minLength": "2", "request schema A": "", "command redeem": ""}
	f := func(want string, change func(facts)) {
		t.Helper()
		now := maps.Clone(was)
		change(now)
		if got := keysOf(compare(was, now)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	set := func(key, value string) func(facts) { return func(now facts) { now[key] = value } }
	f("", func(facts) {})
	f("flag redeem --key", func(now facts) { delete(now, "flag redeem --key") })
	f("", set("flag redeem --new", ""))
	f("setting shards", set("setting shards", "1"))
	f("", set("request field A.b", "null|string"))
	f("request field A.b", set("request field A.b", "integer"))
	f("", set("response field A.b", "string"))
	f("response field A.b", set("response field A.b", "integer|null|string"))
	f("limit request field A.b: maxLength", set("limit request field A.b: maxLength", "9"))
	f("", set("limit request field A.b: maxLength", "11"))
	f("limit request field A.b: minLength", set("limit request field A.b: minLength", "3"))
	f("", func(now facts) { delete(now, "limit request field A.b: minLength") })
	f("limit request schema A: requires c", set("limit request schema A: requires c", "true"))
	f("", set("limit request schema New: requires c", "true"))
	f("limit command redeem: requires --new", set("limit command redeem: requires --new", "true"))
}

const document = `
paths:
  /v1/codes/{code}:
    parameters: [{in: path, name: code, required: true, schema: {type: string}}]
    post:
      parameters: [{$ref: '#/components/parameters/Dry'}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Ask'}}}}
      responses:
        200: {content: {application/json: {schema: {$ref: '#/components/schemas/Answer'}}}}
components:
  parameters:
    Dry: {in: query, name: dry, schema: {type: boolean}}
  schemas:
    Ask:
      type: object
      required: [amount]
      properties:
        amount: {type: integer, maximum: 100}
        kind: {type: string, enum: [GIFT, POINTS]}
    Answer:
      type: object
      required: [id]
      properties:
        id: {type: string}
        parts: {type: array, items: {type: object, properties: {left: {type: [integer, 'null']}}}}
`

// Without this a client of an earlier release is refused, or does not find its field.
func TestRoutes(t *testing.T) {
	read := func(text string) facts {
		t.Helper()
		file := filepath.Join(t.TempDir(), "openapi.yaml")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		f, err := routes(file)
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	was := read(document)
	f := func(before, after, want string) {
		t.Helper()
		if !strings.Contains(document, before) {
			t.Fatalf("the document has no %q", before)
		}
		if got := keysOf(compare(was, read(strings.Replace(document, before, after, 1)))); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%q for %q: got %q, want %q", after, before, got, want)
		}
	}
	f("paths:", "paths:", "")
	f("    post:", "    put:", "route POST /v1/codes/{code}")
	f("/v1/codes/", "/v1/code/", "route POST /v1/codes/{code}")
	f("name: dry", "name: try", "route POST /v1/codes/{code} query dry")
	f("name: dry", "name: dry, required: true", "limit route POST /v1/codes/{code}: requires query dry")
	f("required: [amount]", "required: [amount, kind]", "limit request schema Ask: requires kind")
	f("required: [amount]", "required: []", "")
	f("maximum: 100", "maximum: 50", "limit request field Ask.amount: maximum")
	f("[GIFT, POINTS]", "[GIFT]", `request field Ask.kind may be "POINTS"`)
	f("[GIFT, POINTS]", "[GIFT, POINTS, CASH]", "")
	f("amount: {type: integer", "amount: {type: string", "request field Ask.amount")
	f("left: {", "rest: {", "response field Answer.parts[].left")
	f("left: {type: [integer, 'null']}", "left: {type: [string, 'null']}", "response field Answer.parts[].left")
	f("required: [id]", "required: []", "response field Answer.id always")
	f("        id: {type: string}", "        id: {type: string}\n        new: {type: string}", "")
}

// scrip is a program with two commands, of which one is named by no help.
const scrip = `#!/bin/sh
case "$*" in
--help) printf 'Usage: scrip <command>\n\nExit codes: 0 done, 6 unknown (ask again).\n\nCommands:\n  redeem    Redeem a code; with a\n            long text.\n';;
'redeem --help') printf 'Usage: scrip redeem --till=ID <code> [flags]\n\nFlags:\n  -o, --output="text"  Print text or JSON (text,json)\n                       ($SCRIP_OUTPUT).\n      --till=ID        Where.\n      --dry            Only look.\n';;
'config show '*) echo '[{"name":"shards","value":"0"}]';;
'redeem --old --no'*|'status --no'*) echo 'scrip: unknown flag --no-flag-has-this-name' >&2; exit 2;;
redeem*) echo "scrip: unknown flag $2" >&2; exit 2;;
*) echo "scrip: unexpected argument $1" >&2; exit 2;;
esac
`

// Without this a script that worked with an earlier release stops at a flag.
func TestCommands(t *testing.T) {
	file := filepath.Join(t.TempDir(), "scrip")
	if err := os.WriteFile(file, []byte(scrip), 0o700); err != nil {
		t.Fatal(err)
	}
	p := &program{path: file}
	now, err := commands(p)
	if err != nil {
		t.Fatal(err)
	}
	want := facts{"exit code 0": "done", "exit code 6": "unknown", "setting shards": "0",
		"command redeem": "", "command redeem takes <code>": "", "limit command redeem: requires --till": "true", "limit command redeem: requires <code>": "true",
		"flag redeem -o": "", "flag redeem --output": "", "flag redeem --output default": "text", "flag redeem --output from SCRIP_OUTPUT": "",
		"flag redeem --output may be text": "", "flag redeem --output may be json": "", "flag redeem --till": "", "flag redeem --dry": "", "flag redeem --dry alone": ""}
	if !maps.Equal(now, want) {
		t.Errorf("got  %v\nwant %v", now, want)
	}
	was := maps.Clone(want)
	for _, key := range []string{"flag redeem --old", "flag redeem --old from SCRIP_OLD", "flag redeem --gone", "command status", "command vanished"} {
		was[key] = ""
	}
	if err := addHidden(p, was, now); err != nil {
		t.Fatal(err)
	}
	if got := keysOf(compare(was, now)); got != "command vanished; flag redeem --gone" {
		t.Errorf("missing: %s", got)
	}
}

// Without this an alert falls silent.
func TestMetrics(t *testing.T) {
	const text = `# HELP scrip_a_seconds Seconds.
# TYPE scrip_a_seconds histogram
scrip_a_seconds_bucket{stage="commit",le="0.1"} 3
scrip_a_seconds_count{stage="commit"} 3
# TYPE scrip_b_total counter
scrip_b_total 1
# TYPE go_threads gauge
go_threads 7
`
	read := func(text string) facts {
		t.Helper()
		f := facts{}
		if err := parseMetrics(text, f); err != nil {
			t.Fatal(err)
		}
		return f
	}
	was := read(text)
	if want := (facts{"metric scrip_a_seconds": "histogram", "metric scrip_a_seconds stage commit": "", "metric scrip_b_total": "counter"}); !maps.Equal(was, want) {
		t.Errorf("got  %v\nwant %v", was, want)
	}
	f := func(before, after, want string) {
		t.Helper()
		if got := keysOf(compare(was, read(strings.ReplaceAll(text, before, after)))); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	f("scrip_b_total", "scrip_c_total", "metric scrip_b_total")
	f("b_total counter", "b_total gauge", "metric scrip_b_total")
	f("stage=", "step=", "metric scrip_a_seconds stage commit")
	f("go_threads", "go_tasks", "")
}

// Without this a program that was written against an earlier release does not compile.
func TestPrograms(t *testing.T) {
	dir := t.TempDir()
	const engine = `package engine

import "example.com/m/internal/inner"

type Config struct {
	Dir   string
	Inner inner.Part
	lock  func()
}

func Open(c Config) (_ *Engine, err error) { return nil, nil }

type Engine struct{ hidden int }

func (e *Engine) Close() error { return nil }

type Set[T any] map[string]T

func (s Set[K]) Has(name string) bool { return false }

func Each[T any](all Set[T], f func(T)) {}

const Mark, Max = '#', 1 << 10

type Text = string

func Say(t Text) {}

type Doer interface{ Do(inner.Part) }
`
	files := map[string]string{"go.mod": "module example.com/m\n\ngo 1.26\n", "engine/a.go": engine,
		"internal/inner/a.go": "package inner\n\ntype Part struct{ Size int }\n\ntype Unreached int\n",
		"other/deep/a.go":     "package deep\n\nfunc Time() {}\n"}
	write := func() *tree {
		t.Helper()
		for name, text := range files {
			file := filepath.Join(dir, name)
			if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		read, err := load(dir)
		if err != nil {
			t.Fatal(err)
		}
		return read
	}
	recorded, err := declare(write())
	if err != nil {
		t.Fatal(err)
	}
	if text := recorded["internal/inner"]; bytes.Contains(text, []byte("Unreached")) || !bytes.Contains(text, []byte("Part")) {
		t.Errorf("inner is recorded as %s", text)
	}
	f := func(file, before, after, want string) {
		t.Helper()
		was := files[file]
		files[file] = strings.Replace(was, before, after, 1)
		found, err := diffGoAPI(write(), recorded)
		files[file] = was
		if err != nil {
			t.Fatal(err)
		}
		if got := keysOf(found); got != want {
			t.Errorf("%q for %q: got %q, want %q", after, before, got, want)
		}
	}
	f("engine/a.go", "", "", "")
	f("engine/a.go", "hidden int", "hidden, More int", "")
	f("engine/a.go", "Dir ", "Folder ", "package engine Config.Dir")
	f("engine/a.go", "Close()", "Stop()", "package engine (*Engine).Close")
	f("engine/a.go", "Open(c Config)", "Open(c Config, more int)", "package engine Open")
	f("engine/a.go", "Each[T any]", "All[T any]", "package engine Each")
	f("engine/a.go", "Max = '#', 1 << 10", "Max = '#', 1 << 11", "package engine Max")
	f("engine/a.go", "Do(inner.Part)", "Do(inner.Part); More()", "package engine Doer.More")
	f("internal/inner/a.go", "Size", "Length", "package internal/inner Part.Size")
	f("internal/inner/a.go", "Unreached", "Renamed", "")
	f("other/deep/a.go", "Time", "Date", "package other/deep Time")
	f("other/deep/a.go", "package deep", "package main", "package other/deep")

	// The same package, with its types in one of its own.
	files["engine/internal/core/a.go"] = strings.Replace(engine, "package engine", "package core", 1)
	files["engine/a.go"] = `package engine

import "example.com/m/engine/internal/core"

type (
	Config     = core.Config
	Engine     = core.Engine
	Set[T any] = core.Set[T]
	Doer       = core.Doer
	Text       = core.Text
)

const Mark, Max = core.Mark, core.Max

func Open(c Config) (*Engine, error) { return core.Open(c) }

func Say(t Text) { core.Say(t) }

func Each[T any](all Set[T], f func(T)) { core.Each(all, f) }
`
	f("engine/a.go", "", "", "")
	f("engine/internal/core/a.go", "hidden int", "hidden, More int", "")
	f("engine/internal/core/a.go", "Dir ", "Folder ", "package engine Config.Dir")
	f("engine/internal/core/a.go", "Text = string", "Text = int", "package engine Say; package engine Text")
	f("engine/internal/core/a.go", "Close()", "Stop()", "package engine (*Engine).Close")
	f("engine/internal/core/a.go", "Do(inner.Part)", "Do(inner.Part); More()", "package engine Doer.More")
	f("internal/inner/a.go", "Size", "Length", "package internal/inner Part.Size")
	files["engine/a.go"] = strings.Replace(files["engine/a.go"], "	Config     = core.Config\n", "", 1)
	files["engine/a.go"] = strings.Replace(files["engine/a.go"], "c Config", "c core.Config", 1)
	if _, err := diffGoAPI(write(), recorded); err == nil || !strings.Contains(err.Error(), "add `type Config = core.Config`") {
		t.Errorf("a type without a name: %v", err)
	}
}

// Without this an exception outlives its reason, or excuses more than it names.
func TestExceptions(t *testing.T) {
	found := []finding{{"flag a --b", "is gone"}, {"flag a --c", "is gone"}}
	f := func(allowed, want string) {
		t.Helper()
		if got := keysOf(except(found, []byte(allowed))); got != want {
			t.Errorf("%q: got %q, want %q", allowed, got, want)
		}
	}
	f("", "flag a --b; flag a --c")
	f("# a comment\n\nflag a --b # it was never read\n", "flag a --c")
	f("flag a --b\n", "allowed.txt: flag a --b; flag a --c")
	f("flag a --b # x\nflag a --c # x\nflag a --d # x\n", "allowed.txt: flag a --d")
}

// Without this what was recorded is not what is compared.
func TestFactsArePreserved(t *testing.T) {
	f := facts{"a b": "", "c = d": "", "limit e: f": "1", "g": "h = i"}
	delete(f, "c = d") // a key has no such sign
	file := filepath.Join(t.TempDir(), "facts.txt")
	if err := f.write(file); err != nil {
		t.Fatal(err)
	}
	got, err := readFacts(file)
	if err != nil || !maps.Equal(got, f) {
		t.Errorf("%v, %v", got, err)
	}
}

func TestChoicesInAPlaceholder(t *testing.T) {
	for value, want := range map[string]string{
		`scrip|voucherify`:         "",
		`2027-01|scrip|voucherify`: "",
		`2027-01|scrip`:            "flag serve --defaults may be voucherify",
		`"scrip|voucherify"`:       "flag serve --defaults may be scrip; flag serve --defaults may be voucherify",
	} {
		was := facts{"flag serve --defaults default": "scrip|voucherify"}
		restateChoices(was)

		now := facts{}
		describeValue("flag serve --defaults", value, now)

		if got := keysOf(compare(was, now)); got != want {
			t.Errorf("--defaults=%s breaks %q, want %q", value, got, want)
		}
	}
}

func TestGroupedCommands(t *testing.T) {
	const help = "Flags:\n  -h  Help.\n\nServer commands:\n  serve  Run the\n         server.\n\nOther commands:\n  keys ls  List keys.\n"
	if got := strings.Join(parseCommandNames(help), ", "); got != "serve, keys ls" {
		t.Errorf("listed %q", got)
	}
}

func TestGroupExceptionCoversOnlyAddedMethods(t *testing.T) {
	t.Parallel()
	found := []finding{
		{"package a I.First", "added"},
		{"package a J[T any].Second", "added"},
		{"package a I.Removed", "removed"},
		{"package a I.Changed", "changed from func() to func(int)"},
		{"package a/b I.First", "added"},
	}
	got := keysOf(except(found, []byte("package a * added # x\npackage c * added # x\n")))
	want := "allowed.txt: package c * added; package a I.Changed; package a I.Removed; package a/b I.First"
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
