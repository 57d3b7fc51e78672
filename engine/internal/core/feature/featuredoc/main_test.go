package main

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core/feature"
)

func TestReplaceLists(t *testing.T) {
	t.Parallel()

	const (
		head = "Before.\n<!-- format 3: written by engine/internal/core/feature/featuredoc -->\n"
		tail = "<!-- /format 3 -->\nAfter.\n"
		want = head + `
| Feature | Until the cluster is finalized |
| --- | --- |
| PINs | Rejected |

` + tail
	)

	rows := []feature.Row{
		{Format: 3, Title: "PINs", Before: "Rejected"},
	}

	if got, err := replaceLists(head+"Outdated.\n"+tail, rows); got != want || err != nil {
		t.Errorf("page = %q, %v, want %q", got, err, want)
	}

	for _, page := range []string{head, tail, tail + head} {
		if _, err := replaceLists(page, rows); err == nil {
			t.Errorf("%q was accepted without a pair of markers", page)
		}
	}
}
