// Package vocabulary has the words by which the columns of lists are known and their cells are read, in all languages. They stand in words.txt, which a
// translator can read and change without knowing Go; words_gen.go is made of it.
//
//   - V1 A name that a release knew keeps its meaning.
//   - V2 The names of the first release never change: jobs that it began go on by them.
//
// It does not know what follows from a word.
//
// # Files
//
//	match.go  how a name is compared with a list
//	first.go  the names of the first release
package vocabulary

//go:generate go run ../../dev/wordsgen
