// Package redemption implements the operations that price an order: validation, reservation and
// redemption. For other packages, a Qualifier evaluates single offers and a Replacement a changed order.
//
//   - O1 A redemption is evaluated here and decided in its shard's log. If the state changed in
//     between, it is evaluated again (P1, P7).
//   - O2 The same idempotency key, anchor and request yield the stored outcome (P3).
//
// Start with checkout.go, which describes the stages of a redemption.
package redemption
