package server

import (
	"errors"
	"strings"
)

// OneLine keeps errors.Join from spreading an error over several lines.
func OneLine(s string) string { return strings.Join(strings.Split(strings.TrimSpace(s), "\n"), "; ") }

// UsageError marks invalid flags or settings.
type UsageError struct{ err error }

func (e *UsageError) Error() string { return e.err.Error() }
func (e *UsageError) Unwrap() error { return e.err }

// Usage marks err as a usage error.
func Usage(err error) error {
	var already *UsageError
	if err == nil || errors.As(err, &already) {
		return err
	}
	return &UsageError{err}
}
