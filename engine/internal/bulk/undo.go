package bulk

import (
	"context"
	"encoding/binary"
	"encoding/csv"
	"encoding/json"
	"errors"
	"io"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/internal/importer/headers"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// UndoJob starts a job that reverts a bulk update (see undoMatching) or deletes imported or
// generated codes. Codes since redeemed, assigned, reserved or adjusted remain and are listed as
// rejects; the rest are unredeemable on return. Campaigns created by the import are deleted once
// empty. The import's idempotency key is released.
func (e *Bulk) UndoJob(ctx context.Context, c core.Call, id string) (*wire.Accepted, error) {
	if err := errors.Join(e.offers.MayEdit(ctx, &c), e.core.MayChange(&c)); err != nil {
		return nil, core.AsWire(&c, err)
	}
	job, ok := e.core.Catalog.View().JobByID(c.Caller.Project, id)
	if !ok {
		return nil, core.Missing(&c, "async_action", id)
	}
	switch job.Kind {
	case wire.AsyncVoucherImport, wire.AsyncCampaignImport, wire.AsyncGenerate, wire.AsyncVouchersMatching:
	default:
		return nil, core.Fail(&c, wire.KeyNotSupported, "Only jobs that create or bulk-edit codes can be undone")
	}
	if !job.Status.Finished() {
		return nil, core.Fail(&c, wire.KeyUnavailable, "The job is still running. Try again when it has finished")
	}
	if job.Kind == wire.AsyncVouchersMatching {
		return e.undoMatching(ctx, &c, job)
	}
	if err := e.seeAllMade(ctx, &c); err != nil {
		return nil, err
	}
	list, into := io.Pipe()
	made, of := make(chan int64, 1), makerOf(job)
	go func() {
		n, err := e.writeMade(into, of)
		into.CloseWithError(err)
		made <- n
	}()
	name, digest, _, err := e.Jobs.Runner.Spool(ctx, list, coupon.UploadBytesMax)
	_ = list.Close() // cannot fail; unblocks the writer
	total := <-made
	if err != nil {
		return nil, spoolError(&c, err, FormatCSV, coupon.UploadBytesMax)
	}
	put := &catalog.PutJob{Project: c.Caller.Project, Undoes: job.Ordinal, NewJob: catalog.NewJob{Kind: wire.AsyncVouchersUndo, Spool: name, Digest: digest, Total: total}}
	if key, ok := e.core.Catalog.View().KeyOfJob(job); ok {
		put.FreesHi, put.FreesLo = key.Hi, key.Lo
	}
	how := &jobs.ImportParams{Format: FormatCSV, Withdraws: job.Made}
	if err := e.core.VersionFor(ctx, shard.WithdrawVersion); err == nil {
		how.Undoes = of
	} else if !errors.Is(err, core.ErrOlderNodes) { // older nodes delete without withdrawing first
		return nil, core.Replication(&c, err)
	}
	if put.Params, err = how.Encode(); err != nil {
		return nil, core.AsWire(&c, err)
	}
	reply, err := e.putJob(ctx, &c, nil, struct{ Undo string }{id}, nil, put)
	e.discardUnused(name, &reply, err)
	if err != nil {
		return nil, err
	}
	defer e.Jobs.wake() // deferred: deletions would compete for the disk
	if err := e.withdrawBefore(ctx, &c, reply.ID); err != nil {
		return nil, err
	}
	return &wire.Accepted{AsyncActionID: reply.ID}, nil
}

func makerOf(job *catalog.Job) *jobs.Maker {
	var how jobs.ImportParams
	named := json.Unmarshal(job.Params, &how) == nil && (how.Named || how.Into != "")
	return &jobs.Maker{Job: job.Ordinal, Campaign: job.Campaign, Named: named, From: job.EnqueuedAt - coupon.StampJumpMillisMax, Until: job.FinishedAt + coupon.StampJumpMillisMax}
}

func (e *Bulk) writeMade(to io.Writer, of *jobs.Maker) (n int64, err error) {
	out := csv.NewWriter(to)
	if err := out.Write([]string{"id", "code"}); err != nil {
		return 0, err
	}
	err = e.eachMade(of, func(_ *core.ShardGroup, made []shard.CodeView) error {
		for i := range made {
			if err := out.Write([]string{e.offers.VoucherID(made[i].Slot, made[i].Ordinal), string(made[i].Code)}); err != nil {
				return err
			}
			n++
		}
		return nil
	})
	out.Flush()
	return n, errors.Join(err, out.Error())
}

// eachMade visits a job's remaining codes by chunk. The callback must not retain them.
func (e *Bulk) eachMade(of *jobs.Maker, see func(*core.ShardGroup, []shard.CodeView) error) error {
	made, looks := make([]shard.CodeView, 0, coupon.ImportChunkCodesMax), make([]shard.Look, coupon.ImportChunkCodesMax)
	return e.eachChunk(of, func(g *core.ShardGroup, project uint32, places []shard.CodePlace) error {
		made = made[:0]
		for i, at := range places {
			l := &looks[i]
			g.State.Look(&shard.Query{Project: project, ByPlace: true, Slot: at.Slot, Ordinal: at.Ordinal}, l)
			if l.View.Found && !l.View.Deleted {
				made = append(made, l.View)
			}
		}
		return see(g, made)
	})
}

// eachChunk visits the locations of a job's codes by chunk, including deleted ones. The callback
// may retain them.
func (e *Bulk) eachChunk(of *jobs.Maker, see func(g *core.ShardGroup, project uint32, places []shard.CodePlace) error) error {
	var rec shard.Record
	for _, g := range e.core.Shards {
		for _, seq := range g.State.IssuedWithin(func(campaign uint32) bool { return campaign == of.Campaign || of.Campaign == 0 && of.Named }, of.From, of.Until) {
			if ok, err := offers.Record(g, seq, &rec); !ok || err != nil {
				return errors.Join(err, node.ErrHistory)
			}
			by := shard.DetailOf(rec.Details, shard.TagJob)
			if rec.Kind != shard.KindImport || len(by) != 8 || binary.LittleEndian.Uint64(by) != uint64(of.Job) {
				continue
			}
			places := make([]shard.CodePlace, rec.Uses)
			for i := range places {
				places[i].Slot, places[i].Ordinal, _ = g.State.Place(rec.Ordinal + uint32(i))
			}
			if err := see(g, rec.Project, places); err != nil {
				return err
			}
		}
	}
	return nil
}

var undoCells = map[string]headers.Column{"id": {Member: "id"}, "code": {Member: "code"}}

func (e *Bulk) undoRow(c *core.Call, row []byte) (r readRow, err error) {
	var of struct {
		ID   string `json:"id"`
		Code string `json:"code"`
	}
	if err := wire.Decode(row, &of); err != nil {
		return r, err
	}
	c.Key = ""
	return readRow{of.Code, named(of.ID), func(ctx context.Context, c core.Call) error { return e.withdraw(ctx, &c, of.ID) }}, nil
}

// withdraw deletes an unused code, ignoring missing codes.
func (e *Bulk) withdraw(ctx context.Context, c *core.Call, id string) error {
	r, l, err := e.offers.FindToChange(ctx, c, id, shard.KindDelete, coupon.Hash{})
	if core.IsKey(err, wire.KeyNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	key := e.core.Identify(c, core.OpDelete, 0)
	reply, err := e.offers.ProposeChange(ctx, c, r.Group, nil, func(index uint64) []byte {
		return shard.AppendDelete(e.core.Command(c, shard.KindDelete, l.View.Slot, key, index),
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
		return core.Refused(c, reply.Outcome, "")
	}
	v := e.core.Catalog.View()
	return e.offers.DropTerms(ctx, &core.Call{Caller: c.Caller, RequestID: c.RequestID}, e.offers.TermsOf(v, offers.ProjectOf(c, v), l.View.Code))
}

// withdrawCampaigns deletes the empty campaigns created by an undone import.
func (e *Bulk) withdrawCampaigns(ctx context.Context, f *catalog.JobFinish) error {
	job := e.core.Catalog.View().Job(f.Job)
	if job == nil || job.Kind != wire.AsyncVouchersUndo || f.Status != catalog.JobDone {
		return nil
	}
	var how jobs.ImportParams
	if err := json.Unmarshal(job.Params, &how); err != nil {
		return err
	}
	for _, ordinal := range how.Withdraws {
		campaign := e.core.Catalog.View().Campaign(ordinal)
		if campaign == nil || campaign.Deleted != 0 || e.offers.CodesOf(campaign) > 0 {
			continue
		}
		_, err := e.offers.DeleteCampaign(ctx, core.OwnCall(job.Project), campaign.ID)
		if err != nil && !core.IsKey(err, wire.KeyNotFound) {
			return err
		}
	}
	return nil
}
