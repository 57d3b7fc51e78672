package dialect

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"
)

// Without this the page says of a column what the code does not do with it.
func TestPage(t *testing.T) {
	const path = "../../../docs/reference/import-formats.md"
	page, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	begin, end := []byte("<!-- systems: written by internal/importer/dialect -->\n"), []byte("<!-- /systems -->\n")
	head, rest, found := bytes.Cut(page, begin)
	_, tail, closed := bytes.Cut(rest, end)
	if !found || !closed {
		t.Fatalf("%s has no place for the systems", path)
	}
	want := bytes.Join([][]byte{head, begin, sections(), end, tail}, nil)
	if *update {
		if err := os.WriteFile(path, want, 0o644); err != nil {
			t.Fatal(err)
		}
	} else if !bytes.Equal(page, want) {
		t.Errorf("%s is not what the tables of this package say: run go test ./internal/importer/dialect -update", path)
	}
}

// sections has one for each system, with what becomes of its columns.
func sections() []byte {
	var b bytes.Buffer
	for i := range systems {
		s := &systems[i]
		fmt.Fprintf(&b, "\n### %s\n\n%s\n", s.title, s.about)
		if s.code() == "" {
			continue // nothing of it is read
		}
		fmt.Fprintf(&b, "\n| Column (`--from %s`) | Meaning |\n| --- | --- |\n", s.name)
		for n := 0; n < len(s.columns); n++ {
			c := &s.columns[n]
			says, together := c.doc, names(c.name)
			for ; n+1 < len(s.columns) && s.columns[n+1].doc == says; n++ {
				together += ", " + names(s.columns[n+1].name)
			}
			if (c.parse == unsupported || c.parse == maybeUnsupported && c.to == noTarget) && !strings.Contains(says, "**lost**") { // else it says itself which part
				says = "**lost**: " + says
			}
			if says != "not needed" {
				fmt.Fprintf(&b, "| %s | %s |\n", together, says)
			}
		}
	}
	b.WriteByte('\n')
	return b.Bytes()
}

func names(list string) string { return "`" + strings.ReplaceAll(list, "|", "`, `") + "`" }
