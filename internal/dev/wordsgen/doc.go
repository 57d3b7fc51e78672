// Wordsgen makes the constants of package vocabulary of its words.txt. go generate runs it in the folder of that package.
//
// All of it is in main.go.
package main
