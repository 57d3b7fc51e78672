package due

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
)

// Each task reads the journal with its own per-project cursor, stored in the catalog. A cursor is
// created on first use, so earlier records trigger nothing.

// Cursor document keys.
const (
	forOrders  = "orders"
	forLetters = "letters"
	forPaid    = "after_order"
	forRefunds = "refunds"
)

const (
	// notedAfter and notedEvery bound replay by the next leader.
	notedAfter = 10_000
	notedEvery = time.Minute
	// readMax bounds the records decoded per cursor and round, for fairness.
	readMax = 4096
)

type placeContent struct {
	After []uint64 `json:"after"` // by shard
}

// place is a task's in-memory journal position.
type place struct {
	placeContent
	noted   *catalog.Document
	unnoted uint64 // records since the checkpoint
	notedAt time.Time
}

// begin creates any missing cursors at the end of the journal.
func (e *Due) begin(ctx context.Context, project uint32, purposes ...string) error {
	for _, purpose := range purposes {
		if _, ok := e.core.Catalog.View().DocumentByRef(project, catalog.DocumentDueState, purpose); ok {
			continue
		}
		if err := e.core.PutOwn(ctx, project, catalog.DocumentDueState, purpose, nil, e.journalEnd()); err != nil && !core.IsOvertaken(err) {
			return err
		}
	}
	return nil
}

func (e *Due) journalEnd() (end placeContent) {
	for _, g := range e.core.Shards {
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
	case forOrders, forLetters, forPaid, forRefunds:
		return core.Renumbered(d, func(at *placeContent) { at.After = []uint64{now.After(at.After)} })
	case dailyKey:
		return core.Renumbered(d, func(at *daily) { at.After = at.After.Renumbered(now.Seq) })
	}
	return nil, nil
}

// placeFor returns nil if the cursor does not exist. A changed document overrides the cached
// position.
func (p *project) placeFor(purpose string) (*place, error) {
	d, ok := p.core.Catalog.View().DocumentByRef(p.ordinal, catalog.DocumentDueState, purpose)
	if !ok {
		return nil, nil
	}
	if at := p.places[purpose]; at != nil && at.noted.Version == d.Version {
		return at, nil
	}
	at := &place{noted: d, notedAt: time.Now()}
	if err := json.Unmarshal(d.Body, &at.placeContent); err != nil {
		return nil, err
	}
	p.places[purpose] = at
	return at, nil
}

// errLater defers work that is not yet due or exceeds a limit.
var errLater = errors.New("not yet")

// read visits the project's next records of the given kinds, advancing the cursor past those
// processed.
func (p *project) read(at *place, kinds []shard.Kind, take func(rec *shard.Record) error) error {
	for _, g := range p.core.Shards {
		after, last := &at.After[g.Index], g.State.LastSeq()
		for left := readMax; left > 0 && *after < last; left-- {
			found, upTo, err := g.RecordsOf(*after, kinds...)
			if err != nil {
				return err
			}
			for _, seq := range found {
				if err := p.show(g, seq, kinds, take); errors.Is(err, errLater) {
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

func (at *place) moveTo(after *uint64, seq uint64) {
	at.unnoted += seq - *after
	*after = seq
}

func (p *project) show(g *core.ShardGroup, seq uint64, kinds []shard.Kind, take func(rec *shard.Record) error) error {
	var rec shard.Record
	if ok, err := offers.Record(g, seq, &rec); !ok {
		return errors.Join(node.ErrHistory, err)
	}
	if rec.Project != p.ordinal || !slices.Contains(kinds, rec.Kind) {
		return nil
	}
	return take(&rec)
}

// noteSeldom stores the cursor if a checkpoint is due.
func (p *project) noteSeldom(ctx context.Context, at *place) error {
	if at.unnoted == 0 || at.unnoted < notedAfter && time.Since(at.notedAt) < notedEvery {
		return nil
	}
	return p.core.PutOwn(ctx, p.ordinal, catalog.DocumentDueState, at.noted.Key, at.noted, &at.placeContent)
}

// follow processes the next records with an idempotent handler.
func (p *project) follow(ctx context.Context, purpose string, kinds []shard.Kind, take func(rec *shard.Record) error) error {
	at, err := p.placeFor(purpose)
	if at == nil {
		return err
	}
	return errors.Join(p.read(at, kinds, take), p.noteSeldom(ctx, at))
}
