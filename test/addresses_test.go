//go:build e2e

package test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"slices"
	"testing"
)

// freeAddress is one that a program can listen on in a moment, and none of those in taken. Its port is below those that the system
// gives to outgoing connections: else a node that has just started could have taken it meanwhile.
func freeAddress(t testing.TB, taken map[string]string) string {
	t.Helper()
	const first, many, tries = 12_000, 20_000, 1000
	var last error
	for range tries {
		ln, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", first+rand.IntN(many)))
		if err != nil {
			last = err
			continue
		}
		if err := ln.Close(); err != nil {
			t.Fatal(err)
		}
		if free := ln.Addr().String(); !slices.Contains(slices.Collect(maps.Values(taken)), free) {
			return free
		}
	}
	t.Fatalf("no free port: %v", last)
	return ""
}
