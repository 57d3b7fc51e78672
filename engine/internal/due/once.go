package due

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
)

// A deed is a message that the server gives itself. The shard remembers a message in one step with what it has changed, in
// memory and then in the history, for good (S15). So who finds no record under the name knows that nothing was done. If two find
// none at once, their commands have one key, and meet within the life of a command (P3).

// done is a deed that the journal has.
type done struct {
	rec shard.Record
	shard.Deed
}

// find reads the deed with a name; nil if there is none. It reads what this node has: see offers.KnowsMessages.
func (p *project) find(name string) (*done, error) {
	d := new(done)
	if found, err := p.offers.FindMessage(&p.call, p.core.OwnMessage(p.ordinal, name), &d.rec); !found {
		return nil, err
	}
	d.Deed, _ = d.rec.Deed() // one that tells nobody anything has none
	return d, nil
}

// change does a deed for which find has found nothing. do makes the change by the call that it gets, with a command of the kind.
// With a nil deed nobody is told of more than that change.
func (p *project) change(name string, deed *shard.Deed, kind shard.Kind, do func(c core.Call) error) error {
	c, m := p.call, p.core.OwnMessage(p.ordinal, name)
	if m.By = kind; deed != nil {
		m.Answer = shard.AppendDeed(nil, deed)
	}
	c.Key = fmt.Sprintf("\x00due %016x%016x", m.Key.Hi, m.Key.Lo) // no header has such a key
	core.Proof(&c.Caller).Message = m
	return do(c)
}

// note does a deed that changes nothing, and for which find has found nothing. With a nil deed only the name is taken, and
// nobody is told.
func (p *project) note(ctx context.Context, name string, deed *shard.Deed) error {
	if err := p.core.IsFormer(ctx); err != nil {
		return err
	}
	var answer []byte
	if deed != nil {
		answer = shard.AppendDeed(nil, deed)
	}
	return p.offers.RememberMessage(ctx, &p.call, p.core.OwnMessage(p.ordinal, name), answer)
}
