// Package orders reads the files of orders and redemptions that other shop systems export, and lists that people have made, for
// a shop that brings its history along.
//
//   - H1 A format is one table: how it is recognised, and what its columns are called. Their order and case mean nothing.
//   - H2 An order that cannot be read is handed out with the reason. Rows that never were an order are counted in the notes.
//   - H3 An order has one name for its customer, so that an old address never replaces a newer one.
//   - H4 It has no clock, and knows no code: whether one is a discount or a card is for the caller to find out.
//
// # Files
//
//	read.go       goes through a file, and puts the rows of an order together
//	formats.go    the systems, their columns, and what a status means
//	list.go       lists of no known system
//	order.go      what an order is, and how it is made of its first row
//	lines.go      its goods and its codes
//	cells.go      money, quantities and dates
//	rollbacks.go  which redemptions of Voucherify were given back
//	customers.go  gives the orders of Voucherify the ids that the shop has for its customers
package orders
