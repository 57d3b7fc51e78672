package main

import (
	"strings"
	"testing"
	"testing/fstest"
)

const shopSource = `package shop

import "context"

// Query filters items.
type Query struct{}

// Find returns the matches.
func Find(_ context.Context, q *Query, tags ...string) (int, error)

func (q *Query) Find()
`

func shop(list string) fstest.MapFS {
	return fstest.MapFS{"api.txt": {Data: []byte(list)}, "internal/shop/shop.go": {Data: []byte(shopSource)}}
}

func TestGenerate(t *testing.T) {
	t.Parallel()
	const want = `import (
	"context"
	"github.com/scrip-engine/scrip/shard/internal/shop"
)

// Query filters items.
type Query = shop.Query

// Find returns the matches.
func Find(ctx context.Context, q *Query, tags ...string) (int, error) {
	return shop.Find(ctx, q, tags...)
}
`
	got, err := generate("shard", shop("# comment\nshop Query Find\n"))
	if err != nil || !strings.HasSuffix(string(got), want) {
		t.Fatalf("got %v:\n%s", err, got)
	}
}

func TestGenerateRejectsInvalidList(t *testing.T) {
	t.Parallel()
	for list, want := range map[string]string{
		"shop Find":      "shop.Query",
		"\nshop Missing": "api.txt:2",
		"absent Find":    "absent",
	} {
		if _, err := generate("shard", shop(list)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want an error naming %s", list, err, want)
		}
	}
}
