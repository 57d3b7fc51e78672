package redemption

import (
	"context"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Every request for a card with a PIN must supply it, including validations, dry runs and
// explanations, which reveal as much as a redemption. The shard verifies the PIN and counts
// failures before evaluation (S16).

// TriedPIN is the shard's verdict on a request's PIN.
type TriedPIN struct {
	typed   coupon.PIN // zero if not tried
	Outcome coupon.Outcome
}

// checkPINs verifies each code's PIN. If it returns true, it wrote to the shard and the input must
// be reloaded.
func (ld *loader) checkPINs(ctx context.Context) (changed bool, err error) {
	for i := range ld.Codes {
		p := &ld.Codes[i]
		if p.Look.View.PIN.IsZero() || !p.Exists || !ld.needsPIN(p) {
			continue
		}
		if err := ld.requireBarrier(); err != nil {
			return false, err
		}
		outcome, known := ld.localPINResult(p)
		if p.Facts.PIN = outcome; known {
			continue
		}
		if err := ld.Service.TryPIN(ctx, ld.Call, &p.Look.View, p.Requested.PIN, &p.pin); err != nil {
			return false, err
		}
		changed = true
	}
	return changed, nil
}

func (ld *loader) needsPIN(p *loadedCode) bool {
	prompt := wire.AskPINTyped
	if p.Campaign != nil && p.Campaign.AskPIN != "" {
		prompt = p.Campaign.AskPIN
	}
	switch {
	case ld.reconciled() != nil: // reconciliation has no PIN
		return false
	case ld.paidQuote.hasToken(): // its validation has checked them
		return false
	case ld.buysInPortal(p): // the card's owner has signed in, and gets the reward
		return false
	case prompt == wire.AskPINTyped:
		// a browser's claim to have scanned is not trusted
		isOffline := ld.req.Sold && ld.late == nil // the shop could not have a PIN checked
		return !p.Requested.Scanned && !isOffline || core.AsShopper(ld.Call) != nil
	}
	return prompt == wire.AskPINAlways
}

// localPINResult returns the PIN result if it needs no log entry.
func (ld *loader) localPINResult(p *loadedCode) (outcome coupon.Outcome, known bool) {
	v := &p.Look.View
	switch {
	case strings.TrimSpace(p.Requested.PIN) == "":
		return coupon.PINRequired, true
	case !p.pin.typed.IsZero() && p.pin.typed.Salt == v.PIN.Salt: // otherwise the PIN has changed
		return p.pin.Outcome, true
	case ld.Service.domain.IsPINLocked(v):
		return coupon.PINWait, true
	}
	return coupon.OK, false
}

// TryPIN has the shard verify a PIN. tried is left unchanged if the PIN changed concurrently.
func (svc *Service) TryPIN(ctx context.Context, c *core.Call, v *tables.CodeView, pin string, tried *TriedPIN) error {
	q := shard.TryPIN{Ordinal: v.Ordinal, Project: v.Project, Typed: svc.core.Secret.TypedPIN(domain.NormalizeTyped(pin), v.PIN.Salt)}
	reply, err := svc.domain.ProposeChange(ctx, c, svc.core.ShardOf(v.Slot), nil, func(index uint64) []byte {
		return shard.AppendTryPIN(svc.core.Command(c, journal.KindTryPIN, v.Slot, core.Identity{}, index), &q)
	})
	switch {
	case core.IsKey(err, wire.KeyOutcomeUnknown): // safe to retry, since the attempt counts once
		return core.Fail(c, wire.KeyUnavailable, "The PIN could not be checked; try again")
	case err != nil:
		return err
	case reply.Outcome == coupon.LookAgain:
	case reply.Outcome == coupon.OK || reply.Outcome.OfPIN():
		*tried = TriedPIN{q.Typed, reply.Outcome}
	default:
		return core.Fail(c, wire.KeyUnavailable, "The PIN could not be checked; try again")
	}
	return nil
}

// GuessKey identifies a guess by code and PIN, whether or not the code exists. Otherwise the rate
// limit would reveal which cards do.
func (svc *Service) GuessKey(code *domain.CodeRef, pin string) uint64 {
	if pin == "" {
		return code.Query.Hash.Lo
	}
	return code.Query.Hash.Lo ^ svc.core.Secret.TypedPIN(domain.NormalizeTyped(pin), 0).Hash
}
