package cli

import (
	"strings"
	"testing"
)

func TestRemovedFlagsNameTheirUpgradeStep(t *testing.T) {
	for name, tc := range map[string]struct {
		args []string
		want string
	}{
		"flag":    {[]string{"config", "show", "--shards=4"}, "--shards no longer exists"},
		"switch":  {[]string{"restore", "--keep-logs"}, "--keep-logs no longer exists"},
		"setting": {[]string{"config", "show", "--config", write(t, "scrip.yaml", "shards: 1\n")}, "line 1: shards no longer exists"},
	} {
		t.Run(name, func(t *testing.T) {
			if r := call(t, tc.args...); r.code != exitUsage || !strings.Contains(r.err, tc.want) {
				t.Errorf("got %v, want %q", r, tc.want)
			}
		})
	}
}

func TestRemovedVariableIsReported(t *testing.T) {
	t.Setenv("SCRIP_SHARDS", "4")

	if r := call(t, "config", "show"); r.code != exitOK || !strings.Contains(r.err, "SCRIP_SHARDS: shards no longer exists") {
		t.Error(r)
	}
}
