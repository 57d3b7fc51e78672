// Package selection chooses the automatic promotions of a cart. Select is a pure function of the
// cart, the eligible offers and what their limits leave; the caller checks rules, dates and counters.
//
// Offers apply in these stages, and within each the promotions precede the codes:
//
//  1. Sales: each unit gets its best one, and the other stages start from that price (sales.go).
//  2. Item promotions, which compete: a unit takes part in at most one (compete.go).
//  3. Gifts, then item codes.
//  4. Order promotions, oldest campaign first, then order codes.
//  5. Shipping discounts.
//
// A campaign other than a sale contributes at most one tier. Exclusive offers are compared with the
// whole combination of the others (exclusivity.go).
package selection
