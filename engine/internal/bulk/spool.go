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

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/binread"
	"github.com/scrip-engine/scrip/jobs"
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
	// keepLeast and keepBytesPerMilli bound how long a node may take to copy a file.
	keepLeast         = 10 * time.Second
	keepBytesPerMilli = 1 << 10
	// standingWait applies to RPCs that transfer no file.
	standingWait = 5 * time.Second
	sweepEvery   = 10 * time.Minute
)

// errNoMajority means that too few nodes responded. The operation may still complete.
var errNoMajority = errors.New("too few nodes are reachable")

// shareSpool registers the spool RPC handlers and starts replication.
func (e *Bulk) shareSpool() {
	if e.core.IsAlone() {
		return
	}
	r := e.Jobs.Runner
	e.core.Host.HandleFetch(core.QuestionSpooled, func(_ context.Context, _ string, question []byte, w io.Writer) error {
		q := binread.New(question)
		from, to := int64(q.U64()), int64(q.U64())
		return r.Send(w, string(q.Rest()), from, to)
	})
	e.core.Host.Handle(core.QuestionStanding, func(_ context.Context, _ string, question []byte) ([]byte, error) {
		q := binread.New(question)
		run := q.U64()
		s, err := r.Standing(string(q.Rest()), run)
		return appendStanding(nil, s), err
	})
	e.core.Host.Handle(core.QuestionKeep, func(ctx context.Context, from string, question []byte) ([]byte, error) {
		q := binread.New(question)
		to := readStanding(&q)
		return nil, e.takeSpooled(ctx, from, string(q.Rest()), to, false)
	})
	e.core.Host.Handle(core.QuestionDrop, func(_ context.Context, _ string, question []byte) ([]byte, error) {
		return nil, r.Forget(string(question))
	})
	e.core.GoWork(e.sweepSpool)
	e.core.GoWork(e.spreadSpool)
}

func appendStanding(dst []byte, s jobs.Standing) []byte {
	return binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(dst, s.Run), uint64(s.Bytes))
}

func readStanding(q *binread.Reader) jobs.Standing {
	return jobs.Standing{Run: q.U64(), Bytes: int64(q.U64())}
}

func (e *Bulk) takeSpooled(ctx context.Context, node, name string, to jobs.Standing, begins bool) error {
	return e.Jobs.Runner.Take(name, to, begins, func(w io.Writer, from int64) error {
		le := binary.LittleEndian
		question := append(le.AppendUint64(le.AppendUint64(nil, uint64(from)), uint64(to.Bytes)), name...)
		return e.core.Host.Fetch(ctx, node, core.QuestionSpooled, question, w)
	})
}

func (e *Bulk) sweepSpool(ctx context.Context) {
	t := time.NewTicker(sweepEvery)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		if err := e.Jobs.Runner.Sweep(time.Now()); err != nil {
			e.core.Log.Warn("failed to remove files left by other nodes", "error", err)
		}
	}
}

type nodeSaid struct {
	node string
	body []byte
	err  error
}

// askOthers calls all peers and returns the number of results that the channel will deliver.
func (e *Bulk) askOthers(wait time.Duration, kind uint8, question []byte) (int, <-chan nodeSaid) {
	nodes := e.node.Others()
	answers := make(chan nodeSaid, len(nodes))
	asks, cancel := context.WithTimeout(e.core.Running, wait)
	var open sync.WaitGroup
	for _, node := range nodes {
		open.Go(func() {
			body, err := e.core.Host.Ask(asks, node, kind, slices.Clone(question))
			answers <- nodeSaid{node, body, err}
		})
	}
	go func() {
		open.Wait()
		cancel()
	}()
	return len(nodes), answers
}

// askMajority calls all peers and returns once a majority of catalog voters, counting this node,
// has succeeded. It never waits for non-voters. Remaining calls continue in the background.
func (e *Bulk) askMajority(ctx context.Context, wait time.Duration, kind uint8, question []byte) ([]nodeSaid, error) {
	nodes, answers := e.askOthers(wait, kind, question)
	missing := node.NewMajority(e.core.CatLog.Members().All)
	missing.Has(e.core.Host.NodeID())
	var good []nodeSaid
	var why []error
	for range nodes {
		if missing.None() {
			return good, nil
		}
		select {
		case a := <-answers:
			if a.err == nil {
				good = append(good, a)
				missing.Has(a.node)
			} else {
				why = append(why, a.err)
			}
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	if missing.None() {
		return good, nil
	}
	return nil, fmt.Errorf("%w: %w", errNoMajority, errors.Join(why...))
}

// Keep satisfies jobs.Copies.
func (s *spoolCopies) Keep(ctx context.Context, name string, to jobs.Standing) error {
	_, err := s.e.askMajority(ctx, keepWait(to), core.QuestionKeep, append(appendStanding(nil, to), name...))
	return err
}

// Begin satisfies jobs.Copies. Only the catalog leader runs jobs, so its term distinguishes runs.
func (s *spoolCopies) Begin(ctx context.Context, name string) (run uint64, err error) {
	run = s.e.core.CatLog.Status().Term<<20 | s.runs.Add(1)&(1<<20-1)
	return run, s.e.newestSpooled(ctx, name, run)
}

// newestSpooled fetches the newest copy among a majority. A nonzero run fences writes from earlier
// runs.
func (e *Bulk) newestSpooled(ctx context.Context, name string, run uint64) error {
	answers, err := e.askMajority(ctx, standingWait, core.QuestionStanding, append(binary.LittleEndian.AppendUint64(nil, run), name...))
	if err != nil {
		return err
	}
	return e.takeNewest(ctx, name, answers)
}

func (e *Bulk) takeNewest(ctx context.Context, name string, answers []nodeSaid) error {
	newest, err := e.Jobs.Runner.Standing(name, 0)
	if err != nil {
		return err
	}
	at := ""
	for _, a := range answers {
		q := binread.New(a.body)
		if its := readStanding(&q); q.Ok() && newest.Less(its) {
			newest, at = its, a.node
		}
	}
	if at == "" {
		return nil
	}
	return e.takeSpooled(ctx, at, name, newest, true)
}

// Drop satisfies jobs.Copies.
func (s *spoolCopies) Drop(name string) {
	for _, node := range s.e.node.Others() {
		go func() {
			ctx, cancel := context.WithTimeout(s.e.core.Running, standingWait)
			defer cancel()
			_, _ = s.e.core.Host.Ask(ctx, node, core.QuestionDrop, []byte(name)) // unreachable nodes sweep later
		}()
	}
}

// keepUpload copies an upload to a majority before its job is created.
func (e *Bulk) keepUpload(ctx context.Context, c *core.Call, name string) error {
	if name == "" || e.core.IsAlone() {
		return nil
	}
	s, err := e.Jobs.Runner.Standing(name, 0)
	if err == nil {
		err = e.Jobs.copies.Keep(ctx, name, s)
	}
	if err != nil {
		e.core.Log.Warn("upload rejected: other nodes could not copy it", "error", err)
		return core.Fail(c, wire.KeyUnavailable, "The file could not be copied to a majority of the nodes. Nothing was imported; upload it again")
	}
	return nil
}

func (e *Bulk) newestRejects(ctx context.Context, job *catalog.Job) error {
	if e.core.IsAlone() {
		return nil
	}
	name := jobs.RejectsName(job.Ordinal)
	if err := e.newestSpooled(ctx, name, 0); err != nil || job.Failed == 0 {
		return err
	}
	if here, err := e.Jobs.Runner.Standing(name, 0); err != nil || here.Bytes > 0 {
		return err
	}
	return e.spooledAnywhere(ctx, name)
}

func keepWait(to jobs.Standing) time.Duration {
	return keepLeast + time.Duration(to.Bytes/keepBytesPerMilli)*time.Millisecond
}
