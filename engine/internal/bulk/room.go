package bulk

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/internal/messages"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Bulk operations leave a memory reserve for redemptions. Jobs that would not fit are rejected up
// front; shards also enforce the limit.

// roomForMany returns the bytes available for new codes, net of running jobs.
func (e *Bulk) roomForMany() int64 {
	left := int64(math.MaxInt64)
	for _, g := range e.core.Shards {
		left = min(left, g.State.RoomForMany())
	}
	left *= int64(len(e.core.Shards)) // codes are spread evenly
	v := e.core.Catalog.View()
	for _, job := range v.ActiveJobs() {
		switch job.Kind {
		case wire.AsyncVoucherImport, wire.AsyncCampaignImport, wire.AsyncGenerate:
			one := shard.CodeNeed(&shard.NewCode{Issued: make([]byte, shard.AverageCodeBytes)}, hasCards(v.Campaign(job.Campaign)))
			left -= one * max(0, job.Total-job.Created-job.Failed)
		}
	}
	return max(0, left)
}

func hasCards(campaign *catalog.Campaign) bool {
	return campaign != nil && (campaign.Voucher.Type == wire.VoucherGift || campaign.Voucher.Type == wire.VoucherLoyalty)
}

// roomFor returns why the codes do not fit, or "". need and commands are their stored and encoded
// sizes in bytes.
func (e *Bulk) roomFor(need, codes, commands int64, campaigns int) string {
	need = e.withChunks(need, codes, campaigns)
	// Each shard's last chunk needs extra headroom to be admitted.
	last := min(shard.ChunksNeed(codes, commands, 0), shard.ChunksNeed(coupon.ImportChunkCodesMax, coupon.ImportChunkBytesMax, 0))
	left := max(0, e.roomForMany()-last*int64(len(e.core.Shards)))
	if need <= left {
		return ""
	}
	return fmt.Sprintf("The codes need %s of memory, but only %s is available outside the reserve for redemptions. %s", mebibytes(need), mebibytes(left), messages.IncreaseMemory)
}

// withChunks adds chunk records and a margin for shard skew.
func (e *Bulk) withChunks(need, codes int64, campaigns int) int64 {
	const margin = 64
	return need + need/margin + (codes/coupon.ImportChunkCodesMax+int64(len(e.core.Shards)*max(1, campaigns)))*shard.ChunkNeed
}

func mebibytes(n int64) string { return fmt.Sprintf("%.1f MiB", float64(n)/(1<<20)) }

// sharesRoom activates the redemption reserve once all nodes support it.
func (e *Bulk) sharesRoom(ctx context.Context) {
	if err := e.core.VersionFor(ctx, shard.RoomVersion); err != nil && !errors.Is(err, core.ErrOlderNodes) {
		e.core.Log.Debug("failed to reserve memory for redemptions", "error", err)
	}
}

// roomToChange returns why the updates do not fit, or "". Their records stay in memory for a day,
// and the final reserve is for manual actions.
func (e *Bulk) roomToChange(codes int64) string {
	left := int64(0)
	for _, g := range e.core.Shards {
		m := g.State.Memory()
		left += max(0, m.Budget-m.Logical)
	}
	if need := codes * shard.ChangeBytes; need > left {
		return fmt.Sprintf("Updating %d codes needs %s more memory until the changes are archived, but only %s is available. %s", codes, mebibytes(need), mebibytes(left), messages.IncreaseMemory)
	}
	return ""
}

// waitsForRoom explains a stalled delete job. Deletions are always admitted and resume
// automatically.
const waitsForRoom = "The memory is full. Deletion resumes when older records are archived; until then the remaining codes are valid unless you disable their campaign. " + messages.IncreaseMemory

// withdrawnUntilRoom is waitsForRoom for codes already withdrawn.
const withdrawnUntilRoom = "The memory is full. The remaining codes are already declined, and will be deleted when older records are archived. " + messages.IncreaseMemory

func waitForRoom(c *core.Call, job *catalog.Job) error {
	if how := howToDelete(job); how.Undoes == nil && !how.Listed {
		return core.Fail(c, wire.KeyCapacity, waitsForRoom)
	}
	return core.Fail(c, wire.KeyCapacity, withdrawnUntilRoom)
}

func (e *Bulk) isFullForDeletions() bool {
	return slices.ContainsFunc(e.core.Shards, func(g *core.ShardGroup) bool { return g.State.IsFullForDeletions() })
}

// noRoom fails a job permanently, since a retry would not fit either.
func noRoom() error {
	return jobs.Failed(wire.KeyCapacity, "the memory is full")
}

// isSpent reports whether only the reserve for manual disabling and rollbacks remains.
func (e *Bulk) isSpent() bool {
	return slices.ContainsFunc(e.core.Shards, func(g *core.ShardGroup) bool { return g.State.IsSpent() })
}

// isFullForMany reports whether bulk writes would use the redemption reserve.
func (e *Bulk) isFullForMany() bool {
	return slices.ContainsFunc(e.core.Shards, func(g *core.ShardGroup) bool { return g.State.RoomForMany() == 0 })
}

// WarnOfRoom logs a startup warning for each shard too full for imports.
func (e *Bulk) WarnOfRoom() {
	for _, g := range e.core.Shards {
		if g.State.RoomForMany() > 0 {
			continue
		}
		text := "the memory is nearly full: imports and code generation are blocked; redemptions continue while memory is available. "
		if g.State.IsFull() {
			text = "the memory is full: new codes and redemptions are rejected. "
		}
		m := g.State.Memory()
		e.core.Log.Warn(text+messages.IncreaseMemory, "shard", g.Index, "held_bytes", m.Logical, "budget_bytes", m.Budget)
	}
}

func (e *Bulk) roomToGenerate(c *core.Call, p *catalog.Project, campaign *catalog.Campaign, pattern *coupon.CodePattern, params *jobs.GenerateParams) error {
	text, err := pattern.Draw(rand.Reader, nil) // all codes have the same length
	if err != nil {
		return offers.PatternError(c, err)
	}
	row := params.Row()
	spec, err := e.offers.CompileSpec(c, p, campaign, row)
	if err != nil {
		return nil // the job will report the error
	}
	if row.HasHolder() {
		spec.Mask |= shard.SpecHolder
	}
	if params.Voucher.DrawPIN {
		spec.PIN = e.core.Secret.DrawPIN(coupon.Hash{})
	}
	one := shard.CodeNeed(&shard.NewCode{Issued: text, Spec: spec}, hasCards(campaign))
	if why := e.roomFor(one*params.Count, params.Count, one*params.Count, 1); why != "" {
		return core.Fail(c, wire.KeyCapacity, why)
	}
	return nil
}
