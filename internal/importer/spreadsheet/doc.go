// Package spreadsheet reads a file of rows as people save it, and gives the rows as text. It knows
// nothing of codes or customers: what a column means is for the caller.
//
//   - T1: The same bytes give the same rows with the same lines, so that a job can go on where it was.
//   - T2: A cell is given as it was written, or its row is refused. Nothing is rounded, cut or guessed.
//   - T3: What is left out is told by Notes. Empty rows are nothing and are not told.
//   - T4: Memory does not grow with the file. One that is beyond a bound is refused before it is read.
//
// # Files
//
//	table.go          opens a file, and gives its rows
//	kind.go           what is no table, such as a PDF
//	limits.go         how large a workbook may be
//
// Text files:
//
//	text.go           commas, semicolons or tabs between cells; which row is the header
//	encoding.go       UTF-8, UTF-16 or older; codepage.go which of the older ones
//
// Workbooks (XLSX):
//
//	workbook.go       which sheet; sheet.go its rows
//	merged.go         cells that are merged over rows
//	format.go         how a number is shown: dates, percentages, zeros in front
//	workbook_text.go  the texts; xml.go the XML around them
package spreadsheet
