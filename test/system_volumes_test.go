//go:build system

package test

import (
	"context"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Without it a server does not start on exFAT, on the shares of a cloud and in the folders of a virtual machine:
// a file there has one name.
func TestSystemAVolumeWithoutHardLinks(t *testing.T) {
	t.Parallel()
	refuseLinks(t)
	dir := t.TempDir()
	if out, err := exec.Command("ln", "/proc/self/exe", filepath.Join(dir, "link")).CombinedOutput(); err == nil || !strings.Contains(string(out), "not permitted") {
		t.Fatalf("a hard link is made: %v %s", err, out)
	}
	s := start(t, filepath.Join(dir, "data"))
	if err := makeVoucher(s.once(), "ONE-NAME"); err != nil {
		t.Error(err)
	}
	if status, answer := s.upload(strings.NewReader("code\nFROM-A-FILE-1\n")); status != 202 {
		t.Errorf("an import: %d %s", status, answer)
	}
	if status, answer := s.backup(filepath.Join(dir, "backup")); status != 200 {
		t.Errorf("a backup: %d %s", status, answer)
	}
	s.stop()
	s.begin()
	if _, err := s.once().Voucher(context.Background(), "ONE-NAME"); err != nil {
		t.Error(err)
	}
	s.stop()
}

// refuseLinks has the kernel refuse every hard link of the programs that this test starts, with the error of a file
// system that has none.
func refuseLinks(t *testing.T) {
	t.Helper()
	runtime.LockOSThread() // it ends with the test, and the filter with it
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS}, // the number of the call
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, Jf: 1, K: unix.SYS_LINKAT},
		{Code: unix.BPF_RET | unix.BPF_K, K: seccompErrno | uint32(unix.EPERM)},
		{Code: unix.BPF_RET | unix.BPF_K, K: seccompAllow},
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		t.Fatal(err)
	}
	if err := unix.Prctl(unix.PR_SET_SECCOMP, unix.SECCOMP_MODE_FILTER, uintptr(unsafe.Pointer(&program)), 0, 0); err != nil {
		t.Fatal(err)
	}
}

// Answers of a filter, from linux/seccomp.h.
const (
	seccompErrno = 0x00050000
	seccompAllow = 0x7fff0000
)

// Without it whoever starts the server again after the kernel has made a broken disk read-only looks for another
// process, or deletes data that are whole.
func TestSystemAReadOnlyFileSystem(t *testing.T) {
	t.Parallel()
	disk := smallDisk(t, 256<<20)
	s := start(t, disk+"/data", "--disk-low", "16MiB")
	s.stop()
	remount := func(flags uintptr) {
		t.Helper()
		if err := syscall.Mount("", disk, "", syscall.MS_REMOUNT|flags, ""); err != nil {
			t.Fatal(err)
		}
	}
	remount(syscall.MS_RDONLY)
	for _, dir := range []string{disk + "/data", disk + "/new"} {
		out, err := command(t, "serve", "--data", dir, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0").CombinedOutput()
		if text := string(out); err == nil || !strings.Contains(text, "read-only file system") || !strings.Contains(text, dir) || strings.Contains(text, "another process") {
			t.Errorf("%s: %v %s", dir, err, out)
		}
	}
	remount(0)
	s.begin()
	s.stop()
}
