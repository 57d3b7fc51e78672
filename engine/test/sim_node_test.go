package test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/faultnet"
	"github.com/scrip-engine/scrip/internal/dev/shopsim"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/raftstore"
)

const (
	simDataDir  = "data"
	simAppID    = "simulation"
	simAppToken = "the-token-of-the-simulated-shop-s-key"

	// simDiskLow is too small for a reserve file, which would take real memory.
	simDiskLow   = 1 << 20
	simDiskAmple = 1 << 40

	// simTimeout shortens the wait for a faulty node. It exceeds a checkout's wait for the views.
	simTimeout = 1500 * time.Millisecond

	simRestartDelay = 200 * time.Millisecond
)

var errNodeDown = errors.New("the node is down")

// simRestartReasons lists the exits after which a supervisor is expected to restart a node.
var simRestartReasons = []string{
	raftstore.StartAgain,
	"leadership transfer is stuck",
	diskspace.ErrNoSpace.Error(), // a node that has to extend its archive cannot open on a low disk
}

// simNode is a machine: a disk, and a supervisor that runs one process after another on it. Only
// the test's goroutine starts and stops it.
type simNode struct {
	t       *testing.T
	id      string
	config  Config
	network *faultnet.Net // nil for a standalone server

	files *vfs.MemFS
	disk  *lowDisk // files, with adjustable free space

	process atomic.Pointer[simProcess] // nil unless the node is serving
	// halt disconnects the node and ends its supervisor. It calls frozen before the engine closes.
	halt    func(frozen func())
	closing sync.WaitGroup // supervisors, including those of crashed processes
}

func (n *simNode) mount(files *vfs.MemFS) {
	n.files = files
	n.disk = &lowDisk{FS: files}
	n.disk.free.Store(simDiskAmple)
}

// start returns at once, because a member of a cluster cannot open without its peers.
func (n *simNode) start() {
	ctx, cancel := context.WithCancel(context.Background())
	disconnected := make(chan struct{})
	mayClose, allowClose := context.WithCancel(context.Background())

	n.halt = func(frozen func()) {
		cancel()
		<-disconnected
		frozen()
		allowClose()
	}

	config := n.config
	config.FS = n.disk

	n.closing.Go(func() {
		process, restart := n.runProcess(ctx, config)
		for restart {
			process.close(n.t)
			time.Sleep(simRestartDelay) // sleep: the supervisor's backoff

			process, restart = n.runProcess(ctx, config)
		}

		close(disconnected)
		<-mayClose.Done()
		process.close(n.t)
	})
}

// runProcess serves until ctx is done or the engine exits. It returns the disconnected process, or
// nil if it did not open, and whether to start another.
func (n *simNode) runProcess(ctx context.Context, config Config) (_ *simProcess, restart bool) {
	running, exit := context.WithCancelCause(ctx)
	defer exit(nil)

	config.Starting = running
	config.Exit = func(_ int, reason string) { exit(errors.New(reason)) }

	if n.network != nil {
		endpoint := n.network.Node()
		nodeConfig(&config).Membership.Network = endpoint

		defer func() {
			if err := endpoint.Close(); err != nil {
				n.t.Errorf("disconnect %s: %v", n.id, err)
			}
		}()
	}

	process, err := openSimProcess(config)
	if err != nil {
		exit(err)
	}

	n.process.Store(process)
	<-running.Done()
	n.process.Store(nil)

	if ctx.Err() != nil {
		return process, false
	}

	reason := context.Cause(running).Error()
	restart = slices.ContainsFunc(simRestartReasons, func(text string) bool { return strings.Contains(reason, text) })
	if !restart {
		n.t.Errorf("%s exited: %s", n.id, reason)
	}

	return process, restart
}

// crash ends the process without a shutdown. The disk keeps the given share of its unsynced data:
// all of it after a kill, and any part after a power loss.
func (n *simNode) crash(rng *rand.Rand, unsyncedPercent int) {
	n.halt(func() {
		n.mount(n.files.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: unsyncedPercent, RNG: rng}))
	})
}

// stop begins to close the engine. It has no effect on a node that is down.
func (n *simNode) stop() { n.halt(func() {}) }

// send makes one attempt at a request, and returns an error unless the response is definite. It is
// also the operator's oracle for server errors: no fault justifies a 500.
func (n *simNode) send(process *simProcess, request shopsim.Request) (shopsim.Response, error) {
	if process == nil {
		return shopsim.Response{}, fmt.Errorf("%s: %w", n.id, errNodeDown)
	}

	process.endLagAfter(simLagAfterRequest)
	response, err := process.api.Send(n.t.Context(), request)

	switch {
	case n.process.Load() != process || process.core.Host.Failed():
		return response, fmt.Errorf("%s: %w", n.id, errNodeDown) // a real process would not have responded
	case err != nil || response.Definite():
		return response, err
	case response.EffectiveStatus() == http.StatusInternalServerError:
		n.t.Errorf("%s (ready: %t) returned %s for %s", n.id, n.checkReady() == nil, response, request)
	}

	return response, fmt.Errorf("%s returned %s", n.id, response)
}

// checkReady returns the reasons why a load balancer would avoid the node.
func (n *simNode) checkReady() error {
	process := n.process.Load()
	if process == nil {
		return fmt.Errorf("%s: %w", n.id, errNodeDown)
	}

	if ready, reasons := process.node.Ready(); !ready {
		return fmt.Errorf("%s is not ready: %q", n.id, reasons)
	}

	return nil
}
