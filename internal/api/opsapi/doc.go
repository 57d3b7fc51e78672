// Package opsapi holds the requests and responses of the ops port: the state of a node, its cluster and
// its backups. The engine fills them, and the CLI displays them.
package opsapi
