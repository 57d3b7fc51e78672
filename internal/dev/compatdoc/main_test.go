package main

import (
	"testing"

	"github.com/scrip-engine/scrip/httpapi"
)

// Without this the page counts another list than Voucherify's, or names a path twice.
func TestTheListHasEveryOperationOnce(t *testing.T) {
	groups, err := read(operations, httpapi.Operations())
	if err != nil {
		t.Fatal(err)
	}
	seen, published := map[string]bool{}, 0
	for _, g := range groups {
		if g.name != legacyGroup {
			published += len(g.ops)
		}
		for _, op := range g.ops {
			name := parameter.ReplaceAllString(op.method+" "+op.path, "{}")
			if seen[name] {
				t.Errorf("%s is listed twice", name)
			}
			seen[name] = true
		}
	}
	if published != 241 {
		t.Errorf("%d operations, and their description of August 2026 has 241", published)
	}
}

// Without this a restriction without a route, or a route without an effect, counts as served.
func TestSupportedCount(t *testing.T) {
	groups, err := read("# words\n\n## A\nGET /a/{id}\nPUT /a/{id} no name\nPOST /a answered: nothing\nGET /b soon\n",
		[]string{"GET /a/{other}", "PUT /a/{other}", "POST /a"})
	if err != nil || len(groups) != 1 || groups[0].count() != 2 {
		t.Fatalf("%+v, %v", groups, err)
	}
	want := "\n### A\n\n| Operation | Difference |\n|---|---|\n| `PUT /a/{id}` | no name |\n" +
		"| `POST /a` | accepted without effect: nothing |\n\nNot supported:\n\n- `GET /b`\n\n"
	if got := string(differences(groups)); got != want {
		t.Errorf("got %s", got)
	}
	groups, err = read("## Whole\nGET /a\n\n## "+legacyGroup+"\nGET /b\nPUT /b\nGET /c\n", []string{"GET /a", "GET /b", "PUT /b"})
	want = "\n### Older paths\n\nAs documented:\n\n- `GET, PUT /b`\n\nNot supported:\n\n- `GET /c`\n\n"
	if got := string(differences(groups)); err != nil || got != want {
		t.Errorf("%v: got %s", err, got)
	}
	for _, bad := range []string{"GET /a", "## A\nGET a"} {
		if _, err := read(bad, nil); err == nil {
			t.Errorf("%q was read", bad)
		}
	}
}
