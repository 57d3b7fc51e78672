package blobstore

import (
	"context"
	"errors"
	"net"
	"syscall"

	"github.com/minio/minio-go/v7"
)

// ErrOffline means that an object is listed, but is in a storage class from which it cannot be read.
var ErrOffline = errors.New("the object is in a cold storage class")

// errNoDirectory means that the root of a Vault is missing.
var errNoDirectory = errors.New("mount or create it")

// Cause returns the reason of a store's error in a few words that name no object, such as
// "AccessDenied" or "timeout". It returns "" for any other error.
func Cause(err error) string {
	if rejection, ok := errors.AsType[minio.ErrorResponse](err); ok && rejection.Code != "" {
		return rejection.Code
	}

	if exchange, ok := errors.AsType[*identityError](err); ok {
		return exchange.cause
	}

	if errno, ok := errors.AsType[syscall.Errno](err); ok {
		return errno.Error()
	}

	_, isOfNetwork := errors.AsType[net.Error](err)

	switch {
	case errors.Is(err, errHung), errors.Is(err, errStalled), errors.Is(err, context.DeadlineExceeded):
		return "timeout"
	case errors.Is(err, errNoDirectory):
		return "no such directory"
	case isOfNetwork:
		return "network error"
	}

	return ""
}
