// Command compat compares the source tree and its binary with the releases recorded in compat/.
// Run it with `make compat`. See compat/README.md for how to resolve a finding.
//
//	compat                    compare with every recorded release
//	compat -record NAME       record the tree as release NAME
//	compat -exports           accept the new exports of frozen packages
//
// Apart from the exceptions in each release's allowed.txt, a successful run means:
//
//   - C1 Go programs written against any importable package of a release still compile, as far as
//     apidiff can determine.
//   - C2 Commands, flags, environment variables and settings keep their names, defaults, exit codes
//     and JSON fields. Flags hidden from the help text are checked by running them.
//   - C3 Valid requests stay valid and responses keep their fields, according to docs/openapi.yaml.
//   - C4 Metrics keep their names, types, labels and label values.
//   - C5 Packages other than client, engine and wire have no new exports but those in exports.txt.
//
// Declarations are recorded as Go source and everything else as lines of text, so recordings do
// not depend on the Go version. The command is in the tools module to keep its dependencies out
// of the product.
package main
