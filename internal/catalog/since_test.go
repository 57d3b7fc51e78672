package catalog

import (
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// Without it: a node that is not upgraded yet would stop at a command that a newer one has committed.
func TestCommandsRequireLogVersion(t *testing.T) {
	const newKind = lastDocumentOfFormat8 + 1

	for _, b := range slices.Concat(everyCommand(), everySetting(), everyAccess(), everyRule(), everyDocument(), everyPut(), everyPublicKey()) {
		if got := Since(b); got != 0 {
			t.Errorf("%T needs format %d, want none", b, got)
		}
	}

	for _, b := range []Body{
		&PutDocument{Kind: newKind},
		&DeleteDocument{Kind: newKind},
		&PutDocuments{Documents: []DocumentEntry{{Kind: DocumentProduct}, {Kind: newKind}}},
		&UpdateCampaign{KeepsCards: true},
	} {
		if got := Since(b); got != Format9 {
			t.Errorf("%T needs format %d, want 9", b, got)
		}
	}
}

// Without it: somebody adds a field, and the first upgrade of a cluster ends its older nodes.
// testdata/version8.txt has the fields that v1.7.0 reads.
func TestNewFieldsHaveSinceTag(t *testing.T) {
	fields := map[string]bool{}
	for kind := KindInit; kind <= lastKindOfFormat8; kind++ {
		gather(fields, reflect.TypeOf(newBody(kind)).Elem())
	}

	text, err := os.ReadFile("testdata/version8.txt")
	if err != nil {
		t.Fatal(err)
	}

	known := strings.Fields(string(text))
	for field := range fields {
		if !slices.Contains(known, field) {
			t.Errorf("older nodes of a cluster cannot read %s: give it the tag `since:\"9\"`, and omitempty or omitzero", field)
		}
	}
}

// gather notes the fields of a type that have no since tag.
func gather(fields map[string]bool, t reflect.Type) {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array:
		gather(fields, t.Elem())
	case reflect.Struct:
		for i := range t.NumField() {
			f := t.Field(i)
			name := t.Name() + "." + f.Name
			if isNewField(f) || fields[name] {
				continue
			}
			fields[name] = true
			gather(fields, f.Type)
		}
	}
}
