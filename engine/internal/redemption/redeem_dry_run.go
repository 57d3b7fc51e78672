package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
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
	return r.renderDryRun(r, out)
}

// renderDryRun renders the records that op would write.
func (co *checkout) renderDryRun(op operation, out *wire.RedeemResponse) error {
	cmd, err := op.Command()
	if err != nil {
		return err
	}
	if err := co.Service.core.CheckWrite(co.Call, max(shard.Since(cmd), co.format())); err != nil {
		return err
	}
	q := &co.builder.body
	whole := shard.Record{Kind: shard.KindOrder, Stamp: co.Now, Project: q.Project, Ordinal: q.Anchor, Customer: q.Customer,
		Actor: co.Service.core.ShardActor(co.Call), Currency: q.Currency, Order: q.Amount, Details: q.Details}
	var children []shard.Record
	for i := range q.Parts {
		children = append(children, simulatedRecord(&whole, &q.Parts[i], &co.result.Applied[i].Look.View))
	}
	rec := &whole
	if !co.isStacked() {
		rec = &children[0]
		rec.Flags &^= shard.RecordChild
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

// simulatedRecord returns the record that redeeming p would write, without an ID.
func simulatedRecord(whole *shard.Record, p *shard.Part, v *shard.CodeView) shard.Record {
	rec := *whole
	rec.Kind, rec.ID, rec.Ordinal, rec.Campaign = shard.KindRedeem, coupon.ID{Slot: p.Slot}, p.Ordinal, p.Campaign
	rec.Flags = shard.RecordChild
	rec.Discount, rec.Applied, rec.Gift, rec.Lines, rec.Details = p.Discount, p.Applied, p.Gift, p.Lines, p.Details
	rec.Uses, rec.Balance = v.Used+1, v.Balance-p.Gift
	if v.IsGift {
		rec.Flags |= shard.RecordIsGift
		rec.Currency = v.Currency
	}
	return rec
}
