//go:build system

package test

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
)

// manager stands for sudo and systemd, which no test can have here: it starts what the unit says, as
// the unit's user, and waits until that serves.
const manager = `
set -eu
export SCRIP_HTTP_ADDR=127.0.0.1:0 SCRIP_OPS_ADDR=127.0.0.1:0
unit() { sed -n "s/^$1=//p" /etc/systemd/system/scrip.service; }
sudo() { "$@"; }
systemctl() {
	case "$1" in
	set-environment) export "$2" ;;
	unset-environment) unset "$2" ;;
	start | enable)
		install -d -m "$(unit StateDirectoryMode)" -o "$(unit User)" -g "$(unit Group)" "/var/lib/$(unit StateDirectory)"
		: >/said
		setpriv --reuid "$(unit User)" --regid "$(unit Group)" --clear-groups $(unit ExecStart) >/said 2>&1 &
		served=$!
		until grep -q ^API /said; do
			kill -0 $served || { cat /said; exit 1; }
			sleep 0.1
		done ;;
	stop) kill $served && wait $served ;;
	esac
}
trap 'systemctl stop' EXIT
cd /
`

// asRoot is what an administrator does to the directory of the service, which has to start afterwards.
const asRoot = `
scrip keys rotate --data /var/lib/scrip "$(scrip keys ls --data /var/lib/scrip | awk 'NR == 2 { print $1 }')"
systemctl stop
scrip keys create --offline --role ADMIN --data /var/lib/scrip
systemctl start
systemctl stop
: >/said # else the line of the server before is found, and this one is ended before it has begun
scrip serve --data /var/lib/scrip >/said & served=$!
until grep -q ^API /said; do kill -0 $served; sleep 0.1; done
systemctl stop
systemctl start
scrip status --data /var/lib/scrip
`

// Without this somebody who follows the page has a service that does not start, a backup that nobody can
// write, or a restored directory that the service may not read.
func serviceByThePage(t *testing.T, dist string) {
	page, err := os.ReadFile("../docs/operations/install.md")
	if err != nil {
		t.Fatal(err)
	}
	script := manager
	for _, s := range snippets(string(page)) {
		if s.language == "sh" && strings.Contains(s.text, "sudo ") {
			script += s.text + "\n"
		}
	}
	script += asRoot
	root := otherMachine(t)
	archives, err := filepath.Glob(filepath.Join(dist, "*.tar.gz"))
	if err != nil || len(archives) != 1 {
		t.Fatalf("archives %v, %v", archives, err)
	}
	said(t, "cp", archives[0], root)
	out := said(t, "chroot", root, "sh", "-c", strings.ReplaceAll(script, "linux-amd64", "linux-"+runtime.GOARCH))
	if !strings.Contains(out, "Ready      yes") {
		t.Errorf("after the restore:\n%s", out)
	}
	for _, file := range []string{"docs/reference/metrics.md", "monitoring/alerts.yaml", "monitoring/dashboard.json"} {
		if found, err := filepath.Glob(filepath.Join(root, "scrip-*", file)); err != nil || len(found) != 1 {
			t.Errorf("%s is in the archive as %v, %v", file, found, err)
		}
	}
	// Here nothing hides directories from the service. What the unit hides, a backup could not be written to, or would go with the service.
	unit, err := os.ReadFile("../packaging/scrip.service")
	if err != nil || strings.Contains(string(unit), "PrivateTmp=yes") || strings.Contains(string(unit), "ProtectSystem=strict") {
		t.Errorf("the unit hides places for backups: %s, %v", unit, err)
	}
}

// otherMachine is a copy of this machine's files, which nobody else sees.
func otherMachine(t *testing.T) (root string) {
	t.Helper()
	disk := smallDisk(t, 1<<30)
	upper, work, root := filepath.Join(disk, "upper"), filepath.Join(disk, "work"), filepath.Join(disk, "root")
	for _, dir := range []string{upper, work, root} {
		if err := os.Mkdir(dir, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	mounted(t, "overlay", root, "overlay", 0, "lowerdir=/,upperdir="+upper+",workdir="+work)
	mounted(t, "proc", filepath.Join(root, "proc"), "proc", 0, "")
	mounted(t, "/dev", filepath.Join(root, "dev"), "", syscall.MS_BIND, "")
	return root
}
