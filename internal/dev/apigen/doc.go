// Command apigen writes engine/api_gen.go: the aliases and forwarding methods that make the names
// listed in engine/api.txt public. It copies signatures and comments from engine/internal, and only
// parses the source, so it works while the engine does not compile.
package main

//go:generate go run . -dir ../../../engine
