package bulk

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// spoolCopies replicates spool files. Peers pull each file, so large transfers do not block the
// shared RPC connection.
type spoolCopies struct {
	e    *Bulk
	runs atomic.Uint64 // job runs started by this process
}

var _ jobs.Copies = (*spoolCopies)(nil)

const (
	// copyTimeoutMin and copyBytesPerMilli bound how long a node may take to copy a file.
	copyTimeoutMin    = 10 * time.Second
	copyBytesPerMilli = 1 << 10
	// spoolRPCTimeout applies to RPCs that transfer no file.
	spoolRPCTimeout = 5 * time.Second
	sweepInterval   = 10 * time.Minute
)

// errNoMajority means that too few nodes responded. The operation may still complete.
var errNoMajority = errors.New("too few nodes are reachable")

// shareSpool registers the spool RPC handlers and starts replication.
func (b *Bulk) shareSpool() {
	if b.core.IsStandalone() {
		return
	}
	r := b.Jobs.Runner
	b.core.Host.HandleFetch(core.RPCSpoolRead, func(_ context.Context, _ string, request []byte, w io.Writer) error {
		q := binread.New(request)
		from, to := int64(q.U64()), int64(q.U64())
		return r.Send(w, string(q.Rest()), from, to)
	})
	b.core.Host.Handle(core.RPCSpoolStatus, func(_ context.Context, _ string, request []byte) ([]byte, error) {
		q := binread.New(request)
		run := q.U64()
		s, err := r.Standing(string(q.Rest()), run)
		return appendFileVersion(nil, s), err
	})
	b.core.Host.Handle(core.RPCSpoolCopy, func(ctx context.Context, from string, request []byte) ([]byte, error) {
		q := binread.New(request)
		to := readFileVersion(&q)
		return nil, b.fetchSpooled(ctx, from, string(q.Rest()), to, false)
	})
	b.core.Host.Handle(core.RPCSpoolDelete, func(_ context.Context, _ string, request []byte) ([]byte, error) {
		return nil, r.Forget(string(request))
	})
	b.core.GoWork(b.sweepSpool)
	b.core.GoWork(b.backfillSpool)
}

func appendFileVersion(dst []byte, s jobs.Standing) []byte {
	return binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(dst, s.Run), uint64(s.Bytes))
}

func readFileVersion(q *binread.Reader) jobs.Standing {
	return jobs.Standing{Run: q.U64(), Bytes: int64(q.U64())}
}

func (b *Bulk) fetchSpooled(ctx context.Context, node, name string, to jobs.Standing, begins bool) error {
	return b.Jobs.Runner.Take(name, to, begins, func(w io.Writer, from int64) error {
		le := binary.LittleEndian
		request := append(le.AppendUint64(le.AppendUint64(nil, uint64(from)), uint64(to.Bytes)), name...)
		return b.core.Host.Fetch(ctx, node, core.RPCSpoolRead, request, w)
	})
}

func (b *Bulk) sweepSpool(ctx context.Context) {
	t := time.NewTicker(sweepInterval)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		if err := b.Jobs.Runner.Sweep(time.Now()); err != nil {
			b.core.Log.Warn("failed to remove files left by other nodes", "error", err)
		}
	}
}

type peerResponse struct {
	node string
	body []byte
	err  error
}

// broadcast calls all peers and returns the number of results that the channel will deliver.
func (b *Bulk) broadcast(wait time.Duration, kind uint8, request []byte) (int, <-chan peerResponse) {
	nodes := b.node.Others()
	responses := make(chan peerResponse, len(nodes))
	rpcCtx, cancel := context.WithTimeout(b.core.Running, wait)
	var open sync.WaitGroup
	for _, node := range nodes {
		open.Go(func() {
			body, err := b.core.Host.Ask(rpcCtx, node, kind, slices.Clone(request))
			responses <- peerResponse{node, body, err}
		})
	}
	go func() {
		open.Wait()
		cancel()
	}()
	return len(nodes), responses
}

// callMajority calls all peers and returns once a majority of catalog voters, counting this node,
// has succeeded. It never waits for non-voters. Remaining calls continue in the background.
func (b *Bulk) callMajority(ctx context.Context, wait time.Duration, kind uint8, request []byte) ([]peerResponse, error) {
	nodes, responses := b.broadcast(wait, kind, request)
	missing := node.NewMajority(b.core.CatLog.Members().All)
	missing.Has(b.core.Host.NodeID())
	var good []peerResponse
	var reason []error
	for range nodes {
		if missing.Reached() {
			return good, nil
		}
		select {
		case a := <-responses:
			if a.err == nil {
				good = append(good, a)
				missing.Has(a.node)
			} else {
				reason = append(reason, a.err)
			}
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	if missing.Reached() {
		return good, nil
	}
	return nil, fmt.Errorf("%w: %w", errNoMajority, errors.Join(reason...))
}

// Keep satisfies jobs.Copies.
func (s *spoolCopies) Keep(ctx context.Context, name string, to jobs.Standing) error {
	_, err := s.e.callMajority(ctx, copyTimeout(to), core.RPCSpoolCopy, append(appendFileVersion(nil, to), name...))
	return err
}

// Begin satisfies jobs.Copies. Only the catalog leader runs jobs, so its term distinguishes runs.
func (s *spoolCopies) Begin(ctx context.Context, name string) (run uint64, err error) {
	run = s.e.core.CatLog.Status().Term<<20 | s.runs.Add(1)&(1<<20-1)
	return run, s.e.syncSpooled(ctx, name, run)
}

// syncSpooled fetches the newest copy among a majority. A nonzero run fences writes from earlier
// runs.
func (b *Bulk) syncSpooled(ctx context.Context, name string, run uint64) error {
	responses, err := b.callMajority(ctx, spoolRPCTimeout, core.RPCSpoolStatus, append(binary.LittleEndian.AppendUint64(nil, run), name...))
	if err != nil {
		return err
	}
	return b.fetchNewest(ctx, name, responses)
}

func (b *Bulk) fetchNewest(ctx context.Context, name string, responses []peerResponse) error {
	newest, err := b.Jobs.Runner.Standing(name, 0)
	if err != nil {
		return err
	}
	at := ""
	for _, a := range responses {
		q := binread.New(a.body)
		if other := readFileVersion(&q); q.Ok() && newest.Less(other) {
			newest, at = other, a.node
		}
	}
	if at == "" {
		return nil
	}
	return b.fetchSpooled(ctx, at, name, newest, true)
}

// Drop satisfies jobs.Copies.
func (s *spoolCopies) Drop(name string) {
	for _, node := range s.e.node.Others() {
		go func() {
			ctx, cancel := context.WithTimeout(s.e.core.Running, spoolRPCTimeout)
			defer cancel()
			_, _ = s.e.core.Host.Ask(ctx, node, core.RPCSpoolDelete, []byte(name)) // unreachable nodes sweep later
		}()
	}
}

// replicateUpload copies an upload to a majority before its job is created.
func (b *Bulk) replicateUpload(ctx context.Context, c *core.Call, name string) error {
	if name == "" || b.core.IsStandalone() {
		return nil
	}
	s, err := b.Jobs.Runner.Standing(name, 0)
	if err == nil {
		err = b.Jobs.copies.Keep(ctx, name, s)
	}
	if err != nil {
		b.core.Log.Warn("upload rejected: other nodes could not copy it", "error", err)
		return core.Fail(c, wire.KeyUnavailable, "The file could not be copied to a majority of the nodes. Nothing was imported; upload it again")
	}
	return nil
}

func (b *Bulk) syncRejects(ctx context.Context, job *catalog.Job) error {
	if b.core.IsStandalone() {
		return nil
	}
	name := jobs.RejectsName(job.Ordinal)
	if err := b.syncSpooled(ctx, name, 0); err != nil || job.Failed == 0 {
		return err
	}
	if here, err := b.Jobs.Runner.Standing(name, 0); err != nil || here.Bytes > 0 {
		return err
	}
	return b.fetchFromAnyPeer(ctx, name)
}

func copyTimeout(to jobs.Standing) time.Duration {
	return copyTimeoutMin + time.Duration(to.Bytes/copyBytesPerMilli)*time.Millisecond
}
