package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/server"
)

// Without this the key of one server is sent to another one.
func TestLocalKeyGoesToItsOwnServer(t *testing.T) {
	srv := newFake(t, map[string]reply{redeemLine: done(`{"redemptions":[]}`)})
	dir := t.TempDir()
	if err := server.SaveCredentials(dir, server.Credentials{AppID: "local", AppToken: "t", URL: srv.url}, os.Rename); err != nil {
		t.Fatal(err)
	}
	if r := call(t, "redeem", "X", "--data", dir); r.code != 0 || srv.requests[0].appID != "local" {
		t.Errorf("%v, %+v", r, srv.requests)
	}
	if r := call(t, "redeem", "X", "--data", dir, "--server", srv.url+"/"); r.code != 0 {
		t.Errorf("the same address, given: %v", r)
	}
	if r := call(t, "redeem", "X", "--data", dir, "--server", "http://elsewhere"); r.code != exitUsage || !strings.Contains(r.err, "not for http://elsewhere") {
		t.Errorf("another address: %v", r)
	}
	t.Setenv("SCRIP_APP_ID", "given")
	t.Setenv("SCRIP_APP_TOKEN", "t2")
	if r := call(t, "redeem", "X", "--data", dir); r.code != 0 || srv.requests[len(srv.requests)-1].appID != "given" {
		t.Errorf("%v", r)
	}
}

// Without this a token in clear is in everybody's process list, unnoticed.
func TestPlaintextTokenWarning(t *testing.T) {
	server := newFake(t, map[string]reply{redeemLine: done(`{"redemptions":[]}`)})
	r := call(t, "redeem", "X", "--server", server.url, "--app-id", "a", "--app-token", "in-clear")
	if r.code != 0 || !strings.Contains(r.err, "can be seen by others") || strings.Contains(r.err, "in-clear") {
		t.Errorf("%v", r)
	}
	t.Setenv("SCRIP_APP_TOKEN", "in-clear")
	if r := call(t, "redeem", "X", "--server", server.url, "--app-id", "a"); r.code != 0 || r.err != "" {
		t.Errorf("from the environment: %v", r)
	}
}
