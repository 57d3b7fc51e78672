//go:build !linux

package uring

import "errors"

// Ring exists on Linux only.
type Ring struct{}

// New returns an error.
func New() (*Ring, error) { return nil, errors.ErrUnsupported }

// Send is never called: there is no Ring.
func (*Ring) Send([]Op) { panic(errors.ErrUnsupported) }

// Recv is never called.
func (*Ring) Recv([]Op) { panic(errors.ErrUnsupported) }

// Close is never called.
func (*Ring) Close() error { panic(errors.ErrUnsupported) }
