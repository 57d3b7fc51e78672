package migrate

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/durable"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Unfinished work stays in the catalog, and the leader handles it on the merged log as it does after a
// crash. It completes fences, campaign deletions and the generation of codes. It fails a job that had
// begun to read a file, since the job's chunks depend on the number of logs, and keeps the completed work.

// jobInputsDir has a copy of the file of each job that was unfinished, under the job's ID. The original
// is deleted when the job ends.
const jobInputsDir = "unfinished-jobs"

func (m *merger) keepJobInputs() error {
	d := m.dir

	for _, job := range m.catalog.ActiveJobs() {
		if job.Spool == "" {
			continue
		}

		if err := durable.MakeDir(d.FS, d.join(jobInputsDir)); err != nil {
			return err
		}

		// A missing file is reported by its job.
		err := vfs.Copy(d.FS, d.join(node.SpoolDir, job.Spool), d.join(jobInputsDir, job.ID))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("keep the file of job %s: %w", job.ID, err)
		}

		if err := durable.SyncDir(d.FS, d.join(jobInputsDir)); err != nil {
			return err
		}
	}

	return nil
}

// applyPendingFences gives every log the same campaign terms, which shard.Join requires.
func (m *merger) applyPendingFences() error {
	for _, pending := range m.catalog.PendingFences() {
		fence := core.ShardFence(m.catalog, pending)

		for _, g := range m.logs {
			if err := applyFence(g, core.FirstSlot(g.Index, len(m.logs)), &fence); err != nil {
				return fmt.Errorf("raise a fence in log %d: %w", g.Index, err)
			}
		}
	}

	return nil
}

func applyFence(g *core.ShardGroup, slot uint16, fence *shard.Fence) error {
	now := g.State.Now()
	header := shard.Header{
		Kind: journal.KindFence, Slot: slot, Epoch: core.SlotMapEpoch, CatalogIndex: fence.Index,
		NotAfter: now + coupon.CommandMillisMax, ValidFrom: tables.AlwaysFrom, ValidUntil: tables.AlwaysUntil,
	}

	replies := make([]shard.Reply, 1)
	if err := g.State.Apply(now, [][]byte{shard.AppendFence(core.StartCommand(&header), fence)}, replies); err != nil {
		return err
	}

	// A log that lacks the campaign has none of its codes.
	if outcome := replies[0].Outcome; outcome != coupon.OK && outcome != coupon.ResourceNotFound {
		return &core.OutcomeError{Outcome: outcome}
	}

	return nil
}
