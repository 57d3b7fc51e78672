// Command mutants runs mutation tests (`make mutants`). Each entry in mutants.txt injects a
// plausible bug, such as a skipped fsync, and names the invariant it breaks and the test that must
// catch it.
//
//	M1  A mutant is caught only if its test ran and failed. Build failures, unmatched
//	    patterns and timeouts are errors.
//	M2  A mutant whose old text does not occur exactly once is stale, which is an error.
//	M3  The tree is never modified; mutations use go's -overlay flag.
//	M4  The exit code is 0 only if every mutant was caught.
//
// Mutations of function bodies share one build and are selected at run time. Others are built
// separately. Tests that start bin/scrip run unmutated code, and checking that tests pass without
// mutation is left to `make test`.
package main
