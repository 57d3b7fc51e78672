// Package mapping builds an import's mapping table and compiles mappings and answers into reader
// instructions. An unknown column that could change a code's value raises a question, which is an
// open row of the table. Question IDs are released API.
//
//   - Q1 A column raises a question if the reader would reject any sampled cell.
//   - Q2 A question's ID depends on its column and choices, not on counts or row order. An
//     unmatched answer rejects the file.
//   - Q3 Answers apply to later files with the same column, even if it would raise no question.
//     Uncovered values raise one, and their codes are disabled until it is answered.
//   - Q4 Questions never contain secret cells. Columns named like secrets are dropped until
//     answered.
//   - Q5 Memory use is independent of file size, except for a Plan.
//
// The package does no I/O: package jobs supplies rows, and the engine supplies saved answers.
package mapping
