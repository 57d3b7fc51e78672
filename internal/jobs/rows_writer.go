package jobs

import (
	"cmp"
	"context"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

const (
	batchRows = catalog.DocumentEntriesMax
	// batchPauseMax keeps a batch that was stalled from delaying the next one as well.
	batchPauseMax = 250 * time.Millisecond
	// batchPauseFactor also leaves time for what a batch causes later: indexing, snapshots and garbage
	// collection cost more than writing it.
	batchPauseFactor = 8
)

// productHost is a Host that can write many products or SKUs with one command.
type productHost interface {
	// WriteProducts reports which rows it completed. The others then run through Host.Row, so it
	// must not complete a row that depends on one of them. Errors are retried.
	WriteProducts(ctx context.Context, job *catalog.Job, rows []*Row) (done []bool, err error)
}

func isProductJob(kind string) bool {
	switch kind {
	case wire.AsyncProductsImport, wire.AsyncProductsUpdate, wire.AsyncProductsMetadata, wire.AsyncSKUsImport:
		return true
	}

	return false
}

// rowWriter executes the rows of a job, in order per object.
type rowWriter interface {
	add(ctx context.Context, row *Row) error
	// flush returns once every added row is counted or rejected.
	flush(ctx context.Context) error
}

func (w *jobRun) newRowWriter() rowWriter {
	single := &singleWriter{run: w, pool: newKeyedPool(rowConcurrency)}

	if host, ok := w.r.cfg.Host.(productHost); ok && isProductJob(w.job.Kind) {
		return &batchWriter{run: w, host: host, single: single, written: w.r.written()}
	}

	return single
}

// singleWriter executes one request per row.
type singleWriter struct {
	run  *jobRun
	pool *keyedPool
}

func (s *singleWriter) add(ctx context.Context, row *Row) error {
	object, names, do := s.run.r.cfg.Host.Row(s.run.job, row)

	return s.pool.add(names, func() error { return s.run.doRow(ctx, row.Number, object, do) })
}

func (s *singleWriter) flush(context.Context) error { return s.pool.wait() }

// batchWriter executes one batch of rows at a time.
type batchWriter struct {
	run     *jobRun
	host    productHost
	single  *singleWriter
	rows    []*Row
	written uint64 // the shards' write counter after the previous batch
}

// add pauses after a full batch if the shards have had writes meanwhile.
func (b *batchWriter) add(ctx context.Context, row *Row) error {
	b.rows = append(b.rows, row)
	if len(b.rows) < batchRows {
		return nil
	}

	began := time.Now()
	if err := b.flush(ctx); err != nil {
		return err
	}

	written := b.run.r.written()
	if written == b.written {
		return nil
	}
	b.written = written

	return pause(ctx, min(batchPauseFactor*time.Since(began), batchPauseMax))
}

func (b *batchWriter) flush(ctx context.Context) error {
	rows := b.rows
	b.rows = nil

	var done []bool
	err := b.run.retry(ctx, "rows", func() (err error) {
		done, err = b.host.WriteProducts(ctx, b.run.job, rows)
		return err
	})
	if err != nil {
		return err
	}

	for i, row := range rows {
		if done[i] {
			b.run.done.Add(1)
		} else if err == nil {
			err = b.single.add(ctx, row)
		}
	}

	return cmp.Or(b.single.flush(ctx), err)
}
