package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Answer renders a response that the caller may keep.
func (r *Redemption) Answer(reply *shard.Reply, out *wire.RedeemResponse) error {
	b := fromPool[render.Buffer](&r.Service.render.Buffers)
	pooled := b.ResponseMemory
	b.ResponseMemory = render.ResponseMemory{Text: make([]byte, 0, minimalTextBytes)}
	err := r.respond(b, reply, out)
	b.ResponseMemory = pooled
	r.Service.render.Recycle(b)
	return err
}

// minimalTextBytes fits the strings of a typical minimal response.
const minimalTextBytes = 96

// borrowedResponse renders a response that is valid until b is recycled or the request is reused.
func (r *Redemption) borrowedResponse(b *render.Buffer, reply *shard.Reply, out *wire.RedeemResponse) error {
	if !reply.Replayed {
		b.Lines, b.Profile = r.storedLines, r.Customer.Decrypted
		b.Profile.Committed = r.Customer.Create != nil && r.Customer.Create.Fresh
		b.Steps, b.Tiers = r.storedSteps, r.appendLoadedTiers(b.Tiers)
	}
	return r.respond(b, reply, out)
}

func (in *requestState) appendLoadedTiers(tiers []render.LoadedTier) []render.LoadedTier {
	for i := range in.Codes {
		if code := &in.Codes[i]; code.TierDocument != nil {
			place := &code.Look.View
			tiers = append(tiers, render.LoadedTier{
				Slot: place.Slot, Ordinal: place.Ordinal, Document: code.TierDocument, Campaign: code.Campaign,
				Decoded: code.Tier, LacksTerms: code.Terms == nil,
			})
		}
	}

	return tiers
}

// stepsForResponse copies the steps of a stacked redemption, so that its response need not decode
// them again. It returns nil if a step adds free units, whose record has only some of their fields.
func (co *checkout) stepsForResponse() []discount.Step {
	if !co.isStacked() || co.quote {
		return nil
	}

	addsUnits := func(u discount.StepUnits) bool { return u.Added > 0 || u.New != discount.Item{} }
	steps := co.buf.steps.Clone(co.result.Cart.OwnSteps())

	for i := range steps {
		step := &steps[i]
		if slices.ContainsFunc(step.Units, addsUnits) {
			return nil
		}

		step.Lines, step.Units = co.buf.stepAmounts.Clone(step.Lines), slices.Clone(step.Units)
	}

	return steps
}

// respond renders the response from the committed records.
func (r *Redemption) respond(b *render.Buffer, reply *shard.Reply, out *wire.RedeemResponse) error {
	rec, ok, err := b.ReadRecord(r.Group, reply.Seq)
	if !ok {
		return domain.HistoryError(r.Call, err)
	}
	switch {
	case r.respondsBriefly() && !reply.Replayed:
		err = r.respondBriefly(b, rec, out)
	case rec.Kind == journal.KindOrder:
		err = r.respondStacked(b, rec, reply.Replayed, out)
	default:
		out.Redemptions = slices.Grow(out.Redemptions[:0], 1)[:1]
		err = r.render(b, rec, reply.Replayed, &out.Redemptions[0])
		out.Order = out.Redemptions[0].Order
	}
	restoreOriginalResponse(out)
	r.renderPayment(out)
	r.redactResponseLines(out)
	if domain.DefaultsOf(r.Project).VoucherifyFormat {
		out.Inapplicable, out.Skipped = orEmptyResults(out.Inapplicable), orEmptyResults(out.Skipped)
	}
	return err
}

func orEmptyResults(list []wire.RedeemableResult) []wire.RedeemableResult {
	if list == nil {
		return []wire.RedeemableResult{}
	}
	return list
}

// restoreOriginalResponse makes a replay match the original response, even if the code was deleted or the order
// changed since.
func restoreOriginalResponse(out *wire.RedeemResponse) {
	visit := func(r *wire.Redemption) {
		if r.Voucher != nil {
			r.Voucher.Deleted = false
		}
		if r.ReplacedBy != "" {
			r.Status, r.RolledBackAmount = wire.StatusSucceeded, wire.Opt[int64]{}
		}
	}
	for i := range out.Redemptions {
		visit(&out.Redemptions[i])
	}
	if out.Parent != nil {
		visit(out.Parent)
	}
}

// render renders the redemption of a single code.
func (r *Redemption) render(b *render.Buffer, rec *journal.Record, replayed bool, out *wire.Redemption) error {
	if rec.Kind != journal.KindRedeem {
		return domain.HistoryError(r.Call, nil)
	}
	order, details, err := render.OrderFor(b, r.Group, rec)
	switch look := r.Codes[0].Look; {
	case err != nil:
		return core.AsWire(r.Call, err)
	case r.Call.Minimal:
		err = r.Service.orderState.RenderMinimal(b, out, r.Call, r.Group, rec, order, &look.View, replayed)
	default:
		err = r.Service.render.Full(b, out, r.Call, r.Group, rec, details, order, look)
	}
	out.Replayed = replayed
	return err
}
