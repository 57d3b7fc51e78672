//go:build !unix

package machine

func ofProcess() (int64, error) { return 0, nil }

// Descriptors returns 0 because the limit is unknown.
func Descriptors() int { return 0 }
