// Package csvrows streams RFC 4180 rows of at most coupon.CSVLineBytesMax. Unlike encoding/csv, it
// bounds rows and recovers from malformed ones.
//
// A malformed row ends at its first line, so an unclosed quote cannot swallow later rows.
// Subsequent lines are reported as errors until one has the expected cell count. Options.Lenient
// also accepts unescaped quotes where unambiguous.
package csvrows
