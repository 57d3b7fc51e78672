package bulk

import (
	"context"
	"encoding/binary"
	"encoding/csv"
	"encoding/json"
	"errors"
	"io"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/fieldnames"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// UndoJob reverts a job. A ChangeMatching job or a promotion plan is reverted to the previous values.
//
// For an import or generation, a new job deletes the created codes, which are unredeemable once
// UndoJob returns. It keeps and lists codes that were since redeemed, assigned or reserved, or
// whose balance changed. Campaigns created by an import are deleted with their last code, and its
// idempotency key is released for reuse.
func (b *Bulk) UndoJob(ctx context.Context, c core.Call, id string) (*wire.Accepted, error) {
	if err := errors.Join(b.domain.MayEdit(ctx, &c), b.core.CheckWritable(&c)); err != nil {
		return nil, core.AsWire(&c, err)
	}
	job, ok := b.core.Catalog.View().JobByID(c.Caller.Project, id)
	if !ok {
		return nil, core.Missing(&c, "async_action", id)
	}
	switch job.Kind {
	case wire.AsyncPromotionsUpdate:
		return b.plans.UndoPromotionPlan(ctx, c, id)
	case wire.AsyncVoucherImport, wire.AsyncCampaignImport, wire.AsyncGenerate, wire.AsyncVouchersMatching:
	default:
		return nil, core.Fail(&c, wire.KeyNotSupported, "Only jobs that create or bulk-edit codes can be undone")
	}
	if !job.Status.Finished() {
		return nil, core.Fail(&c, wire.KeyUnavailable, "The job is still running. Try again when it has finished")
	}
	if job.Kind == wire.AsyncVouchersMatching {
		return b.undoMatching(ctx, &c, job)
	}
	if err := b.authorizeUndo(&c, job); err != nil {
		return nil, err
	}
	list, into := io.Pipe()
	created, maker := make(chan int64, 1), makerOf(job)
	go func() {
		n, err := b.writeCreated(into, maker)
		into.CloseWithError(err)
		created <- n
	}()
	name, digest, _, err := b.Jobs.Runner.Spool(ctx, list, coupon.UploadBytesMax)
	_ = list.Close() // cannot fail; unblocks the writer
	total := <-created
	if err != nil {
		return nil, spoolError(&c, err, jobs.FormatCSV, coupon.UploadBytesMax)
	}
	put := &catalog.PutJob{Project: c.Caller.Project, Undoes: job.Ordinal, NewJob: catalog.NewJob{Kind: wire.AsyncVouchersUndo, Spool: name, Digest: digest, Total: total}}
	if key, ok := b.core.Catalog.View().KeyOfJob(job); ok {
		put.FreesHi, put.FreesLo = key.Hi, key.Lo
	}
	opts := &jobs.ImportParams{Format: jobs.FormatCSV, Withdraws: job.Made, Undoes: maker}
	if put.Params, err = opts.Encode(); err != nil {
		return nil, core.AsWire(&c, err)
	}
	reply, err := b.putJob(ctx, &c, nil, struct{ Undo string }{id}, nil, put)
	b.discardUnused(name, &reply, err)
	if err != nil {
		return nil, err
	}
	defer b.Jobs.wake() // deferred: deletions would compete for the disk
	if err := b.withdrawBefore(ctx, &c, reply.ID); err != nil {
		return nil, err
	}
	return &wire.Accepted{AsyncActionID: reply.ID}, nil
}

// authorizeUndo applies domain.AuthorizeCardEdit to the codes that a job created.
func (b *Bulk) authorizeUndo(c *core.Call, job *catalog.Job) error {
	if domain.CanGrantValue(c) {
		return nil
	}

	err := b.eachCreated(makerOf(job), func(_ *core.ShardGroup, created []tables.CodeView) error {
		return domain.AuthorizeCardEdit(c, slices.ContainsFunc(created, func(v tables.CodeView) bool { return v.IsGift }))
	})

	return domain.WireError(c, err)
}

func makerOf(job *catalog.Job) *jobs.Maker {
	var opts jobs.ImportParams
	named := json.Unmarshal(job.Params, &opts) == nil && (opts.Named || opts.Into != "")
	return &jobs.Maker{Job: job.Ordinal, Campaign: job.Campaign, Named: named, From: job.EnqueuedAt - coupon.StampJumpMillisMax, Until: job.FinishedAt + coupon.StampJumpMillisMax}
}

func (b *Bulk) writeCreated(to io.Writer, maker *jobs.Maker) (n int64, err error) {
	out := csv.NewWriter(to)
	if err := out.Write([]string{"id", "code"}); err != nil {
		return 0, err
	}
	err = b.eachCreated(maker, func(_ *core.ShardGroup, created []tables.CodeView) error {
		for i := range created {
			if err := out.Write([]string{b.domain.VoucherID(created[i].Slot, created[i].Ordinal), string(created[i].Code)}); err != nil {
				return err
			}
			n++
		}
		return nil
	})
	out.Flush()
	return n, errors.Join(err, out.Error())
}

// eachCreated visits a job's remaining codes by chunk. The callback must not retain them.
func (b *Bulk) eachCreated(maker *jobs.Maker, visit func(*core.ShardGroup, []tables.CodeView) error) error {
	created, lookups := make([]tables.CodeView, 0, coupon.ImportChunkCodesMax), make([]shard.Look, coupon.ImportChunkCodesMax)
	return b.eachChunk(maker, func(g *core.ShardGroup, project uint32, locations []journal.CodePlace) error {
		created = created[:0]
		for i, at := range locations {
			l := &lookups[i]
			if err := g.State.Lookup(&shard.Query{Project: project, ByPlace: true, Slot: at.Slot, Ordinal: at.Ordinal}, l); err != nil {
				return err
			}
			if l.View.Found && !l.View.Deleted {
				created = append(created, l.View)
			}
		}
		return visit(g, created)
	})
}

// eachChunk visits the locations of a job's codes by chunk, including deleted ones. The callback
// may retain them.
func (b *Bulk) eachChunk(maker *jobs.Maker, visit func(g *core.ShardGroup, project uint32, locations []journal.CodePlace) error) error {
	var rec journal.Record
	for _, g := range b.core.Shards {
		for _, seq := range g.State.IssuedWithin(func(campaign uint32) bool { return campaign == maker.Campaign || maker.Campaign == 0 && maker.Named }, maker.From, maker.Until) {
			if ok, err := domain.Record(g, seq, &rec); !ok || err != nil {
				return errors.Join(err, node.ErrHistory)
			}
			by := journal.DetailOf(rec.Details, journal.TagJob)
			if rec.Kind != journal.KindImport || len(by) != 8 || binary.LittleEndian.Uint64(by) != uint64(maker.Job) {
				continue
			}
			locations := make([]journal.CodePlace, rec.Uses)
			for i := range locations {
				place, err := g.State.Locate(rec.Ordinal + uint32(i))
				if err != nil {
					return err
				}
				locations[i] = place
			}
			if err := visit(g, rec.Project, locations); err != nil {
				return err
			}
		}
	}
	return nil
}

var undoCells = map[string]fieldnames.Column{"id": {Member: "id"}, "code": {Member: "code"}}

func (b *Bulk) undoRow(c *core.Call, row []byte) (r parsedRow, err error) {
	var stored struct {
		ID   string `json:"id"`
		Code string `json:"code"`
	}
	if err := wire.Decode(row, &stored); err != nil {
		return r, err
	}
	c.Key = ""
	return parsedRow{object: stored.Code, names: orderingKey(stored.ID), do: func(ctx context.Context, c core.Call) error { return b.deleteUnused(ctx, &c, stored.ID) }}, nil
}

// deleteUnused deletes an unused code, ignoring missing codes.
func (b *Bulk) deleteUnused(ctx context.Context, c *core.Call, id string) error {
	if err := b.core.Barrier(ctx, c); err != nil {
		return err
	}
	r, l, err := b.domain.FindToChange(ctx, c, id, journal.KindDelete, coupon.Hash{})
	if core.IsKey(err, wire.KeyNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	key := b.core.Identify(c, core.OpDelete, 0)
	reply, err := b.domain.ProposeChange(ctx, c, r.Group, nil, func(index uint64) []byte {
		return shard.AppendDelete(b.core.Command(c, journal.KindDelete, l.View.Slot, key, index),
			&shard.Delete{Ordinal: l.View.Ordinal, Project: l.View.Project, Untouched: true})
	})
	if err != nil {
		return err
	}
	switch reply.Outcome {
	case coupon.OK, coupon.NotFound:
	case coupon.NotTheHolder:
		return core.Fail(c, wire.KeyVoucherInUse, "It is assigned to a customer and has been modified since it was created")
	case coupon.QuantityExceeded:
		return core.Fail(c, wire.KeyVoucherInUse, "It was redeemed")
	case coupon.InvalidAmount:
		return core.Fail(c, wire.KeyVoucherInUse, "Its balance was changed")
	case coupon.LockedBySession:
		return core.Fail(c, wire.KeyVoucherInUse, "A session has reserved it")
	default:
		return core.Declined(c, reply.Outcome, "")
	}
	v := b.core.Catalog.View()
	return b.vouchers.DropTerms(ctx, &core.Call{Caller: c.Caller, RequestID: c.RequestID}, b.render.TermsOf(v, domain.ProjectOf(c, v), l.View.Code))
}

// deleteEmptyCampaigns deletes the empty campaigns created by an undone import.
func (b *Bulk) deleteEmptyCampaigns(ctx context.Context, f *catalog.JobFinish) error {
	job := b.core.Catalog.View().Job(f.Job)
	if job == nil || job.Kind != wire.AsyncVouchersUndo || f.Status != catalog.JobDone {
		return nil
	}
	var opts jobs.ImportParams
	if err := json.Unmarshal(job.Params, &opts); err != nil {
		return err
	}
	for _, ordinal := range opts.Withdraws {
		campaign := b.core.Catalog.View().Campaign(ordinal)
		if campaign == nil || campaign.Deleted != 0 || b.domain.CountCodes(campaign) > 0 {
			continue
		}
		_, err := b.campaigns.DeleteCampaign(ctx, core.SystemCall(job.Project), campaign.ID)
		isOnSale := core.IsKey(err, wire.KeyVoucherInUse)
		if err != nil && !isOnSale && !core.IsKey(err, wire.KeyNotFound) {
			return err
		}
	}
	return nil
}
