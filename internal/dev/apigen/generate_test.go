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

func New() *Service

// Find returns the matches.
func (s *Service) Find(_ context.Context, q *Query, tags ...string) (int, error)

func (s *Service) Count() int

func (q *Query) Find()
`

func shop(list string) fstest.MapFS {
	return fstest.MapFS{"api.txt": {Data: []byte(list)}, "internal/shop/shop.go": {Data: []byte(shopSource)}}
}

func TestGenerate(t *testing.T) {
	t.Parallel()
	const want = `import (
	"context"
	"github.com/scrip-engine/scrip/engine/internal/shop"
)

// Query filters items.
type Query = shop.Query

// Find returns the matches.
func (e *Engine) Find(ctx context.Context, q *Query, tags ...string) (int, error) {
	ctx, failure := e.core.BeginRequest(ctx, new(Call))
	if failure != nil {
		return *new(int), failure
	}
	r0, failure := e.shop.Find(ctx, q, tags...)
	return r0, e.core.EndRequest(ctx, new(Call), failure)
}

func (e *Engine) Count() int {
	return e.shop.Count()
}
`
	got, err := generate("engine", shop("# comment\nshop Query\ne.shop Find\nlocal e.shop Count\n"))
	if err != nil || !strings.HasSuffix(string(got), want) {
		t.Fatalf("got %v:\n%s", err, got)
	}
}

func TestGenerateRejectsInvalidList(t *testing.T) {
	t.Parallel()
	for list, want := range map[string]string{
		"e.shop Find":    "shop.Query",
		"\nshop Missing": "api.txt:2",
		"e.shop Count":   "barrier",
		"e.absent Find":  "absent",
	} {
		if _, err := generate("engine", shop(list)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want an error naming %s", list, err, want)
		}
	}
}
