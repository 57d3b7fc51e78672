// Package oldviews makes a data directory's views look like those of an earlier release, for tests and
// benchmarks of upgrades.
package oldviews
