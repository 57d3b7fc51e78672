//go:build system

package test

import (
	"cmp"
	"net/http"
	"os"
	"os/exec"
	"strconv"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// startMailpit starts an SMTP server, and returns its address and the URL of its API.
func startMailpit(t *testing.T) (address, url string) {
	t.Helper()

	address, api := suite.FreeAddress(t), suite.FreeAddress(t)
	installed, _ := exec.LookPath("../bin/mail/bin/mailpit") // otherwise it is on PATH

	mailpit := exec.CommandContext(t.Context(), cmp.Or(installed, "mailpit"), "--smtp", address, "--listen", api,
		"--smtp-disable-rdns", "--disable-version-check", "--quiet")
	mailpit.Env, mailpit.Stderr = append(os.Environ(), "TMPDIR="+t.TempDir()), t.Output()

	if err := mailpit.Start(); err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { _ = mailpit.Wait() }) // the context has killed it

	url = "http://" + api

	eventually(t, "the mail server", func() bool {
		response, err := http.Get(url + "/readyz") //nolint:noctx // on loopback, and bounded by the test

		return err == nil && response.Body.Close() == nil
	})

	return address, url
}

func TestSystemConsoleCluster(t *testing.T) {
	t.Parallel()

	mailServer, mailbox := startMailpit(t)
	public, first := suite.FreeAddress(t), suite.FreeAddress(t)

	startNode := func(name string, flags ...string) *server {
		return startUnder(t, nil, t.TempDir(), append(flags, "--node-id", name, "--public-url", "http://"+public,
			"--mail-server", mailServer, "--mail-tls", "none", "--mail-from", "Shop <codes@shop.example>")...)
	}

	n1 := startNode("n1", "--cluster-addr", first, "--http-addr", public)
	startNode("n2", "--cluster-addr", suite.FreeAddress(t), "--join", first)
	n3 := startNode("n3", "--cluster-addr", suite.FreeAddress(t), "--join", first)

	openPages(t, "cluster.mjs", 0, n1.url, n1.welcome, mailbox, strconv.Itoa(n3.cmd.Process.Pid))
}
