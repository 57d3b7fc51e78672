package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Without this a field of a type that the generator does not know could be missing from answers.
func TestUnknownTypesAreErrors(t *testing.T) {
	for source, want := range map[string]string{
		"type A struct {\n B float64 `json:\"b\"`\n}":               "float64 is no struct",
		"type A struct {\n B Opt[float64] `json:\"b,omitzero\"`\n}": "Opt[float64] is no struct",
		"type A struct {\n B Opt[Percent] `json:\"b\"`\n}":          "b: writer has no method for Opt[Percent]",
	} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "a.go"), []byte("package wire\n\n"+source+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		if err := run(dir, "encode.go", []string{"A"}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", source, err, want)
		}
	}
}
