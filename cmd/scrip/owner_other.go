//go:build !unix

package main

// restoreOwner is a no-op without Unix file ownership.
func restoreOwner(_, _ string) error { return nil }
