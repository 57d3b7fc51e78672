package due

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
)

// An action (shard.Deed) is a message from the server to itself. The shard records it permanently
// and atomically with its change (S15), so a missing record means that it has not run. Concurrent
// attempts share an idempotency key and fall within one command lifetime (P3).

// done is an action found in the journal.
type done struct {
	rec shard.Record
	shard.Deed
}

// find returns the named action, or nil. It reads local state; see offers.KnowsMessages.
func (p *project) find(name string) (*done, error) {
	d := new(done)
	if found, err := p.offers.FindMessage(&p.call, p.core.OwnMessage(p.ordinal, name), &d.rec); !found {
		return nil, err
	}
	d.Deed, _ = d.rec.Deed() // silent actions have no payload
	return d, nil
}

// change runs an action not yet recorded. do must use the given call for a command of the given
// kind. A nil action emits no event beyond the change itself.
func (p *project) change(name string, deed *shard.Deed, kind shard.Kind, do func(c core.Call) error) error {
	c, m := p.call, p.core.OwnMessage(p.ordinal, name)
	if m.By = kind; deed != nil {
		m.Answer = shard.AppendDeed(nil, deed)
	}
	// cannot collide with a key from a header
	c.Key = fmt.Sprintf("\x00due %016x%016x", m.Key.Hi, m.Key.Lo)
	core.Proof(&c.Caller).Message = m
	return do(c)
}

// note records a new action that changes nothing. A nil action only reserves the name and emits no
// event.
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
