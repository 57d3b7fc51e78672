//go:build unix && !linux

package cli

import (
	"os/exec"
	"syscall"
)

// inOwnGroup shields a child from terminal signals.
func inOwnGroup(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }
