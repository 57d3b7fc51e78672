package follower

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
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
	Kinds []journal.Kind

	// Project, Document and Key locate the checkpoint.
	Project  uint32
	Document catalog.DocumentKind
	Key      string

	stored   *catalog.Document
	loadedAt time.Time

	// By shard: the content of stored, that of the last call of Save, the sequence up to which every record
	// is finished, and the one up to which Next has read.
	loaded, written, finished, read []uint64
}

// Load implements Cursor.
func (c *JournalCursor) Load() (isReplaced bool, err error) {
	d, exists := c.Core.Catalog.View().DocumentByRef(c.Project, c.Document, c.Key)
	if !exists {
		isReplaced = c.finished != nil
		c.stored, c.loaded, c.finished = nil, nil, nil

		return isReplaced, nil
	}

	isSameDocument := c.stored != nil && c.stored.Ordinal == d.Ordinal
	if isSameDocument && c.stored.Version == d.Version {
		return false, nil
	}

	var at Checkpoint
	if err := json.Unmarshal(d.Body, &at); err != nil {
		return false, fmt.Errorf("checkpoint %q: %w", c.Key, err)
	}
	if len(at.After) < len(c.Core.Shards) {
		return false, fmt.Errorf("checkpoint %q covers %d of %d shards", c.Key, len(at.After), len(c.Core.Shards))
	}

	isReplaced = !isSameDocument || !slices.Equal(at.After, c.written)
	if isReplaced {
		c.finished = slices.Clone(at.After)
	}

	c.stored, c.loadedAt = d, time.Now()
	c.loaded, c.written = at.After, nil

	return isReplaced, nil
}

// Rewind implements Cursor.
func (c *JournalCursor) Rewind() { c.read = slices.Clone(c.finished) }

// Next implements Cursor.
func (c *JournalCursor) Next(skip map[int]bool) (refs []views.Ref, more bool, err error) {
	if c.stored == nil {
		return nil, false, nil
	}

	read := slices.Clone(c.read) // an error must leave all shards unread

	for _, g := range c.Core.Shards {
		if skip[g.Index] {
			continue
		}

		last := g.State.LastSeq()

		found, upTo, err := g.RecordsOf(read[g.Index], c.Kinds...)
		if err != nil {
			return nil, false, err
		}

		for _, seq := range found {
			refs = append(refs, views.Ref{Shard: g.Index, Seq: seq})
		}

		read[g.Index] = upTo
		more = more || upTo < last
	}

	c.read = read

	return refs, more, nil
}

// Advance implements Cursor.
func (c *JournalCursor) Advance(ctx context.Context, unfinished []views.Ref) error {
	c.move(unfinished)

	if c.unsaved() < checkpointRecords && time.Since(c.loadedAt) < checkpointInterval {
		return nil
	}

	return c.Save(ctx)
}

// Save stores the position if it has moved.
func (c *JournalCursor) Save(ctx context.Context) error {
	if c.unsaved() == 0 {
		return nil
	}

	c.written = slices.Clone(c.finished) // it may commit even if the call fails

	return c.Core.PutSystemDocument(ctx, c.Project, c.Document, c.Key, c.stored, &Checkpoint{After: c.written})
}

// Stage is Advance for effects that commit together with their checkpoint. It returns the conditional
// write of that checkpoint. The cursor resumes from whatever is stored afterwards.
func (c *JournalCursor) Stage(unfinished []views.Ref) (catalog.DocumentEntry, error) {
	c.move(unfinished)

	previous := c.stored
	c.stored, c.loaded = nil, nil

	body, err := json.Marshal(&Checkpoint{After: c.finished})

	return catalog.DocumentEntry{Kind: c.Document, Key: c.Key, Document: previous.Ordinal, Basis: previous.Version, Body: body}, err
}

func (c *JournalCursor) move(unfinished []views.Ref) {
	copy(c.finished, c.read)

	for _, ref := range unfinished {
		c.finished[ref.Shard] = min(c.finished[ref.Shard], ref.Seq-1)
	}
}

// unsaved returns the number of records between the stored checkpoint and the position.
func (c *JournalCursor) unsaved() (records uint64) {
	for index, after := range c.loaded {
		records += c.finished[index] - after
	}

	return records
}
