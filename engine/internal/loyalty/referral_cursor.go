package loyalty

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

// referralPageSize is how many records are read from the views at a time.
const referralPageSize = 500

type referralCheckpoint struct {
	After []byte `json:"after"` // views.Position up to which every redemption and rollback was settled
}

// referralCursor is a follower.Cursor over a program's records in the views. Without a checkpoint it
// starts at the first, which a scan of the journal could not afford.
type referralCursor struct {
	ly      *Loyalty
	program *catalog.Campaign // only its identity is current

	stored     *catalog.Document // nil before the first checkpoint
	checkpoint views.Position    // as last loaded or stored
	read       views.Position

	// before has the position before each record that Next has returned, until Advance finds it finished.
	before map[views.Ref]views.Position
}

func (c *referralCursor) Load() (isReplaced bool, err error) {
	var at referralCheckpoint

	c.stored = nil
	if d, exists := c.ly.core.Catalog.View().DocumentByRef(c.program.Project, catalog.DocumentReferral, c.program.ID); exists {
		if err := json.Unmarshal(d.Body, &at); err != nil {
			return false, err
		}
		c.stored = d
	}

	previous := c.checkpoint
	c.checkpoint, _ = views.ParsePosition(at.After)

	return c.checkpoint != previous, nil
}

func (c *referralCursor) Rewind() { c.read, c.before = c.checkpoint, map[views.Ref]views.Position{} }

func (c *referralCursor) Next(map[int]bool) (refs []views.Ref, more bool, err error) {
	page, err := c.ly.domain.Views.List(views.ListQuery{
		Kind: views.Referrals, Project: c.program.Project, Campaign: c.program.Ordinal, After: c.read, Limit: referralPageSize,
	})
	if err != nil {
		return nil, false, err
	}

	for i, ref := range page.Refs {
		c.before[ref], c.read = c.read, page.At[i]
	}

	return page.Refs, page.More && len(page.Refs) > 0, nil
}

func (c *referralCursor) Advance(ctx context.Context, unfinished []views.Ref) error {
	settled, before := c.read, make(map[views.Ref]views.Position, len(unfinished))

	for _, ref := range unfinished {
		at := c.before[ref]
		before[ref] = at

		if at.Compare(settled) < 0 {
			settled = at
		}
	}
	c.before = before

	if settled == c.checkpoint {
		return nil
	}

	return c.store(ctx, settled)
}

func (c *referralCursor) store(ctx context.Context, settled views.Position) error {
	at := referralCheckpoint{After: settled[:]}

	body, err := json.Marshal(&at)
	if err != nil {
		return err
	}

	put := &catalog.PutDocument{Key: c.program.ID, Campaign: c.program.Ordinal, Body: body}
	if c.stored != nil {
		put.Document, put.Basis = c.stored.Ordinal, c.stored.Version
	}

	call := core.SystemCall(c.program.Project)
	if _, err := c.ly.core.PutDocument(ctx, &call, referralKind, at, put); err != nil {
		return err
	}

	c.checkpoint = settled

	return nil
}
