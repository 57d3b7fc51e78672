// Package datadir prepares data directories whose cluster secret follows the test's seed, for tests
// that use the engine's public API or the binary. Only tests import this package.
package datadir
