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

// A project reads the journal for several purposes, each at its own pace. How far it has come is a document of the catalog,
// which is there from when the project has a use for it: nothing is due of what happened before.

// The keys of those documents.
const (
	forOrders  = "orders"
	forLetters = "letters"
	forPaid    = "after_order"
	forRefunds = "refunds"
)

const (
	// notedAfter and notedEvery bound what the next leader reads once more.
	notedAfter = 10_000
	notedEvery = time.Minute
	// readMax bounds the records that are decoded for one purpose in a round, so that the others have their turn.
	readMax = 4096
)

// placeContent is what such a document says.
type placeContent struct {
	After []uint64 `json:"after"` // by shard
}

// place is how far this leader has come for a purpose.
type place struct {
	placeContent
	noted   *catalog.Document
	unnoted uint64 // records since
	notedAt time.Time
}

// begin has a project read the journal for some purposes from now on, unless it does already.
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

// placeFor is nil for a purpose that the project does not have. If somebody else has written the document, that counts.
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

// errLater is for something whose time has not come, or for which there is no room: it is looked at again.
var errLater = errors.New("not yet")

// read shows the next records of the project that are of some kinds, and moves the place behind those that were taken.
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

// noteSeldom writes the place down now and then.
func (p *project) noteSeldom(ctx context.Context, at *place) error {
	if at.unnoted == 0 || at.unnoted < notedAfter && time.Since(at.notedAt) < notedEvery {
		return nil
	}
	return p.core.PutOwn(ctx, p.ordinal, catalog.DocumentDueState, at.noted.Key, at.noted, &at.placeContent)
}

// follow reads on for a purpose for which a record may be taken twice.
func (p *project) follow(ctx context.Context, purpose string, kinds []shard.Kind, take func(rec *shard.Record) error) error {
	at, err := p.placeFor(purpose)
	if at == nil {
		return err
	}
	return errors.Join(p.read(at, kinds, take), p.noteSeldom(ctx, at))
}
