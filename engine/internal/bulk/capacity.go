package bulk

import (
	"context"
	"crypto/rand"
	"fmt"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Bulk operations leave a memory reserve for redemptions. Jobs that would not fit are rejected up
// front; shards also enforce the limit. The memory of dead codes counts as available, since a job
// has them retired when it needs their room.

// bulkCapacity returns the bytes available for new codes, net of running jobs. reclaimable returns what
// a shard can free.
func (b *Bulk) bulkCapacity(reclaimable func(*core.ShardGroup) int64) int64 {
	left := int64(math.MaxInt64)
	for _, g := range b.core.Shards {
		left = min(left, g.State.RoomForManyAfter(reclaimable(g)))
	}
	left *= int64(len(b.core.Shards)) // codes are spread evenly
	v := b.core.Catalog.View()
	for _, job := range v.ActiveJobs() {
		switch job.Kind {
		case wire.AsyncVoucherImport, wire.AsyncCampaignImport, wire.AsyncGenerate:
			item := tables.CodeNeed(&tables.NewCode{Issued: make([]byte, tables.AverageCodeBytes)}, hasCards(v.Campaign(job.Campaign)))
			left -= item * max(0, job.Total-job.Created-job.Failed)
		}
	}
	return max(0, left)
}

func hasCards(campaign *catalog.Campaign) bool {
	return campaign != nil && (campaign.Voucher.Type == wire.VoucherGift || campaign.Voucher.Type == wire.VoucherLoyalty)
}

// checkCapacity returns why the codes do not fit, or "". need and commands are their stored and encoded
// sizes in bytes.
func (b *Bulk) checkCapacity(need, codes, commands int64, campaigns int) string {
	need = b.withChunks(need, codes, campaigns)
	// Each shard's last chunk needs extra headroom to be admitted.
	last := min(tables.ChunksNeed(codes, commands, 0), tables.ChunksNeed(coupon.ImportChunkCodesMax, coupon.ImportChunkBytesMax, 0))
	headroom := last * int64(len(b.core.Shards))

	left := max(0, b.bulkCapacity(func(*core.ShardGroup) int64 { return 0 })-headroom)
	if need > left { // only then is a scan worth its time
		left = max(0, b.bulkCapacity(b.node.Reclaimable)-headroom)
	}

	if need <= left {
		return ""
	}
	return fmt.Sprintf("The codes need %s of memory, but only %s is available outside the reserve for redemptions. %s", mebibytes(need), mebibytes(left), messages.IncreaseMemory)
}

// withChunks adds chunk records and a margin for shard skew.
func (b *Bulk) withChunks(need, codes int64, campaigns int) int64 {
	const margin = 64
	return need + need/margin + (codes/coupon.ImportChunkCodesMax+int64(len(b.core.Shards)*max(1, campaigns)))*tables.ChunkNeed
}

func mebibytes(n int64) string { return fmt.Sprintf("%.1f MiB", float64(n)/(1<<20)) }

// checkUpdateCapacity returns why the updates do not fit, or "". Their records stay in memory for a day,
// and the final reserve is for manual actions.
func (b *Bulk) checkUpdateCapacity(codes int64) string {
	left := int64(0)
	for _, g := range b.core.Shards {
		m := g.State.Memory()
		left += max(0, m.Budget-m.Logical)
	}
	if need := codes * tables.ChangeBytes; need > left {
		return fmt.Sprintf("Updating %d codes needs %s more memory until the changes are archived, but only %s is available. %s", codes, mebibytes(need), mebibytes(left), messages.IncreaseMemory)
	}
	return ""
}

// msgDeletionStalled explains a stalled delete job. Deletions are always admitted and resume
// automatically.
const msgDeletionStalled = "The memory is full. Deletion resumes when older records are archived; until then the remaining codes are valid unless you disable their campaign. " + messages.IncreaseMemory

// msgWithdrawnStalled is msgDeletionStalled for codes already withdrawn.
const msgWithdrawnStalled = "The memory is full. The remaining codes are already declined, and will be deleted when older records are archived. " + messages.IncreaseMemory

func deletionStalledError(c *core.Call, job *catalog.Job) error {
	if opts := deleteParams(job); opts.Undoes == nil && !opts.Listed {
		return core.Fail(c, wire.KeyCapacity, msgDeletionStalled)
	}
	return core.Fail(c, wire.KeyCapacity, msgWithdrawnStalled)
}

func (b *Bulk) isFullForDeletions() bool {
	return slices.ContainsFunc(b.core.Shards, func(g *core.ShardGroup) bool { return g.State.IsFullForDeletions() })
}

// makeRoomForDeletions reports whether a job can delete another code, after retiring those that it has
// deleted if necessary. Otherwise the job waits for the archiver.
func (b *Bulk) makeRoomForDeletions(ctx context.Context) bool {
	if !b.isFullForDeletions() {
		return true
	}

	// The rows of a job run concurrently. The first makes room, and the others wait for it.
	if b.makingRoom.TryLock() {
		for _, g := range b.core.Shards {
			if err := b.node.MakeRoom(ctx, g); err != nil {
				b.core.Log.Debug("no room was made for deletions", "error", err) // the job reports that it waits
			}
		}

		b.makingRoom.Unlock()
	}

	b.makingRoom.RLock()
	defer b.makingRoom.RUnlock()

	return !b.isFullForDeletions()
}

// memoryFullError fails a job permanently, since a retry would not fit either.
func memoryFullError() error {
	return jobs.Failed(wire.KeyCapacity, "the memory is full")
}

// isMemoryExhausted reports whether only the reserve for manual disabling and rollbacks remains.
func (b *Bulk) isMemoryExhausted() bool {
	return slices.ContainsFunc(b.core.Shards, func(g *core.ShardGroup) bool { return g.State.IsSpent() })
}

// isFullForBulk reports whether bulk writes would use the redemption reserve.
func (b *Bulk) isFullForBulk() bool {
	return slices.ContainsFunc(b.core.Shards, func(g *core.ShardGroup) bool { return g.State.RoomForMany() == 0 })
}

// WarnLowMemory logs a startup warning for each shard too full for imports.
func (b *Bulk) WarnLowMemory() {
	for _, g := range b.core.Shards {
		if g.State.RoomForMany() > 0 {
			continue
		}
		text := "the memory is nearly full: imports and code generation are blocked; redemptions continue while memory is available. "
		if g.State.IsFull() {
			text = "the memory is full: new codes and redemptions are rejected. "
		}
		m := g.State.Memory()
		b.core.Log.Warn(text+messages.IncreaseMemory, "shard", g.Index, "held_bytes", m.Logical, "budget_bytes", m.Budget)
	}
}

func (b *Bulk) checkGenerateCapacity(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, pattern *coupon.CodePattern, params *jobs.GenerateParams) error {
	text, err := pattern.Draw(rand.Reader, nil) // all codes have the same length
	if err != nil {
		return domain.PatternError(c, err)
	}
	row := params.Row()
	spec, err := b.vouchers.CompileSpec(c, p, campaign, row)
	if err != nil {
		return nil // the job will report the error
	}
	if row.HasHolder() {
		spec.Mask |= tables.SpecHolder
	}
	if params.Voucher.DrawPIN {
		spec.PIN = b.core.Secret.DrawPIN(coupon.Hash{})
	}
	item := tables.CodeNeed(&tables.NewCode{Issued: text, Spec: spec}, hasCards(campaign))
	if reason := b.checkCapacity(item*params.Count, params.Count, item*params.Count, 1); reason != "" {
		return core.Fail(c, wire.KeyCapacity, reason)
	}
	return nil
}
