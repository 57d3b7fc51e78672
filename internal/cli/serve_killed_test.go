//go:build unix

package cli

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/internal/server"
)

// Without it: behind nginx as it is installed half a download passes for the whole, when the process is
// killed meanwhile. Such a proxy takes the end of the connection for that of the answer.
func TestADownloadOfAKilledServerDoesNotLookWhole(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	srv := start(t, nil, "serve", "--data", dir, "--http-addr", "127.0.0.1:0", "--ops-addr", "127.0.0.1:0")
	srv.until(t, "App id")
	key, _, err := server.ReadCredentials(dir)
	if err != nil {
		t.Fatal(err)
	}
	conn, err := net.Dial("tcp", strings.TrimPrefix(key.URL, "http://"))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := fmt.Fprintf(conn, "GET /v1/events/stream HTTP/1.0\r\nX-App-Id: %s\r\nX-App-Token: %s\r\n\r\n", key.AppID, key.AppToken); err != nil {
		t.Fatal(err)
	}
	in := bufio.NewReader(conn)
	if first, err := in.ReadString('\n'); err != nil || !strings.Contains(first, " 200 ") {
		t.Fatalf("%q, %v", first, err)
	}
	srv.signal(t, syscall.SIGKILL)
	if _, err := io.Copy(io.Discard, in); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("the answer ended with %v, not with a reset", err)
	}
	srv.end(t)
}
