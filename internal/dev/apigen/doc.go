// Command apigen writes shard/api_gen.go: the aliases and forwarders that make
// the names in the package's api.txt public. It copies signatures and comments from the internal
// packages, and only parses the source, so it works while they do not compile.
package main

//go:generate go run . -dir ../../../shard
