// Package ledger folds the decoded records of an order into its current state: lines with an
// identity, the gifts that offers added, and each redemption's share of what the customer keeps.
//
// A unit is identified by its position: the index of its line in the sale that returns refer to.
// Fold assigns positions to the order's lines, so readers never pair lines themselves.
//
// The units of a measured line are the thousandths of its measure; see wire.OrderItem.Portions.
//
// The package does no I/O, never modifies its input, and uses no response types.
package ledger
