package automation

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/journal"
)

// An action (journal.Deed) is a message from the server to itself. The shard records it permanently
// and atomically with its change (S15), so a missing record means that it has not run. Concurrent
// attempts share an idempotency key and fall within one command lifetime (P3).

// recordedAction is an action found in the journal.
type recordedAction struct {
	rec journal.Record
	journal.Deed
}

// findAction returns the named action, or nil. It reads local state; see Core.Barrier.
func (p *project) findAction(name string) (*recordedAction, error) {
	d := new(recordedAction)
	if found, err := p.domain.FindMessage(&p.call, p.core.SystemMessage(p.ordinal, name), &d.rec); !found {
		return nil, err
	}
	d.Deed, _ = d.rec.Deed() // silent actions have no payload
	return d, nil
}

// applyAction runs an action not yet recorded. do must use the given call for a command of the given
// kind. A nil action emits no event beyond the change itself.
func (p *project) applyAction(name string, action *journal.Deed, kind journal.Kind, do func(c core.Call) error) error {
	c, m := p.call, p.core.SystemMessage(p.ordinal, name)
	if m.By = kind; action != nil {
		m.Answer = journal.AppendDeed(nil, action)
	}
	// cannot collide with a key from a header
	c.Key = fmt.Sprintf("\x00due %016x%016x", m.Key.Hi, m.Key.Lo)
	core.CallerState(&c.Caller).Message = m
	return do(c)
}

// recordAction records a new action that changes nothing. A nil action only reserves the name and emits no
// event.
func (p *project) recordAction(ctx context.Context, name string, action *journal.Deed) error {
	if err := p.core.CheckLeaderTerm(ctx); err != nil {
		return err
	}
	var response []byte
	if action != nil {
		response = journal.AppendDeed(nil, action)
	}
	return p.domain.RecordMessage(ctx, &p.call, p.core.SystemMessage(p.ordinal, name), response)
}
