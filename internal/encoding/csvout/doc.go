// Package csvout writes every CSV file that users download. It escapes spreadsheet formulas in all
// columns, unless a caller exempts one by name.
package csvout
