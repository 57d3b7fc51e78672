package server

import (
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/scrip-engine/scrip/raftstore"
)

// Without it a node that was cut off for long stays away until somebody starts it, and the cluster
// has no node to lose.
func TestServerRestartsItself(t *testing.T) {
	const note = "AGAIN_TEST_NOTE"
	if path := os.Getenv(note); path != "" { // the server of this test
		pid := strconv.Itoa(os.Getpid())
		before, err := os.ReadFile(path)
		if errors.Is(err, fs.ErrNotExist) && os.WriteFile(path, []byte(pid), 0o600) == nil {
			exitHandler(slog.New(slog.DiscardHandler))(raftstore.ExitFailStop, "restore: "+raftstore.StartAgain)
		}
		if string(before) == pid {
			os.Exit(0)
		}
		os.Exit(1)
	}
	server := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestServerRestartsItself$")
	server.Env = append(os.Environ(), note+"="+filepath.Join(t.TempDir(), "pid"))
	out, err := server.CombinedOutput()
	if err != nil {
		t.Fatalf("it did not begin anew: %v: %s", err, out)
	}
}
