//go:build !unix

package pace

// truncate does nothing here, so a file is freed when it is closed.
func truncate(uintptr, int64) error { return nil }
