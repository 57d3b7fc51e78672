// Package mapping builds the mapping table of an import and compiles mappings and answers into
// instructions for the readers. An unknown column that could change a code's value raises a
// question, which is an open row of the table. Question IDs are released API.
//
//   - Q1 A column for which the reader would refuse a cell that was seen is asked about.
//   - Q2 The id of a question follows from its column and its answers, and not from counts or from the order of rows. An answer
//     to no question of the list refuses the list.
//   - Q3 What was answered holds for the next list with that column, also where the rule would not ask. A value that the answer does not
//     cover is asked for, and its codes do not work meanwhile.
//   - Q4 No question has a cell of a secret. A column that is called so is left out until somebody answers.
//   - Q5 Memory does not grow with the list.
//
// It reads no file and keeps nothing: package jobs gives it the rows, and the engine what a project remembers.
//
// # Files
//
//	mapping.go   parses, validates and saves mapping entries
//	fields.go    the available meanings and settings
//	compile.go   turns entries into reader instructions and cell rewrites
//	table.go     the mapping table
//	preview.go   the meanings of values, and sample orders
//	survey.go    what is noted of the cells of each column
//	form.go      whether they are days, numbers, people, a few words
//	rule.go      which columns of a list of codes get a question, and which the common one
//	choices.go   the answers that each question has
//	objects.go   the same for lists of customers and products; orders.go of past orders
//	talk.go      takes answers, of the request and of earlier ones, and says what they mean
//	doubts.go    what only a reading finds: the unit of money, empty cells, a code twice
//	kinds.go     and what the codes are that it calls by a word of its own
//	text.go      the questions in words
package mapping
