package shard

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/journal"
)

// constants of the log's format, as they stand in the source.
var constants = regexp.MustCompile(`(?m)^(?:\s+|const )((?:Kind|Tag|Flag|Record|Spec|Basis)[A-Z]\w*)\s+(?:Kind|Tag|uint16|uint32)?\s*=\s*(?:\d+|1 << \d+)\b`)

// Without it: somebody adds a field, a flag or a tag, and the first upgrade of a cluster ends its older
// nodes. testdata/since/version8.txt has what v1.7.0 reads, and version9.txt what is written only
// after Core.Require has allowed it.
func TestFormatAdditionsAreVersioned(t *testing.T) {
	names := map[string]bool{}
	var files []string
	for _, dir := range []string{".", "tables", "../internal/journal", "../internal/journal/codec"} {
		found, err := filepath.Glob(dir + "/*.go")
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, found...)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.HasSuffix(file, "_test.go") {
			for _, m := range constants.FindAllStringSubmatch(string(text), -1) {
				names[m[1]] = true
			}
		}
	}
	for _, c := range formatCommands() {
		fieldsOf(names, reflect.TypeOf(c.body).Elem())
	}
	fieldsOf(names, reflect.TypeFor[Header]())
	fieldsOf(names, reflect.TypeFor[journal.Record]())
	for _, known := range []string{"KindPending", "TagCard", "FlagPast", "RecordTakes", "Spec.Gift", "Order.Parts", "Part.Takes", "Header.Seen"} {
		if !names[known] {
			t.Errorf("%s was not found in the source", known)
		}
	}
	var known []string
	for _, file := range []string{"testdata/since/version8.txt", "testdata/since/version9.txt"} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		known = append(known, strings.Fields(string(text))...)
	}
	for name := range names {
		if !slices.Contains(known, name) {
			t.Errorf("older nodes of a cluster cannot read %s. Unless it is a new kind, or a part of one, call Core.Require for a feature of format 9 in the engine before it is written. Then add the name to testdata/since/version9.txt", name)
		}
	}
}

// fieldsOf notes the fields of a type, and of the types of this package and its internal ones in it.
func fieldsOf(names map[string]bool, t reflect.Type) {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array:
		fieldsOf(names, t.Elem())
	case reflect.Struct:
		for i := range t.NumField() {
			f := t.Field(i)
			if name := t.Name() + "." + f.Name; !names[name] && strings.HasPrefix(t.PkgPath(), reflect.TypeFor[Header]().PkgPath()) {
				names[name] = true
				fieldsOf(names, f.Type)
			}
		}
	}
}

// Without it: a new kind is committed while older nodes are left, and they stop.
func TestNewKindsWaitForAllNodes(t *testing.T) {
	f := func(kind journal.Kind, want uint32) {
		t.Helper()
		if got := Since(AppendHeader(nil, &Header{Kind: kind})); got != want {
			t.Errorf("%v needs version %d, want %d", kind, got, want)
		}
	}
	f(journal.KindTrimCreations, 0)
	f(journal.KindTrimCreations+1, 9)
}
