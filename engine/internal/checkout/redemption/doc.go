// Package redemption validates, reserves and redeems offers. Every operation has the same stages:
//
//	load     reads the catalog, the shard and the views (load.go)
//	price    passes that state to package pricing (price.go)
//	commit   proposes one command, which the shard decides (command.go, commit.go)
//	respond  renders the committed records (render_response.go)
//
// An attempt is repeated if the state that it loaded turns out to be stale; see checkout.go. For other
// packages, a Probe prices single offers and a Replacement a changed order.
//
//   - O1 A redemption is evaluated here and decided in its shard's log. If the state changed in
//     between, it is evaluated again (P1, P7).
//   - O2 The same idempotency key, anchor and request yield the stored outcome (P3).
package redemption
