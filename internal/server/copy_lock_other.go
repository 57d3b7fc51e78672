//go:build !unix

package server

import (
	"errors"
	"os"
)

func lockForReading(*os.File) error { return errors.ErrUnsupported }
