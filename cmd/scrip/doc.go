// Command scrip is the Scrip server and its CLI. The commands are in internal/cli, and the server's
// settings and startup in internal/server.
package main
