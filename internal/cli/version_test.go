package cli

import (
	"runtime/debug"
	"strings"
	"testing"
)

// Without this nobody can say which version a program is that was built by `go install`.
func TestVersionOf(t *testing.T) {
	f := func(linked, module, revision, want string) {
		t.Helper()
		info := &debug.BuildInfo{Main: debug.Module{Version: module}, Settings: []debug.BuildSetting{{Key: "vcs.revision", Value: revision}}}
		if got := versionOf(linked, info); got != want {
			t.Errorf("%q, %q, %q: %q, want %q", linked, module, revision, got, want)
		}
	}
	f("v1.2.0", "v1.1.0", "", "v1.2.0")
	f(Unversioned, "v1.1.0", "", "v1.1.0")
	f(Unversioned, "(devel)", "0123456789abcdef", "0123456789ab")
	f(Unversioned, "(devel)", "", Unversioned)
	if got := versionOf(Unversioned, nil); got != Unversioned {
		t.Errorf("without build information: %q", got)
	}
}

// Without this whoever asks as every program is asked gets an error.
func TestVersionAsAFlag(t *testing.T) {
	for _, args := range [][]string{{"--version"}, {"version"}, {"redeem", "--version"}} {
		if r := call(t, args...); r.code != exitOK || !strings.HasPrefix(r.out, "scrip "+Unversioned) {
			t.Errorf("%v: %+v", args, r)
		}
	}
}
