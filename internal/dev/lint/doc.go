// Package lint checks project rules that the compiler does not. It consists of tests only: run
// `go test ./internal/dev/lint`.
//
//	L1 A package imports only lower layers, and only tests import test helpers.
//	L2 The deterministic packages (shard, catalog, discount) use no clock, randomness or I/O, and do
//	   not depend on map order (P1, P9).
//	L3 No test is skipped or sleeps to wait for a condition.
//	L4 Package variables are errors or constant tables, and there are no init functions.
//	L5 Every package has a doc.go, and the files that it names exist.
//	L6 The terms in words_test.go are not used, and docs and UI text avoid those in terms_test.go.
//	L7 The files, headings, names and metrics that the docs refer to exist.
//	L8 An engine package exports only names that other packages use.
//	L9 The engine names features, not format numbers.
//
// A comment that starts with "sleep:" or "order:" exempts a sleep or a map iteration and gives the
// reason.
package lint
