//go:build !unix

package server

// RestoreOwner is a no-op without Unix file ownership.
func RestoreOwner(_, _ string) error { return nil }
