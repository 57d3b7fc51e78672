package main

import (
	"bytes"
	"os"
	"strings"
	"testing"
)

// Without this a translator's words are in the table, and Scrip does not know them.
func TestConstantsMatchTable(t *testing.T) {
	text, err := os.ReadFile("../../importer/vocabulary/words.txt")
	if err != nil {
		t.Fatal(err)
	}
	want, err := generate(string(text))
	if err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile("../../importer/vocabulary/words_gen.go"); err != nil || !bytes.Equal(got, want) {
		t.Errorf("run go generate ./internal/importer/vocabulary (%v)", err)
	}
}

// Without this a slip in the table loses a line of names without a word.
func TestSyntaxErrorReportsLine(t *testing.T) {
	f := func(text, want string) {
		t.Helper()
		if _, err := generate(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
	f("[Ends]\n# x\nen until", "line 3: write a section")
	f("[Ends]\n# x\n\nen: until", "line 4: write a section")
	f("[Ends]\nen: until", "line 2: say below")
	f("[Ends]\n# x\nen: until,", "line 3: a comma")
	f("[Ends]\n# x\nen: valid to\nde: Valid-To", `line 4: the section has "Valid-To" already`)
	f("[Ends]\n# x\n[Ends]", "line 3: the section is there twice")
	f("[Ends]\n# x\nwith: Others", "Others, which is no section")
}
