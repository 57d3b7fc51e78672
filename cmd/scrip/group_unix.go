//go:build unix && !linux

package main

import (
	"os/exec"
	"syscall"
)

// inOwnGroup shields a child from terminal signals.
func inOwnGroup(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }
