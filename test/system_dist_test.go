//go:build system

package test

import (
	"encoding/json"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// said runs a command and returns what it prints.
func said(t *testing.T, name string, args ...string) string {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Env = environment("DEBIAN_FRONTEND=noninteractive")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
	}
	return string(out)
}

// serves starts a server in another root, as a user of its own, and stops it after a checkout.
func serves(t *testing.T, root, user, program string, args ...string) {
	t.Helper()
	cmd := exec.Command("chroot", append([]string{"--userspec=" + user, root, program, "serve", "-o", "json", "--defaults", "2027-01", "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0"}, args...)...)
	cmd.Env = environment()
	var log tail
	cmd.Stderr = &log
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	var a announcement
	if err := json.NewDecoder(stdout).Decode(&a); err != nil {
		_ = cmd.Wait()
		t.Fatalf("it does not serve: %v\n%s", err, log.String())
	}
	eventually(t, "the server to be ready", func() bool {
		res, err := http.Get(a.OpsURL + "/readyz")
		if err != nil {
			return false
		}
		_ = res.Body.Close()
		return res.StatusCode == http.StatusOK
	})
	t.Run("checkout", func(t *testing.T) { checkOutInTwoCalls(t, a.URL) })
	if err := cmd.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	if err := cmd.Wait(); err != nil {
		t.Errorf("it ended with %v", err)
	}
	http.DefaultClient.CloseIdleConnections()
}

// Without this a package installs and does not start, or takes the data away when it is removed.
func TestSystemPackages(t *testing.T) {
	t.Parallel()
	said(t, "make", "-C", "..", "dist", "ARCHS="+runtime.GOARCH)
	dist, err := filepath.Abs("../dist")
	if err != nil {
		t.Fatal(err)
	}
	debs, err := filepath.Glob(filepath.Join(dist, "*.deb"))
	if err != nil || len(debs) != 1 {
		t.Fatalf("packages %v, %v", debs, err)
	}
	said(t, "sh", "-c", "cd "+dist+" && sha256sum -c SHA256SUMS")

	root := otherMachine(t)
	said(t, "cp", debs[0], filepath.Join(root, "scrip.deb"))
	said(t, "chroot", root, "dpkg", "-i", "/scrip.deb")
	if got := said(t, "chroot", root, "scrip", "version"); !strings.HasPrefix(got, "scrip ") || strings.Contains(got, "dev") {
		t.Errorf("the version is %q", got)
	}
	said(t, "chroot", root, "systemd-analyze", "verify", "/lib/systemd/system/scrip.service")
	serves(t, root, "scrip:scrip", "/usr/bin/scrip", "--config", "/etc/scrip/scrip.yaml")
	said(t, "chroot", root, "dpkg", "--purge", "scrip")
	data := filepath.Join(root, "var/lib/scrip")
	if _, err := os.Stat(filepath.Join(data, "credentials.json")); err != nil {
		t.Errorf("what is left of the data after the package was removed: %v", err)
	}
	if info, err := os.Stat(data); err != nil || info.Mode().Perm() != 0o700 {
		t.Errorf("the data directory: %v, %v", info, err)
	}

	// The container image has the program and an empty directory, and nothing else.
	image := t.TempDir()
	said(t, "cp", filepath.Join(dist, "image", "scrip-"+runtime.GOARCH), filepath.Join(image, "scrip"))
	said(t, "install", "-d", "-o", "65532", "-g", "65532", filepath.Join(image, "data"))
	serves(t, image, "65532:65532", "/scrip", "--data", "/data")

	t.Run("archive", func(t *testing.T) { sellFromTheArchive(t, dist) })
	t.Run("by the page", func(t *testing.T) { serviceByThePage(t, dist) })
}
