package suite

import (
	"net"
	"os"
	"os/exec"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/ports"
)

func TestFreeAddressWhileProcessesStart(t *testing.T) {
	keepStartingProcesses(t)

	for range 200 {
		listenAndClose(t, FreeAddress(t))
	}
}

func TestRestartWhileProcessesStart(t *testing.T) {
	keepStartingProcesses(t)
	port := FreePorts(t, 1)

	for range 1000 {
		listenAndClose(t, ports.Address(port))
		AwaitClosed(t, port)
	}
}

// keepStartingProcesses runs short child processes until the test ends.
func keepStartingProcesses(t *testing.T) {
	var running sync.WaitGroup
	t.Cleanup(running.Wait)

	running.Go(func() {
		for t.Context().Err() == nil {
			if err := exec.Command(os.Args[0], "-test.list=^$").Run(); err != nil {
				t.Error(err)
				return
			}
		}
	})
}

func listenAndClose(t *testing.T, address string) {
	t.Helper()

	listener, err := net.Listen("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	if err := listener.Close(); err != nil {
		t.Fatal(err)
	}
}
