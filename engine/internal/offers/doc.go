// Package offers implements codes, campaigns, promotions, validation rules, redemptions, orders,
// customers and products. They share a package because a redemption depends on all of them.
//
//   - O1 A redemption is evaluated here and decided in its shard's log. If the state changed in
//     between, it is evaluated again (P1, P7).
//   - O2 The same idempotency key, anchor and request yield the stored outcome (P3).
//   - O3 Responses are rendered from the committed record, so a retry gets the same one.
//   - O4 A caller without the balances permission cannot grant value indirectly either.
//   - O5 A list reports its as-of time, and includes entries acknowledged before the call (P8).
//
// Start with checkout.go, which describes the stages of a redemption. Files are prefixed by stage
// or subject.
//
// Query fields are served by the indexes of package views. Other list filters are applied to the
// rendered objects by SelectPage.
//
// The package imports core and node. It reaches the packages that depend on it through Hooks.
package offers
