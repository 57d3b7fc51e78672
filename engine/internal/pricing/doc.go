// Package pricing computes what an order costs. Start with Price, which has the whole order of pricing.
//
// An Input holds the order, its offers with their counters, and what earlier requests have redeemed. The
// Result has a Verdict for each offer. Checkouts, quotes, reported sales and order changes differ only in
// their input: each offer has an origin, which determines where its amount comes from.
//
// The input also has the available features, so a price never sees both sides of an upgrade.
//
// The package does no I/O and imports no service. Package discount has the arithmetic of one discount, and
// package selection the stacking rules and the choice among promotions. The files in testdata show
// examples.
package pricing
