// Package languages reads the files by which a shop adds a language to English and German. One file has all words of a
// language: of the console, the till, the customers' page, the mails, and what shoppers read of a refusal.
//
//	file.go     what such a file has, and the English one that a translator begins with
//	read.go     a folder of them
//	compare.go  which texts of a file can be used, and which it lacks
//	set.go      what the server asks of them
//
// # Invariants
//
//   - LA1 A text that is used has no place that its English one has not, and a mail has what it is of no use without.
//   - LA2 A text that does not fit is left out and named. It never stops a start: English texts change with upgrades.
package languages
