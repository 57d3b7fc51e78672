// Package machine reads the process's effective memory and file descriptor limits and derives
// defaults from them. It ignores unreadable limits and never changes one.
package machine
