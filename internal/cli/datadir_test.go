package cli

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/internal/server"
)

// Without this a slip in --data puts a shop's vouchers among somebody's photos, and whoever
// tidies up there removes both.
func TestNoDataDirectoryAmongOtherFiles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	put := func(name, text string) {
		t.Helper()
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	put("holiday.jpg", "x")
	for _, verb := range []string{"init", "serve"} {
		r := call(t, verb, "--data", dir, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0")
		if r.code == exitOK || !strings.Contains(r.err, "holiday.jpg") {
			t.Errorf("%s: %v", verb, r)
		}
	}
	file := filepath.Join(dir, "holiday.jpg")
	if r := call(t, "serve", "--data", file, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0"); r.code != exitFailure || strings.Count(r.err, "not a directory") != 1 {
		t.Errorf("a file: %v", r)
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) != 1 {
		t.Errorf("it has changed: %v, %v", left, err)
	}
	if err := os.Remove(filepath.Join(dir, "holiday.jpg")); err != nil {
		t.Fatal(err)
	}
	put(".gitkeep", "")
	put("scrip.yaml", "log-level: warn\n")
	if err := os.Mkdir(filepath.Join(dir, "lost+found"), 0o700); err != nil {
		t.Fatal(err)
	}
	if r := call(t, "init", "--data", dir); r.code != exitOK {
		t.Error(r)
	}
	put("notes.txt", "x") // a directory that has data goes on with whatever is beside it
	serveOn(t, dir, dir).stop(t)
}

// Without this somebody who has copied a data directory as root reads "permission denied", and not who
// was denied.
func TestDataDirectoryPermissionHint(t *testing.T) {
	t.Parallel()
	f := func(path string, cause error, want string) {
		t.Helper()
		err := server.WithPermissionHint(&fs.PathError{Op: "open", Path: path, Err: cause}, "/srv/scrip")
		if !errors.Is(err, cause) || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%s: %v, want %q", path, err, want)
		}
	}
	f("/srv/scrip/cluster.secret", syscall.EACCES, ", who must own /srv/scrip and its contents, and have access to its parent directories")
	f("/srv", syscall.EACCES, "access to its parent directories")
	f("/srv/scrip/replica/LOCK", syscall.EROFS, "check the kernel log first")
	f("/etc/scrip/n1.key", syscall.EACCES, "permission denied")
	f("/srv/scrip", syscall.ENOTDIR, "not a directory")
}

// Without it: the server writes to the folder where the disk of its data should be mounted, and the disk hides it later.
func TestADataDiskThatIsNotMounted(t *testing.T) {
	t.Parallel()
	tmp := t.TempDir()
	in := func(name string) string { return filepath.Join(tmp, name) }
	s := serveOn(t, in("data"), in("data"), "--backup-to", in("kept"))
	keptUntil(t, in("data"))
	s.stop(t)
	if err := errors.Join(os.Rename(in("data"), in("disk")), os.Mkdir(in("data"), 0o700)); err != nil {
		t.Fatal(err)
	}
	for _, more := range []string{"--ops-token=auto", "--demo"} {
		r := call(t, "serve", "--data", in("data"), "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0", "--backup-to", in("kept"), more)
		if r.code != exitFailure || !strings.Contains(r.err, "is the data disk mounted?") || !strings.Contains(r.err, "use a different --backup-to") {
			t.Errorf("%s: %v", more, r)
		}
	}
	if left, err := os.ReadDir(in("data")); err != nil || len(left) != 0 {
		t.Errorf("it has written %v, %v", left, err)
	}
	serveOn(t, in("data"), in("data"), "--backup-to", in("another")).stop(t) // a new shop that is meant
}
