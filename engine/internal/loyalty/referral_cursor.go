package loyalty

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/follower"
	"github.com/scrip-engine/scrip/views"
)

// referralBatchSize is the most records per checkpoint.
const referralBatchSize = 500

type referralCheckpoint struct {
	After []byte `json:"after"` // views.Position up to which every redemption and rollback was settled
}

// referralCursor is a follower.Cursor over a program's records in the views. Without a checkpoint it
// starts at the first, which a scan of the journal could not afford.
type referralCursor struct {
	ly      *Loyalty
	program *catalog.Campaign // only its identity is current

	stored    *catalog.Document // nil before the first checkpoint
	refs      []views.Ref
	positions []views.Position // of refs
}

func (c *referralCursor) Next() (refs []views.Ref, more bool, err error) {
	var at referralCheckpoint

	c.stored = nil
	if d, exists := c.ly.core.Catalog.View().DocumentByRef(c.program.Project, catalog.DocumentReferral, c.program.ID); exists {
		if err := json.Unmarshal(d.Body, &at); err != nil {
			return nil, false, err
		}
		c.stored = d
	}

	q := views.ListQuery{Kind: views.Referrals, Project: c.program.Project, Campaign: c.program.Ordinal, Limit: referralBatchSize}
	q.After, _ = views.ParsePosition(at.After)

	page, err := c.ly.domain.Views.List(q)
	if err != nil {
		return nil, false, err
	}

	c.positions = page.At
	c.refs, err = c.completePrefix(page.Refs, page.AsOf)

	return c.refs, page.More && len(c.refs) > 0, err
}

// completePrefix drops the records before which another shard may still insert some.
func (c *referralCursor) completePrefix(refs []views.Ref, asOf int64) ([]views.Ref, error) {
	if len(c.ly.core.Shards) == 1 {
		return refs, nil
	}

	for i, ref := range refs {
		if rec, err := follower.Stored(c.ly.core, ref); err != nil || rec.Stamp >= asOf {
			return refs[:i], err
		}
	}

	return refs, nil
}

func (c *referralCursor) Advance(ctx context.Context, pass func(views.Ref) bool) error {
	settled := 0
	for settled < len(c.refs) && pass(c.refs[settled]) {
		settled++
	}

	if settled == 0 {
		return nil
	}

	at := referralCheckpoint{After: c.positions[settled-1][:]}

	body, err := json.Marshal(&at)
	if err != nil {
		return err
	}

	put := &catalog.PutDocument{Key: c.program.ID, Campaign: c.program.Ordinal, Body: body}
	if c.stored != nil {
		put.Document, put.Basis = c.stored.Ordinal, c.stored.Version
	}

	call := core.SystemCall(c.program.Project)
	_, err = c.ly.core.PutDocument(ctx, &call, referralKind, at, put)

	return err
}
