// Package durable provides file operations that survive power loss, by syncing both file contents
// and parent directories.
package durable
