// Package discount computes the effect of discounts and gift cards on an order. It is deterministic,
// with no state, goroutines, clock or randomness, so results can be computed outside the log and
// carried into it (P9).
//
// A Stack applies codes to an order. Sale computes refunds for returns, Period
// finds the day, week or month in which a use counts, and Rules decides eligibility.
//
// # Pricing by unit
//
// A Stack holds the order as runs of identical units (internal/discount/units). A Bid
// chooses and prices the units of one discount, the Stack books them (stack_allocate.go), and the
// Step records which units they were (allocation.go). Returns read that allocation through a ledger
// (ledger.go). A sale that was recorded without allocations is refunded from the amounts of its lines.
//
// Amounts are integers in minor units: 500 is five hundred yen or five dollars. The package uses no
// floats and assumes no currency exponent.
//
// # Invariants
//
// Code and tests cite them by number.
//
//   - M1 0 ≤ total ≤ amount. A discount never exceeds the remaining total.
//   - M2 Line discounts plus the unitemized discount equal the order's discount exactly.
//   - M3 No line is discounted by more than its amount.
//   - M4 Caps hold after rounding. The discount is rounded half up once, then allocated by largest
//     remainder, with ties in line order. The order cap applies before allocation, the line cap
//     after it, and the aggregate cap last. Each bundle is rounded and capped like an order.
//   - M5 Nothing overflows. Products use 128 bits, and an order above JSON's exact range (2^53−1)
//     is rejected.
//   - M6 The same discount and order give the same result, and AppendDiscount gives the same bytes
//     on every node and version.
//   - M7 Each code in a stack applies to what the earlier ones left. The order and recorded steps
//     fully determine the result.
//   - M8 Refunds are never negative and, once everything is returned, add up to the amount paid.
//   - M9 The total does not depend on how units are split into lines or on the order of
//     lines, except through Selection.LineUnits and per-product amounts on lines without an ID.
//   - M10 A paid unit meets the purchase condition of each Benefit once.
//
// # Validation
//
// FromRequest and Validate reject meaningless combinations with invalid_voucher and the field's
// path. Fields that discount or restrict are never ignored. A discount that can never have an
// effect is rejected, and an order without eligible items is declined, since a code that succeeds
// without effect confuses customers.
package discount
