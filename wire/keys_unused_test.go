package wire

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// A key documented as never returned must not appear in the server's sources.
func TestNeverReturnedKeysAreUnused(t *testing.T) {
	t.Parallel()
	var constants []string
	for _, info := range Keys() {
		if info.Family != FamilyReserved && !slices.Contains(unanswered, info.Key) {
			continue
		}
		name := "Key"
		for word := range strings.SplitSeq(info.Key, "_") {
			name += strings.ToUpper(word[:1]) + word[1:]
		}
		constants = append(constants, name)
	}
	check := func(path string, _ fs.DirEntry, err error) error {
		isDefinition := path == "keys.go" || path == "keys_table.go"
		if err != nil || isDefinition || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		source, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		for _, name := range constants {
			if bytes.Contains(source, []byte(name)) {
				t.Errorf("%s uses %s, which docs/errors describes as never returned", path, name)
			}
		}
		return nil
	}
	for _, dir := range []string{".", "../engine", "../httpapi", "../internal/jobs", "../internal/discount"} {
		if err := filepath.WalkDir(dir, check); err != nil {
			t.Fatal(err)
		}
	}
}
