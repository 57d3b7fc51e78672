//go:build !linux

package main

import (
	"errors"
	"syscall"
	"time"
)

func childProcAttr() *syscall.SysProcAttr { return nil }

func serveFloor(_, _ string) error { return errors.New("the floor requires Linux") }

func requireDisk(string) error { return nil }

// threadTime falls back to wall-clock time.
func threadTime() time.Duration { return time.Duration(time.Now().UnixNano()) }
