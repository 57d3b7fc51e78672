package main

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// first is a test that fails when it runs for the first time.
const first = `package p

import (
	"os"
	"testing"
)

func TestSteady(t *testing.T) { t.Log("nobody reads this") }

func %NAME%(t *testing.T) {
	if _, err := os.Stat("ran"); err == nil {
		return
	}
	if err := os.WriteFile("ran", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	t.Run("part", func(t *testing.T) { %HOW% })
}
`

// shown is a run of gotest on a module of its own.
type shown struct {
	*testing.T
	dir, note string
}

// run returns the exit code and the output for a package of these files.
func (s *shown) run(files ...string) (int, string) {
	s.Helper()
	dir, err := os.MkdirTemp(s.dir, "p")
	if err != nil {
		s.Fatal(err)
	}
	for i, text := range files {
		if err := os.WriteFile(filepath.Join(dir, string('a'+rune(i))+"_test.go"), []byte(text), 0o600); err != nil {
			s.Fatal(err)
		}
	}
	var out bytes.Buffer
	r := &runner{out: &out, flakyFile: s.note, start: goTest}
	code, err := r.run([]string{"-vet=off", "-run", "Test", "./" + filepath.Base(dir)})
	if err != nil {
		s.Fatal(err)
	}
	return code, out.String()
}

// Without it: a run that was green hides a mistake, or one that is red for nothing stops everybody.
func TestGotest(t *testing.T) {
	s := &shown{t, t.TempDir(), filepath.Join(t.TempDir(), "flaky")}
	t.Chdir(s.dir)
	if err := os.WriteFile("go.mod", []byte("module example.com/m\n\ngo 1.26\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	file := func(name, action string) string {
		return strings.NewReplacer("%NAME%", name, "%HOW%", action).Replace(first)
	}
	f := func(wantCode int, last string, text ...string) {
		t.Helper()
		code, out := s.run(text...)
		lines := strings.Split(strings.TrimSuffix(out, "\n"), "\n")
		if end := lines[len(lines)-1]; code != wantCode || !strings.HasPrefix(end, last) || strings.Contains(out, "nobody reads this") {
			t.Errorf("exit code %d, want %d with %q as the last line:\n%s", code, wantCode, last, out)
		}
	}

	// These must not use up what may be tried again.
	f(0, "ok  \texample.com/m/p", "package p\n\nimport \"testing\"\n\nfunc TestFine(t *testing.T) {}\n")
	f(1, "FAIL", file("TestCrashAnywhere", `t.Error("lost")`))
	f(1, "FAIL", file("TestRace", `t.Error("WARNING: DATA RACE")`))
	f(1, "FAIL", file("TestPanics", `panic("S5")`))
	f(1, "FAIL", file("TestClosedConnectionsAreDetected", `os.Exit(1)`))
	f(1, "FAIL", file("TestBuild", `no`))
	f(1, "FAIL", "package p\n\nimport \"testing\"\n\nfunc TestAlways(t *testing.T) { t.Fatal(\"wrong\") }\n")
	f(1, "FAIL", file("TestA", `t.Error("a")`), "package p\n\nimport \"testing\"\n\nfunc TestB(t *testing.T) { t.Error() }\nfunc TestC(t *testing.T) { t.Error() }\nfunc TestD(t *testing.T) { t.Error() }\n")

	_, dump := s.run("package p\n\nimport (\n\"runtime/debug\"\n\"testing\"\n)\n\n" +
		`func TestMany(t *testing.T) { debug.SetTraceback("system"); for range 200 { go func() { select {} }() }; panic("the cause") }`)
	if lines := strings.Split(dump, "\n"); len(lines) < 500 || !strings.Contains(strings.Join(lines[len(lines)-50:], "\n"), "panic: the cause") {
		t.Errorf("the cause of a crash is not among the last lines:\n%s", dump)
	}

	code, out := s.run(file("TestNow", `t.Error("a busy machine")`))
	took := regexp.MustCompile(` \([0-9.]+s\)`)
	if want := "--- FAIL: TestNow\n    --- FAIL: TestNow/part\n        a_test.go:17: a busy machine\nFAIL\n"; code != 0 || !strings.HasPrefix(took.ReplaceAllString(out, ""), want) {
		t.Errorf("exit code %d:\n%s\nwant 0 and\n%s", code, out, want)
	}
	f(0, "ok  \texample.com/m/p", file("TestThen", `t.Error("a busy machine")`))
	_, out = s.run(file("TestSoon", `t.Error("a busy machine")`))
	for _, name := range []string{"TestNow", "TestThen", "TestSoon"} {
		if !strings.Contains(out, "\nflaky: "+name+" of example.com/m/p") {
			t.Errorf("%s is not named at the end:\n%s", name, out)
		}
	}
	f(1, "FAIL", file("TestOneTooMany", `t.Error("a busy machine")`))
}

func TestSplit(t *testing.T) {
	flags, packages := split([]string{"-run", "Test", "-tags", "system", "./test", "/src/engine", "."})
	if strings.Join(flags, " ") != "-run Test -tags system" || len(packages) != 3 {
		t.Errorf("%q, %q", flags, packages)
	}
}
