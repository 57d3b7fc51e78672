// Package csvrows reads rows of RFC 4180: cells parted by one byte, a cell in quotes may hold
// that byte, line breaks and doubled quotes. It streams, and holds one row of at most
// coupon.CSVLineBytesMax at a time.
//
// A quote that nobody closed would swallow the rows after it. So a bad row ends with its first
// line, and reading goes on at the next: what stands there is a row again as soon as it has as
// many cells as the rows before, and each line until then is told as one that was not read.
//
// Careless programs do not double a quote inside a cell. Options.Careless reads their rows too, where
// they have one meaning.
//
// encoding/csv is not used: it has no bound on a row, and after a bad row it cannot tell where
// the next one begins.
//
// # Files
//
//	reader.go    reads a text row by row
//	quotes.go    where a cell and a row end, and what is a bad row
//	careless.go  rows of careless programs
package csvrows
