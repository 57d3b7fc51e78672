package cli

import (
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without it: what README.md promises of a machine that fails is not so, or nobody can see it.
func TestDemoOfACluster(t *testing.T) {
	p := start(t, nil, "cluster", "demo", "--data", t.TempDir(), "--port", strconv.Itoa(suite.FreePorts(t, 30)), "--rest", "1ms")
	if status, body := paste(t, strings.TrimSpace(p.until(t, "  curl "))); status != 200 {
		t.Errorf("the line to copy: %d %s", status, body)
	}
	leader := strings.TrimSuffix(strings.Fields(p.until(t, "The leader is "))[3], ".")
	pid, err := strconv.Atoi(strings.TrimPrefix(p.until(t, "  kill -9 "), "  kill -9 "))
	if err != nil {
		t.Fatal(err)
	}
	p.until(t, "It restarts")
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	p.until(t, leader+" exited")
	p.until(t, leader+" restarted")
	p.signal(t, syscall.SIGTERM)
	// It compares what was answered with what the code says.
	code, all := p.end(t), strings.Join(p.said, "\n")
	if code != exitOK || !strings.Contains(all, " redemptions were acknowledged") || strings.Contains(all, " failed: ") || !strings.Contains(all, "Uses of your code: 1.") {
		t.Errorf("exit %d\n%s\n%s", code, all, p.err.String())
	}
}
