//go:build !unix

package main

import "errors"

func reexec() error { return errors.ErrUnsupported }
