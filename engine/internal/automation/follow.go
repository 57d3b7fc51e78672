package automation

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
)

// Each task reads the journal with its own per-project cursor, stored in the catalog. A cursor is
// created on first use, so earlier records trigger nothing.

// Cursor document keys.
const (
	ordersCursor  = "orders"
	mailsCursor   = "letters"
	paidCursor    = "after_order"
	refundsCursor = "refunds"
)

const (
	// checkpointRecords and checkpointInterval bound replay by the next leader.
	checkpointRecords  = 10_000
	checkpointInterval = time.Minute
	// readMax bounds the records decoded per cursor and round, for fairness.
	readMax = 4096
)

type storedCursor struct {
	After []uint64 `json:"after"` // by shard
}

// cursor is a task's in-memory journal position.
type cursor struct {
	storedCursor
	checkpoint *catalog.Document
	unsaved    uint64 // records since the checkpoint
	savedAt    time.Time
}

// ensureCursors creates any missing cursors at the end of the journal.
func (s *Service) ensureCursors(ctx context.Context, project uint32, purposes ...string) error {
	for _, purpose := range purposes {
		if _, ok := s.core.Catalog.View().DocumentByRef(project, catalog.DocumentDueState, purpose); ok {
			continue
		}
		if err := s.core.PutSystemDocument(ctx, project, catalog.DocumentDueState, purpose, nil, s.journalEnd()); err != nil && !core.IsWriteConflict(err) {
			return err
		}
	}
	return nil
}

func (s *Service) journalEnd() (end storedCursor) {
	for _, g := range s.core.Shards {
		end.After = append(end.After, g.State.LastSeq())
	}
	return end
}

// Renumber satisfies core.Renumber.
func Renumber(d *catalog.Document, now core.Sequences) (json.RawMessage, error) {
	if d.Kind != catalog.DocumentDueState {
		return nil, nil
	}
	switch d.Key {
	case ordersCursor, mailsCursor, paidCursor, refundsCursor:
		return core.Renumbered(d, func(at *storedCursor) { at.After = []uint64{now.After(at.After)} })
	case dailyKey:
		return core.Renumbered(d, func(at *dailyCheckpoint) { at.After = at.After.Renumbered(now.Seq) })
	}
	return nil, nil
}

// cursorFor returns nil if the cursor does not exist. A changed document overrides the cached
// position.
func (p *project) cursorFor(purpose string) (*cursor, error) {
	d, ok := p.core.Catalog.View().DocumentByRef(p.ordinal, catalog.DocumentDueState, purpose)
	if !ok {
		return nil, nil
	}
	if at := p.cursors[purpose]; at != nil && at.checkpoint.Version == d.Version {
		return at, nil
	}
	at := &cursor{checkpoint: d, savedAt: time.Now()}
	if err := json.Unmarshal(d.Body, &at.storedCursor); err != nil {
		return nil, err
	}
	p.cursors[purpose] = at
	return at, nil
}

// errLater defers work that is not yet due or exceeds a limit.
var errLater = errors.New("not yet")

// read visits the project's next records of the given kinds, advancing the cursor past those
// processed.
func (p *project) read(at *cursor, kinds []shard.Kind, handle func(rec *shard.Record) error) error {
	for _, g := range p.core.Shards {
		after, last := &at.After[g.Index], g.State.LastSeq()
		for left := readMax; left > 0 && *after < last; left-- {
			found, upTo, err := g.RecordsOf(*after, kinds...)
			if err != nil {
				return err
			}
			for _, seq := range found {
				if err := p.visitRecord(g, seq, kinds, handle); errors.Is(err, errLater) {
					return nil
				} else if err != nil {
					return err
				}
				at.moveTo(after, seq)
			}
			at.moveTo(after, upTo)
			left -= len(found)
		}
	}
	return nil
}

func (at *cursor) moveTo(after *uint64, seq uint64) {
	at.unsaved += seq - *after
	*after = seq
}

func (p *project) visitRecord(g *core.ShardGroup, seq uint64, kinds []shard.Kind, handle func(rec *shard.Record) error) error {
	var rec shard.Record
	if ok, err := domain.Record(g, seq, &rec); !ok {
		return errors.Join(node.ErrHistory, err)
	}
	if rec.Project != p.ordinal || !slices.Contains(kinds, rec.Kind) {
		return nil
	}
	return handle(&rec)
}

// maybeCheckpoint stores the cursor if a checkpoint is due.
func (p *project) maybeCheckpoint(ctx context.Context, at *cursor) error {
	if at.unsaved == 0 || at.unsaved < checkpointRecords && time.Since(at.savedAt) < checkpointInterval {
		return nil
	}
	return p.core.PutSystemDocument(ctx, p.ordinal, catalog.DocumentDueState, at.checkpoint.Key, at.checkpoint, &at.storedCursor)
}

// follow processes the next records with an idempotent handler.
func (p *project) follow(ctx context.Context, purpose string, kinds []shard.Kind, handle func(rec *shard.Record) error) error {
	at, err := p.cursorFor(purpose)
	if at == nil {
		return err
	}
	return errors.Join(p.read(at, kinds, handle), p.maybeCheckpoint(ctx, at))
}
