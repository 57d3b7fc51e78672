// Package units holds the units of an order as runs, and divides amounts among them.
//
// The units of a line are numbered from zero. A Span is a range of those numbers, and a Run is a
// span whose units have the same remaining price and the same history. An offer that takes part of
// a run splits it, so the cost of an operation depends on the number of runs, never on a quantity:
//
//	3 × 12.50          units 0-2 at 12.50
//	three for two      unit 0 at 0.00, units 1-2 at 12.50
//	2.00 off each      unit 0 at 0.00, units 1-2 at 10.50
//
// Every choice among units follows Compare, in which the position comes last. Positions therefore
// decide only among interchangeable units, and a total does not depend on how a cart is split into
// lines or ordered.
//
// The package is deterministic and has no knowledge of discounts; package discount builds on it.
package units
