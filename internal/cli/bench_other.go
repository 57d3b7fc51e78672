//go:build !linux

package cli

import (
	"errors"
	"syscall"
)

func ownGroup() *syscall.SysProcAttr { return nil }

func splitCPUs() (rest func() error, err error) {
	return nil, errors.New("CPU pinning is only supported on Linux")
}
