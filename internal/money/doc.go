// Package money has currencies, percentages, and exact arithmetic on amounts in minor units. It imports no other
// Scrip package.
//
// Numbers are integers, never floats, and an operation that would overflow reports that. The currency table is
// embedded, so that a currency keeps its number and its digits in every release. internal/dev/tablegen generates it.
package money
