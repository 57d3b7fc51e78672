// Command compat holds what this tree offers against what earlier releases offered, as
// recorded in compat/ of the repository. `make compat` runs it; compat/README.md says
// what to do about a finding.
//
//	compat                    compare with every release that is recorded
//	compat -record NAME       record what the tree offers now under NAME
//
// It promises that a green run means:
//
//   - C1 A Go program that was written against any importable package
//     of a release compiles, as far as apidiff can tell.
//   - C2 A script's commands, flags, variables and settings are known, have their
//     defaults, and lead to the same exit codes and members of JSON. Flags that no help
//     names any more are tried.
//   - C3 A client's requests are allowed and it finds every field of the answers, by
//     docs/openapi.yaml, which the tests of the program hold to what it does.
//   - C4 An alert finds its metric, with its type, its labels and their values.
//
// The declarations are recorded as Go source and the rest as lines of text, so that no
// record depends on the version of Go that wrote it.
//
// It is in the module of the tools, since the product needs none of what it imports.
//
// # Files
//
//	main.go      compares or records; what allowed.txt lets pass
//	facts.go     what is a break
//	declare.go   what Go programs can reach; programs.go whether they still compile
//	commands.go  commands and flags; session.go what they answer; program.go runs them
//	openapi.go   requests and answers
package main
