// Package suite holds the settings that tests share: size, seeds, parallelism and ports.
//
// Every test runs in every tier. The default size keeps `go test ./...` quick, and
// SCRIP_TEST_SIZE=full selects the size of `make test-release`. Only tests import this package.
package suite
