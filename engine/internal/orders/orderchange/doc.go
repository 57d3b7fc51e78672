// Package orderchange changes the items or codes of an order that has redemptions.
//
// It composes the new order, has package redemption price it without the order's own usage, and
// compares that price with what was paid. One command (journal.KindReplace) then rolls back the old
// redemptions and writes the new ones, so no other request can take the freed capacity.
package orderchange
