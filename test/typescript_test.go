//go:build e2e

package test

import "testing"

func TestGeneratedClientsAndStorefront(t *testing.T) {
	t.Parallel()

	s := start(t, t.TempDir())
	runNode(t, "typescript", []string{"--test", "--test-reporter=spec"}, "*.test.js", "SCRIP_URL="+record(s).proxy.URL)
}
