// Wordsgen generates package vocabulary's constants from words.txt. It runs in that package's
// directory.
package main
