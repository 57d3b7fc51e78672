// Command gotest runs go test and retries each failed test once, on its own. A test that passes
// then is reported as flaky, with the output of its failure, and the run succeeds.
//
//	gotest -race -timeout 20m ./engine/test ./shard
//
// Packages come last, as paths. Guarantees:
//
//   - G1 Nothing is retried where a retry could hide a real fault: tests of crashes, concurrency,
//     models, audits and cluster faults, data races, build failures, panics and timeouts.
//   - G2 At most three tests are retried, for ten minutes in total. Runs that share the file
//     $GOTEST_FLAKY share these limits.
//   - G3 The last line is that of go test: a package's result, or FAIL. Flaky tests and the cause
//     of each crash precede it.
package main
