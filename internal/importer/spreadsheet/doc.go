// Package spreadsheet reads delimited text and XLSX files as rows of strings, detecting the
// delimiter and header. Text is UTF-8, UTF-16 with a byte order mark, or Windows-1252. Callers
// interpret the columns.
//
//   - T1: The same bytes yield the same rows and line numbers, so jobs can resume.
//   - T2: A cell is returned as written, or its row is rejected. Nothing is rounded, truncated or
//     guessed.
//   - T3: Notes reports everything skipped, except empty rows.
//   - T4: Memory is bounded regardless of file size. Oversized files are rejected before reading.
package spreadsheet
