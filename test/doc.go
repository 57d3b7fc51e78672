// Package test contains black-box tests that run bin/scrip as a process and use its HTTP API. `make
// test` builds the binary first.
//
//   - B1 The official JavaScript SDK works with only its address changed (sdk_test.go, sdk/).
//   - B2 All SDK and Go client traffic conforms to docs/openapi.yaml, and every documented
//     operation succeeds (contract_test.go, surface_test.go).
//   - B3 kill -9 never loses or duplicates an acknowledged write, or breaks a limit (P1 to P5;
//     kill_test.go).
//   - B4 No request makes the server unresponsive (P10; abuse_test.go).
//   - B5 Every snippet in README.md works (readme_test.go).
//   - B6 The first data format remains readable (format_test.go).
//
// Tests use the client, wire types and history checker, and must not import server packages.
package test
