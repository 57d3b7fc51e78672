package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A dry run evaluates a redemption without committing it, and renders its response from simulated
// records.

// dryRun simulates a redemption. A known idempotency key is replayed, as it would be for a real
// one.
func (svc *Service) dryRun(ctx context.Context, c *core.Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	if !req.Dry {
		return core.Field(c, wire.KeyInvalidPayload, "now", "is only allowed with dry: real redemptions use the current time")
	}
	r := svc.NewRedemption(c, req)
	defer r.Release()
	if err := r.Begin(ctx); err != nil {
		return err
	}
	r.readOnly = true
	reply, _, err := r.Decide(ctx)
	switch {
	case err != nil:
		return err
	case reply.Replayed:
		return r.Answer(&reply, out)
	}
	return r.renderDryRun(ctx, r, out)
}

// renderDryRun renders the records that op would write.
func (co *checkout) renderDryRun(ctx context.Context, op operation, out *wire.RedeemResponse) error {
	cmd, err := co.encode(ctx, op)
	if err != nil {
		return err
	}
	if err := co.Service.core.CheckCommand(co.Call, shard.Since(cmd)); err != nil {
		return err
	}
	whole, children := co.previewRecords(&co.builder.body)
	co.markSimulated(&whole)
	for i := range children {
		co.markSimulated(&children[i])
	}
	rec := &whole
	if !co.isStacked() {
		out.Redemptions = append(out.Redemptions[:0], wire.Redemption{})
		err = co.Service.render.RedemptionInto(&out.Redemptions[0], co.Call, co.Group, rec, new(shard.Look))
		out.Order = out.Redemptions[0].Order
	} else {
		s := &render.StoredOrder{Parent: &whole, Children: children, ShowsLinesOnce: co.req.Options.AutomaticPromotions}
		if s.OrderSteps, err = render.ReadSteps(nil, &whole, children); err == nil {
			err = co.Service.renderStackedRedemption(nil, out, co.Call, co.Group, s, false)
		}
	}
	if err != nil {
		return core.AsWire(co.Call, err)
	}
	for i := range out.Redemptions {
		out.Redemptions[i].Dry = true
	}
	if out.Parent != nil {
		out.Parent.Dry = true
	}
	co.redactResponseLines(out)
	out.Inapplicable, out.Skipped, err = co.Service.decodeOmitted(co.Call, rec)
	return err
}

// previewRecords returns the records that a command would write, with provisional IDs.
func (co *checkout) previewRecords(q *shard.Order) (parent journal.Record, codes []journal.Record) {
	state := co.verified()

	return q.Preview(state.LastSeq(), max(co.Now, state.Now()), func(part int) *tables.CodeView { return &co.result.Applied[part].Look.View })
}

// markSimulated removes the identity of a previewed record, so that its response has no ID.
func (co *checkout) markSimulated(rec *journal.Record) {
	rec.ID.Seq, rec.Seq, rec.Ref = 0, 0, coupon.ID{}
	rec.Stamp, rec.Actor = co.Now, co.Service.core.ShardActor(co.Call)
}
