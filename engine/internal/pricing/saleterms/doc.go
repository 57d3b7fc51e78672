// Package saleterms stores and reads the terms on which an order was sold, so that later edits of
// offers, rules, products and collections alter no refund (docs/adr/0068).
//
// A checkout writes a Record with its redemption. Read resolves the records of an order to Terms,
// using the versions that the catalog retains. A Cart matches lines with those that were sold, and
// checks an offer's rules against them. Redemptions without a record enter through Terms.Infer.
package saleterms
