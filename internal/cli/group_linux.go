package cli

import (
	"os/exec"
	"syscall"
)

// inOwnGroup shields a child from terminal signals and terminates it if the parent dies.
func inOwnGroup(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGTERM}
}
