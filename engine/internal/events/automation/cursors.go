package automation

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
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

// ensureCursors creates any missing cursors at the end of the journal.
func (s *Service) ensureCursors(ctx context.Context, project uint32, purposes ...string) error {
	for _, purpose := range purposes {
		if _, ok := s.core.Catalog.View().DocumentByRef(project, catalog.DocumentDueState, purpose); ok {
			continue
		}
		if err := s.core.PutSystemDocument(ctx, project, catalog.DocumentDueState, purpose, nil, follower.JournalEnd(s.core)); err != nil && !core.IsWriteConflict(err) {
			return err
		}
	}
	return nil
}

// Renumber satisfies core.Renumber.
func Renumber(d *catalog.Document, now core.Sequences) (json.RawMessage, error) {
	if d.Kind != catalog.DocumentDueState {
		return nil, nil
	}
	switch d.Key {
	case ordersCursor, mailsCursor, paidCursor, refundsCursor:
		return follower.Renumber(d, now)
	case dailyKey:
		return core.Renumbered(d, func(at *dailyCheckpoint) { at.After = at.After.Renumbered(now.Seq) })
	}
	return nil, nil
}

// cursor returns one of the project's cursors, over records of the given kinds.
func (p *project) cursor(purpose string, kinds ...journal.Kind) *follower.JournalCursor {
	return &follower.JournalCursor{Core: p.core, Kinds: kinds, Project: p.ordinal, Document: catalog.DocumentDueState, Key: purpose}
}

// inLane adapts a handler to concurrent calls, which must not share a project's call and caches.
func (s *Service) inLane(handle func(*project, context.Context, *journal.Record) error) func(context.Context, *journal.Record) error {
	return func(ctx context.Context, rec *journal.Record) error { return handle(s.project(rec.Project), ctx, rec) }
}
