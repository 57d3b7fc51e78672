// Package headers says what the columns of lists of customers, products, SKUs and orders mean, in whatever language a shop
// system or a spreadsheet has named them. Whoever reads such a list asks it, so that one list means the same everywhere.
//
//	heading.go  the columns, and how their cells are read
//	names.go    what others call them, by package vocabulary; which are passwords
package headers
