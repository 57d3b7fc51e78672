package catalog

import (
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// Without it: a node that is not upgraded yet would stop at a command that a newer one has committed.
func TestCommandsRequireLogVersion(t *testing.T) {
	f := func(b Body, want uint32) {
		t.Helper()
		if got := Since(b); got != want {
			t.Errorf("%T needs version %d, want %d", b, got, want)
		}
	}
	next := newestKinds[1].document + 1
	f(&PutDocument{Kind: next - 1}, 1)
	f(&PutDocument{Kind: next}, 2)
	f(&PutDocument{Kind: newestKinds[2].document}, 2)
	f(&PutDocument{Kind: newestKinds[2].document + 1}, 3)
	f(&PutDocument{Kind: DocumentTill}, 3)
	f(&PutDocument{Kind: DocumentTill + 1}, 4)
	f(&PutDocument{Kind: DocumentBacktestReport + 1}, 6)
	f(&PutDocument{Kind: DocumentPlanPage}, 6)
	f(&PutDocument{Kind: DocumentPlanPage + 1}, 9)
	f(&ApplyPlan{}, 6)
	f(&EndChangeRun{}, 7)
	f(&Note{}, 2)
	f(&DeleteDocument{Kind: next}, 2)
	f(&PutDocuments{Documents: []DocumentEntry{{Kind: DocumentProduct}, {Kind: next}}}, 2)
	for _, b := range slices.Concat(everyCommand(), everySetting(), everyAccess(), everyRule(), everyDocument(), everyPut(), everyPublicKey()) {
		if k, ok := b.(*CreateKey); ok && k.Scopes != nil {
			f(b, 2) // no release made one, and none would hold it to them
			continue
		}
		f(b, 1)
	}
	f(everyNarrow()[0], 2)
	type part struct {
		New   string `since:"2"`
		Newer string `since:"3"`
	}
	type command struct {
		Parts []part
		One   *part
	}
	g := func(c command, want uint32) {
		t.Helper()
		if got := sinceOf(reflect.ValueOf(c)); got != want {
			t.Errorf("%+v needs version %d, want %d", c, got, want)
		}
	}
	g(command{Parts: []part{{}}}, 1)
	g(command{Parts: []part{{}, {New: "x"}}}, 2)
	g(command{One: &part{New: "x"}}, 2)
	g(command{Parts: []part{{Newer: "x"}}, One: &part{New: "x"}}, 3)
}

// Without it: somebody adds a field, and the first upgrade of a cluster ends its older nodes.
// testdata/version1.txt has the fields that the first version of the cluster knows, and version2.txt those of the next.
func TestNewFieldsHaveSinceTag(t *testing.T) {
	for version := firstVersion; version < NewestVersion; version++ {
		fields := map[string]bool{}
		for kind := KindInit; kind <= newestKinds[version].command; kind++ {
			gather(fields, reflect.TypeOf(newBody(kind)).Elem(), uint32(version))
		}
		file := fmt.Sprintf("testdata/version%d.txt", version)
		all := strings.Join(slices.Sorted(maps.Keys(fields)), "\n") + "\n"
		if *rewrite {
			if err := os.WriteFile(file, []byte(all), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		known := strings.Fields(string(text))
		for field := range fields {
			if !slices.Contains(known, field) {
				t.Errorf("older nodes of a cluster cannot read %s: give it the tag `since:\"%d\"`, and omitempty or omitzero", field, NewestVersion)
			}
		}
	}
}

// gather notes the fields of a type that a version has.
func gather(fields map[string]bool, t reflect.Type, version uint32) {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array:
		gather(fields, t.Elem(), version)
	case reflect.Struct:
		for i := range t.NumField() {
			f := t.Field(i)
			name := t.Name() + "." + f.Name
			if sinceField(f) > version || fields[name] {
				continue
			}
			fields[name] = true
			gather(fields, f.Type, version)
		}
	}
}
