// Metricsdoc generates docs/reference/metrics.md from the metrics that an engine and server
// register.
//
//	go run ./internal/dev/metricsdoc -out docs/reference/metrics.md
//
// Invariants:
//
//   - M1 The page lists exactly the registered families, with type, unit, labels and help.
//   - M2 Every family and its labels exist at startup, so that rates and alerts see the first
//     event. Per-route series that no alert uses may appear on first request.
//   - M3 Label values come from bounded sets and never name a code or customer.
//   - M4 A family's name and help text both state its unit.
package main

//go:generate go run . -out ../../../docs/reference/metrics.md
