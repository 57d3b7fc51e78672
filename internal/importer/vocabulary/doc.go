// Package vocabulary holds the multilingual word lists used to recognize columns and values.
// Translators edit words.txt, from which words_gen.go is generated.
//
//   - V1 A released name keeps its meaning.
//   - V2 The first release's names are frozen, because its jobs resume with them.
package vocabulary

//go:generate go run ../../dev/wordsgen
