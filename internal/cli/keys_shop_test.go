package cli

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// Without this what a merchant pastes into the environment of her shop opens nothing, or everything.
func TestTheKeyOfAShopIsPrintedForPasting(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	s := serveOn(t, dir, dir)
	r := call(t, "keys", "shop", "--data", dir, "--server", s.url)
	env := regexp.MustCompile(`^SCRIP_SERVER=(\S+)\nSCRIP_APP_ID=(\S+)\nSCRIP_APP_TOKEN=(\S+)\n$`).FindStringSubmatch(r.out)
	if r.code != exitOK || env == nil || env[1] != s.url {
		t.Fatalf("%v", r)
	}
	as := []string{"--server", env[1], "--app-id", env[2], "--app-token", env[3]}
	if r := call(t, append([]string{"keys", "ls"}, as...)...); r.code == exitOK || !strings.Contains(r.err, "role SHOP") {
		t.Errorf("the key of a shop lists keys: %v", r)
	}
	if r := call(t, "keys", "shop", "--data", dir, "--server", s.url, "--url", "https://scrip.example.com/"); !strings.HasPrefix(r.out, "SCRIP_SERVER=https://scrip.example.com\n") {
		t.Errorf("behind a proxy: %v", r)
	}
	if r := call(t, "keys", "shop", "--data", dir, "--server", s.url, "--url", "scrip.example.com"); r.code == exitOK || r.out != "" {
		t.Errorf("an address without its scheme: %v", r)
	}
}
