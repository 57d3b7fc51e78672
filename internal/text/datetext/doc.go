// Package datetext parses dates as people and spreadsheets write them, and reports when the order of
// day and month is ambiguous. Imports use it for cells, and rules for birthdates.
package datetext
