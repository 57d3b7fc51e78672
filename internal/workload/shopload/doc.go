// Package shopload defines the workload of an online shop: carts, automatic promotions and the
// requests of a visit. The shop scenario, the published benchmarks and the regression gates share it.
//
// Products are always renamed with the shop's prefix, so its promotions match no real cart.
// Requests depend only on their arguments, so they can be repeated with the same idempotency key.
package shopload
