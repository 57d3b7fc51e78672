package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestNewExportsMustBeListed(t *testing.T) {
	dir, releases := t.TempDir(), t.TempDir()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	write := func(files map[string]string) *tree {
		t.Helper()
		for name, text := range files {
			name = filepath.Join(dir, name)
			must(errors.Join(os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(text), 0o644)))
		}

		loaded, err := load(dir)
		must(err)
		return loaded
	}

	old := write(map[string]string{"go.mod": "module example.com/m\n\ngo 1.24\n", "wire/a.go": "package wire", "shard/a.go": "package shard"})
	must((&surface{tree: old}).write(filepath.Join(releases, "v1.9.0")))
	released := write(map[string]string{"shard/a.go": "package shard; type T struct{}"})
	must((&surface{tree: released}).write(filepath.Join(releases, "v1.10.0")))
	must(writeExports(dir, releases))
	must(checkExports(released, releases))

	grown := write(map[string]string{
		"shard/a.go":      "package shard; type T struct{ Field, hidden int }; func (T) Method() {}; func Func() {}",
		"wire/a.go":       "package wire; func Open() {}",
		"extra/a.go":      "package extra; const N = 1",
		"empty/a.go":      "package empty",
		"internal/x/a.go": "package x; func Hidden() {}",
	})
	added, err := newExports(grown, releases)
	must(err)
	if got, want := strings.Join(added, "; "), "extra (package); shard Func; shard T.Field; shard T.Method"; got != want {
		t.Errorf("new exports = %q, want %q", got, want)
	}
	if checkExports(grown, releases) == nil {
		t.Error("unlisted exports are accepted")
	}

	must(writeExports(dir, releases))
	must(checkExports(grown, releases))
	if checkExports(released, releases) == nil {
		t.Error("a list with removed exports is accepted")
	}
}
