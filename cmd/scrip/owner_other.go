//go:build !unix

package main

// keepOwner is a no-op without Unix file ownership.
func keepOwner(_, _ string) error { return nil }
