//go:build linux && race

package uring

import "syscall"

// The race detector orders socket writes before reads, but sees only ordinary system calls.
// Zero-length calls provide those edges. The real operations report any errors.

func beforeSend(ops []Op) {
	for i := range ops {
		_, _ = syscall.Write(ops[i].FD, nil)
	}
}

func afterRecv(ops []Op) {
	for i := range ops {
		_, _ = syscall.Read(ops[i].FD, nil)
	}
}
