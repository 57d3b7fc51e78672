// Command gotest runs go test with its arguments, and tries again alone what failed: a machine that
// does much else fails a test now and then for nothing. What passes then is named as unsteady, and
// the run goes on.
//
//	gotest -race -timeout 20m ./engine ./shard
//
// Packages stand at the end, as paths. It promises:
//
//   - G1 One failure is a failure where a second try could hide a mistake that is there: in tests
//     about crashes, orders of events, audits and faults of clusters, after a report of the race
//     detector, and where no single test is to blame: a build, a panic, a time-out.
//   - G2 At most three tests are tried again, and for ten minutes in all. Runs that share the file
//     in $GOTEST_UNSTEADY share this bound, too.
//   - G3 The last line is go test's: that of a package, or FAIL. Above it stand the tests that
//     were unsteady, and the cause of each crash.
//
// # Files
//
//	main.go      which tests are never tried again, and how often the others are
//	printer.go   prints what go test says
//	unsteady.go  remembers tests that failed once
package main
