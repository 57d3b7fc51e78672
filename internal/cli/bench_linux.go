package cli

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"
)

// ownGroup shields a child from terminal signals and terminates it if the parent dies.
func ownGroup() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGTERM}
}

// splitCPUs pins this process, and children started next, to half of the CPUs. rest moves it to the
// other half.
func splitCPUs() (rest func() error, err error) {
	var all, first, second unix.CPUSet
	if err := unix.SchedGetaffinity(0, &all); err != nil {
		return nil, fmt.Errorf("processors: %w", err)
	}
	if all.Count() < 2 {
		return nil, errors.New("CPU pinning requires at least two CPUs")
	}
	for cpu, left := 0, all.Count()/2; first.Count()+second.Count() < all.Count(); cpu++ {
		switch {
		case !all.IsSet(cpu):
		case left > 0:
			first.Set(cpu)
			left--
		default:
			second.Set(cpu)
		}
	}
	return func() error { return setAffinity(&second) }, setAffinity(&first)
}

// setAffinity sets every thread's affinity, rescanning because new threads inherit their creator's.
func setAffinity(cpus *unix.CPUSet) error {
	for moved := map[string]bool{}; ; {
		threads, err := os.ReadDir("/proc/self/task")
		if err != nil {
			return err
		}
		before := len(moved)
		for _, t := range threads {
			id, err := strconv.Atoi(t.Name())
			if err != nil || moved[t.Name()] {
				continue
			}
			if err := unix.SchedSetaffinity(id, cpus); err != nil && err != unix.ESRCH {
				return fmt.Errorf("processors: %w", err)
			}
			moved[t.Name()] = true
		}
		if len(moved) == before {
			return nil
		}
	}
}
