package jobs

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a cancelled job goes on; or it ends, and nobody can say which rows it has done.
func TestCanceledJobListsSkippedRows(t *testing.T) {
	f := func(count int, kind, head, step string, restart bool) {
		t.Helper()
		rows := make([]string, count)
		for i := range rows {
			rows[i] = fmt.Sprintf("row-%d", i+1)
		}
		c, fs := newCity(t, 2), vfs.NewMem()
		adjust := func(r *Runner) { smallChunks(r) }
		var job uint32
		cancel := sync.OnceFunc(func() { c.put(&catalog.CancelJob{Project: testProject, Job: job}) })
		steps, down := 0, make(chan struct{})
		stop := sync.OnceFunc(func() { close(down) })
		c.gate = func(ctx context.Context, at string) error {
			c.mu.Lock()
			steps++
			now := steps
			c.mu.Unlock()
			if at == step && now > 10 {
				cancel()
				if restart {
					stop()
					<-ctx.Done()
				}
			}
			return ctx.Err()
		}
		r := c.runner(fs, adjust)
		job = c.fileJob(r, kind, FormatCSV, head+"\n"+strings.Join(rows, "\n"))
		r.Wake()
		if restart {
			<-down
			r.Close()
			c.setGate(nil)
			r = c.runner(fs, adjust)
			r.Wake()
		}
		defer func() { r.Close() }()
		end := c.finish()
		if end.Status != catalog.JobFailed || !strings.HasPrefix(end.Error, wire.KeyJobCancelled) || end.Created == 0 || end.Failed == 0 || int(end.Total) != count {
			t.Fatalf("%s: %+v", kind, end)
		}
		left := rejectsOf(t, r, job)
		if int64(len(left)) != end.Failed {
			t.Fatalf("%s: %d rows are listed of %d", kind, len(left), end.Failed)
		}
		carriedOut := map[string]bool{}
		for _, name := range c.rows {
			carriedOut[name] = true
		}
		for i, name := range rows {
			_, listed := left[int64(i+1)]
			done := carriedOut[name]
			if kind == wire.AsyncCampaignImport {
				done = c.look(name).View.Found
			}
			if listed == done || listed && left[int64(i+1)] != wire.KeyJobCancelled {
				t.Errorf("%s: %s is done: %v, listed: %v, %s", kind, name, done, listed, left[int64(i+1)])
			}
		}
	}
	f(250, wire.AsyncCampaignImport, "code", "applied", false)
	f(250, wire.AsyncCampaignImport, "code", "applied", true)
	f(2000, wire.AsyncCustomersImport, "name", "row", false)
	f(checkpointRowsMax+50, wire.AsyncCustomersImport, "name", "row", true)
}

// Without this a job that was cancelled before its turn makes codes.
func TestCancelledGenerations(t *testing.T) {
	f := func(early bool) {
		t.Helper()
		c := newCity(t, 1)
		job := c.generateJob(GenerateParams{Count: 20})
		cancel := sync.OnceFunc(func() { c.put(&catalog.CancelJob{Project: testProject, Job: job}) })
		if early {
			cancel()
		}
		c.gate = func(ctx context.Context, at string) error {
			if at == "applied" {
				cancel()
			}
			return ctx.Err()
		}
		r := c.runner(vfs.NewMem(), smallChunks)
		defer r.Close()
		r.Wake()
		end := c.finish()
		if end.Status != catalog.JobFailed || end.Created != c.issued() || early != (end.Created == 0) || end.Created == 20 ||
			end.Failures[0].Reason != wire.KeyJobCancelled {
			t.Errorf("cancelled early: %v: %d codes, %+v", early, c.issued(), end)
		}
	}
	f(true)
	f(false)
}
