//go:build system || nemesis

package test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// wrongBinary is the program with a clock that can be set wrong; nothing else of it differs.
const wrongBinary = "../bin/scrip-wrongclock"

// mounted mounts a file system until the test ends. The tests run in a mount
// namespace of their own (make test-system), so nobody else sees it.
func mounted(t testing.TB, source, target, kind string, flags uintptr, options string) {
	t.Helper()
	if err := syscall.Mount(source, target, kind, flags, options); err != nil {
		t.Fatalf("mount %s on %s: %v: these tests are for root, by 'make test-system'", source, target, err)
	}
	t.Cleanup(func() {
		if err := syscall.Unmount(target, syscall.MNT_DETACH); err != nil {
			t.Errorf("unmount %s: %v", target, err)
		}
	})
}

// smallDisk is a folder on a disk that holds so many bytes.
func smallDisk(t testing.TB, bytes int64) string {
	t.Helper()
	dir := t.TempDir()
	mounted(t, "tmpfs", dir, "tmpfs", 0, fmt.Sprintf("size=%d", bytes))
	return dir
}

// volume is a file system in a file: it can be full, or stand still.
func volume(t testing.TB, bytes int64) string {
	t.Helper()
	dir := t.TempDir()
	image, at := filepath.Join(dir, "image"), filepath.Join(dir, "disk")
	command := func(name string, args ...string) {
		t.Helper()
		if out, err := exec.Command(name, args...).CombinedOutput(); err != nil {
			t.Fatalf("%s %q: %v: %s", name, args, err, out)
		}
	}
	if err := os.WriteFile(image, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Truncate(image, bytes); err != nil {
		t.Fatal(err)
	}
	if err := os.Mkdir(at, 0o700); err != nil {
		t.Fatal(err)
	}
	command("mkfs.ext4", "-q", "-F", "-m", "0", image)
	command("mount", "-o", "loop", image, at)
	t.Cleanup(func() { command("umount", "--lazy", at) }) // threads of a process that was killed may still end
	return at
}

// overFile shows content to this test and its processes wherever path is read,
// /proc/meminfo say.
func overFile(t testing.TB, path, content string) {
	t.Helper()
	suite.Serial(t) // the mount affects every server that starts meanwhile
	shown := filepath.Join(t.TempDir(), "shown")
	if err := os.WriteFile(shown, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
	mounted(t, shown, path, "", syscall.MS_BIND, "")
}

// freeOn is what is free on the disk of a folder.
func freeOn(t testing.TB, dir string) int64 {
	t.Helper()
	var st syscall.Statfs_t
	if err := syscall.Statfs(dir, &st); err != nil {
		t.Fatal(err)
	}
	return int64(st.Bavail) * st.Bsize
}

// occupy takes the disk of a folder but for so many bytes, as another program would.
func occupy(t testing.TB, path string, leave int64) {
	t.Helper()
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }() // the disk is full: this is what it is for
	// Blocks that are taken and not written cost nothing; what the file system needs for itself may
	// be missing at the end.
	for size, at := freeOn(t, filepath.Dir(path))-leave, int64(0); size > 0; {
		err := syscall.Fallocate(int(f.Fd()), 0, at, size)
		switch {
		case err == nil:
			at += size
			size = freeOn(t, filepath.Dir(path)) - leave
		case errors.Is(err, syscall.ENOSPC):
			size /= 2
		case !errors.Is(err, syscall.EINTR):
			t.Fatal(err)
		}
	}
}

func remove(t testing.TB, path string) {
	t.Helper()
	if err := os.Remove(path); err != nil {
		t.Fatal(err)
	}
}

func (s *server) backup(dir string) (status int, answer string) {
	s.t.Helper()
	return s.readResponse(callOps(s.dir, http.MethodPost, s.opsURL+"/backup?to="+dir, waitMax))
}

func (s *server) post(url string, body io.Reader) (status int, answer string) {
	s.t.Helper()
	r, err := http.NewRequest(http.MethodPost, url, body)
	if err != nil {
		s.t.Fatal(err)
	}
	r.Header.Set("X-App-Id", appID)
	r.Header.Set("X-App-Token", appToken)
	r.Header.Set("Content-Type", "text/csv")
	h := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: waitMax}
	return s.readResponse(h.Do(r))
}

func (s *server) readResponse(res *http.Response, err error) (status int, answer string) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
	b, err := io.ReadAll(res.Body)
	if err := errors.Join(err, res.Body.Close()); err != nil {
		s.t.Fatal(err)
	}
	return res.StatusCode, string(b)
}
