package follower

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
)

// checkpointRecords and checkpointInterval bound replay by the next leader.
const (
	checkpointRecords  = 10_000
	checkpointInterval = time.Minute
)

// Checkpoint is the stored form of a JournalCursor. Older releases read and write it too.
type Checkpoint struct {
	After []uint64 `json:"after"` // by shard, the sequence up to which every record is finished
}

// JournalEnd returns the checkpoint that skips all existing records.
func JournalEnd(co *core.Core) (end Checkpoint) {
	for _, g := range co.Shards {
		end.After = append(end.After, g.State.LastSeq())
	}

	return end
}

// Renumber implements core.Renumber for a document that holds a Checkpoint.
func Renumber(d *catalog.Document, now core.Sequences) (json.RawMessage, error) {
	return core.Renumbered(d, func(at *Checkpoint) { at.After = []uint64{now.After(at.After)} })
}

// JournalCursor is a Cursor over the records of some kinds, in all projects. It yields nothing until its
// checkpoint document exists, and a write to that document overrides its position.
type JournalCursor struct {
	Core  *core.Core
	Kinds []shard.Kind

	// Project, Document and Key locate the checkpoint.
	Project  uint32
	Document catalog.DocumentKind
	Key      string

	stored   *catalog.Document
	loadedAt time.Time
	position Checkpoint
	unsaved  uint64 // records passed since the checkpoint
	scans    []scan // by shard, from the last call of Next
}

type scan struct {
	found []uint64
	upTo  uint64
}

// Next implements Cursor.
func (c *JournalCursor) Next() (refs []views.Ref, more bool, err error) {
	c.scans = c.scans[:0]

	if err := c.load(); err != nil || c.stored == nil {
		return nil, false, err
	}

	for _, g := range c.Core.Shards {
		last := g.State.LastSeq()

		found, upTo, err := g.RecordsOf(c.position.After[g.Index], c.Kinds...)
		if err != nil {
			return nil, false, err
		}

		for _, seq := range found {
			refs = append(refs, views.Ref{Shard: g.Index, Seq: seq})
		}

		c.scans = append(c.scans, scan{found, upTo})
		more = more || upTo < last
	}

	return refs, more, nil
}

func (c *JournalCursor) load() error {
	d, exists := c.Core.Catalog.View().DocumentByRef(c.Project, c.Document, c.Key)
	if !exists {
		c.stored, c.unsaved = nil, 0
		return nil
	}

	if c.stored != nil && c.stored.Ordinal == d.Ordinal && c.stored.Version == d.Version {
		return nil
	}

	var at Checkpoint
	if err := json.Unmarshal(d.Body, &at); err != nil {
		return fmt.Errorf("checkpoint %q: %w", c.Key, err)
	}
	if len(at.After) < len(c.Core.Shards) {
		return fmt.Errorf("checkpoint %q covers %d of %d shards", c.Key, len(at.After), len(c.Core.Shards))
	}

	c.stored, c.loadedAt = d, time.Now()
	c.position, c.unsaved = at, 0

	return nil
}

// Advance implements Cursor.
func (c *JournalCursor) Advance(ctx context.Context, pass func(views.Ref) bool) error {
	c.move(pass)

	if c.unsaved < checkpointRecords && time.Since(c.loadedAt) < checkpointInterval {
		return nil
	}

	return c.Save(ctx)
}

// Save stores the position if it has moved.
func (c *JournalCursor) Save(ctx context.Context) error {
	if c.unsaved == 0 {
		return nil
	}

	return c.Core.PutSystemDocument(ctx, c.Project, c.Document, c.Key, c.stored, &c.position)
}

// Stage is Advance for effects that commit together with their checkpoint. It returns the conditional
// write of that checkpoint. The cursor resumes from whatever is stored afterwards.
func (c *JournalCursor) Stage(pass func(views.Ref) bool) (catalog.DocumentEntry, error) {
	c.move(pass)

	previous := c.stored
	c.stored, c.unsaved = nil, 0

	body, err := json.Marshal(&c.position)

	return catalog.DocumentEntry{Kind: c.Document, Key: c.Key, Document: previous.Ordinal, Basis: previous.Version, Body: body}, err
}

func (c *JournalCursor) move(pass func(views.Ref) bool) {
	for index, scanned := range c.scans {
		after := scanned.upTo

		for _, seq := range scanned.found {
			if !pass(views.Ref{Shard: index, Seq: seq}) {
				after = seq - 1
				break
			}
		}

		c.unsaved += after - c.position.After[index]
		c.position.After[index] = after
	}
}
