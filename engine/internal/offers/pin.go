package offers

import (
	"context"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Who names a card that has a PIN gives that, too. Validations, dry runs and explanations are no exception: each of them
// would tell a guesser as much as a redemption. The shard compares and counts (S16), before anything is evaluated.

// triedPIN is what the shard has said of the PIN of a request.
type triedPIN struct {
	typed   coupon.PIN // zero: it was not asked
	outcome coupon.Outcome
}

// checkPINs finds out what stands against each code for its PIN. asked: the shard was asked about one, and all is to be read
// again.
func (ld *loader) checkPINs(ctx context.Context) (asked bool, err error) {
	for i := range ld.Codes {
		p := &ld.Codes[i]
		if p.Look.View.PIN.IsZero() || !p.there || !ld.needsPIN(p) {
			continue
		}
		outcome, known := ld.pinKnown(p)
		if p.facts.PIN = outcome; known {
			continue
		}
		if err := ld.E.tryPIN(ctx, ld.C, &p.Look.View, p.asked.PIN, &p.pin); err != nil {
			return false, err
		}
		asked = true
	}
	return asked, nil
}

// needsPIN says whether this request has to give the PIN of a card.
func (ld *loader) needsPIN(p *redeemable) bool {
	ask := wire.AskPINTyped
	if p.campaign != nil && p.campaign.AskPIN != "" {
		ask = p.campaign.AskPIN
	}
	switch {
	case ld.listed() != nil: // nobody has typed the code
		return false
	case ask == wire.AskPINTyped:
		return !p.asked.Scanned && !ld.req.Sold || core.AsShopper(ld.C) != nil // a page could only claim it
	}
	return ask == wire.AskPINAlways
}

// pinKnown is what can be said of the PIN without the log.
func (ld *loader) pinKnown(p *redeemable) (outcome coupon.Outcome, known bool) {
	v := &p.Look.View
	switch {
	case strings.TrimSpace(p.asked.PIN) == "":
		return coupon.PINRequired, true
	case !p.pin.typed.IsZero() && p.pin.typed.Salt == v.PIN.Salt: // else the card has got another one since
		return p.pin.outcome, true
	case ld.E.pinWaits(v):
		return coupon.PINWait, true
	}
	return coupon.OK, false
}

// pinWaits reports a card that takes no PIN now.
func (e *Offers) pinWaits(v *shard.CodeView) bool {
	return v.PINWait != 0 && v.PINWait > max(e.core.Clock.UnixMilli(), e.core.ShardOf(v.Slot).State.Now())
}

// tryPIN asks the shard. tried stays as it is if the card has got another PIN meanwhile.
func (e *Offers) tryPIN(ctx context.Context, c *core.Call, v *shard.CodeView, pin string, tried *triedPIN) error {
	q := shard.TryPIN{Ordinal: v.Ordinal, Project: v.Project, Typed: e.core.Secret.TypedPIN(AsSaid(pin), v.PIN.Salt)}
	reply, err := e.ProposeChange(ctx, c, e.core.ShardOf(v.Slot), nil, func(index uint64) []byte {
		return shard.AppendTryPIN(e.core.Command(c, shard.KindTryPIN, v.Slot, core.Identity{}, index), &q)
	})
	switch {
	case core.IsKey(err, wire.KeyOutcomeUnknown): // at most the try was counted, which counts once
		return core.Fail(c, wire.KeyUnavailable, "The PIN could not be checked; try again")
	case err != nil:
		return err
	case reply.Outcome == coupon.LookAgain:
	case reply.Outcome == coupon.OK || reply.Outcome.OfPIN():
		*tried = triedPIN{q.Typed, reply.Outcome}
	default:
		return core.Fail(c, wire.KeyUnavailable, "The PIN could not be checked; try again")
	}
	return nil
}

// spareReserved lets a server redeem what its session has reserved of a card, and no more, without the PIN. It was given
// then, and a shop should not have to keep it.
func (ev *Evaluation) spareReserved(p *part) {
	v := &p.Look.View
	if !ev.quote && core.AsShopper(ev.C) == nil && v.OwnReserved > 0 && max(p.use.GiftMax, p.use.Gift) <= v.OwnReservedBalance {
		p.facts.PIN = coupon.OK
	}
}

// guess tells one guess from another. Each PIN makes it a new one, be there such a code or not: else the moment at which a
// guesser is stopped would tell which cards exist.
func (e *Offers) guess(code *codeRef, pin string) uint64 {
	if pin == "" {
		return code.Query.Hash.Lo
	}
	return code.Query.Hash.Lo ^ e.core.Secret.TypedPIN(AsSaid(pin), 0).Hash
}

// pinDetails says what to do about a refusal for the PIN.
func (ev *Evaluation) pinDetails(p *part, refusal coupon.Outcome) string {
	switch v := &p.Look.View; {
	case refusal == coupon.PINRequired:
		return "Send it as pin with the code"
	case ev.E.pinWaits(v):
		return "The card is locked until " + coupon.FormatInstant(v.PINWait)
	}
	return ""
}
