//go:build !unix

package server

import "errors"

func reexec() error { return errors.ErrUnsupported }
