// Package spelling reads what people and spreadsheets write in a cell, whatever its column is:
// figures of any script, yes and no in the languages of people, and days as a spreadsheet counts them.
//
// What it promises: a text has one meaning here, or none.
//
// # Files
//
//	spelling.go  figures of any script; yes and no; names without case and signs
//	day.go       days as a spreadsheet counts them
//	damage.go    what a spreadsheet has shortened or could not calculate
//	persons.go   the remark about columns that name persons
package spelling
