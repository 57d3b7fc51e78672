package loyalty

import (
	"cmp"
	"context"
	"encoding/binary"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Members also earn points for custom events. The ledger entry identifies the event and the rule,
// so settling is idempotent.

// eventOfRule validates a rule's trigger and returns its custom event, or "" for orders.
func eventOfRule(c *core.Call, field, event string) (string, error) {
	switch {
	case event == wire.EventOrderPaid:
		return "", nil
	case strings.HasPrefix(event, "order."), strings.HasPrefix(event, "customer."):
		return "", core.Field(c, wire.KeyNotSupported, field, "must be "+wire.EventOrderPaid+" or the name of a custom event; earning points for "+event+" is not supported")
	}
	return event, nil
}

// checkEarnedFor rejects a calculation type that does not fit the trigger.
func checkEarnedFor(event string, w *wire.EarnedPoints) (field, reason string) {
	byEvent := w.CalculationType == wire.EarnByEventMetadata
	switch {
	case w.Type != wire.EarnProportional || byEvent == (event != ""):
		return "", ""
	case byEvent:
		return ".calculation_type", "requires a custom event, but the rule is for orders"
	}
	return ".calculation_type", "requires an order, but " + event + " is a custom event: use " + wire.EarnByEventMetadata
}

// settleEvent credits the points of an event's rules. Events from public keys earn nothing,
// since anyone can repeat them.
func (ly *Loyalty) settleEvent(ctx context.Context, c *core.Call, rec *journal.Record, rules []*earningRule) error {
	v := ly.core.Catalog.View()
	if key := v.Key(rec.Actor); key != nil && key.Class == catalog.ClientKey {
		return nil
	}
	for _, r := range rules {
		card, err := ly.cardOfEvent(rec, r.program)
		if err != nil {
			return err
		}
		if _, named := rec.Card(); card == nil && (named || !r.program.AutoJoin) {
			continue
		}
		err = ly.earnByEvent(ctx, c, r, card, rec)
		if err := ly.abandonedEarnings.skip(err, "failed to credit points", rec); err != nil {
			return err
		}
	}
	return nil
}

// cardOfEvent returns the card named by an event, or else the customer's card in the program.
func (ly *Loyalty) cardOfEvent(rec *journal.Record, program *catalog.Campaign) (*tables.CodeView, error) {
	named, ok := rec.Card()
	if !ok {
		return ly.memberOf(rec.Project, ly.domain.CanonicalCustomerID(rec.Customer), program, rec.Stamp)
	}
	var l shard.Look
	ly.core.ShardOf(named.Slot).State.Look(&shard.Query{Project: rec.Project, ByPlace: true, Slot: named.Slot, Ordinal: named.Ordinal}, &l)
	if !l.View.Found || l.View.Deleted || l.View.Campaign != program.Ordinal {
		return nil, nil
	}
	return &l.View, nil
}

func (ly *Loyalty) earnByEvent(ctx context.Context, c *core.Call, r *earningRule, card *tables.CodeView, rec *journal.Record) error {
	program, d := r.program, r.document
	points, err := ly.pointsOfEvent(ctx, c, r, rec)
	if err == nil && points > 0 && card == nil {
		card, err = ly.join(ctx, program, ly.domain.CanonicalCustomerID(rec.Customer))
	}
	if err == nil {
		points, err = ly.applyTier(ctx, c, card, d, rec, points)
	}
	if err != nil || points == 0 || card == nil {
		return err
	}
	entry := journal.Earned{Rule: d.Ordinal, Cause: rec.ID, First: points, Stands: points}
	if has, err := ly.hasEarned(card, rec, d.Ordinal); has || err != nil {
		return err
	}
	key := binary.LittleEndian.AppendUint32([]byte(ly.core.Secret.FormatID(coupon.PrefixEvent, rec.ID)), d.Ordinal)
	id := core.Identity{Key: ly.core.KeyHash(rec.Project, core.OpEarn, string(key)), Fingerprint: ly.core.FingerprintOf(core.OpEarn, key)}
	q := shard.Balance{Ordinal: card.Ordinal, Project: rec.Project, Amount: points, Until: ly.domain.EarnedPointsExpiry(program, r.EarningContent, rec.Stamp),
		Details: journal.AppendEarned(journal.AppendDetail(nil, journal.TagReason, journal.DetailOf(rec.Details, journal.TagEvent)), &entry)}
	reply, err := ly.domain.ProposeChange(ctx, c, ly.core.ShardOf(card.Slot), nil, func(index uint64) []byte {
		return shard.AppendBalance(ly.core.Command(c, journal.KindBalance, card.Slot, id, index), &q)
	})
	if err == nil && reply.Outcome != coupon.OK && reply.Outcome != coupon.NotFound {
		err = core.Declined(c, reply.Outcome, "")
	}
	return err
}

// pointsOfEvent returns 0 if the validation rule fails or is unreadable.
func (ly *Loyalty) pointsOfEvent(ctx context.Context, c *core.Call, r *earningRule, rec *journal.Record) (int64, error) {
	metadata := domain.MetadataOr(journal.DetailOf(rec.Details, journal.TagMetadata))
	if r.Rule != "" {
		sample := &reports.RuleSample{Event: metadata, Req: wire.RedeemRequest{Now: wire.Time(rec.Stamp), Customer: &wire.Customer{ID: ly.domain.CustomerID(rec.Customer)}}}
		if isMet, err := ly.meetsCondition(ctx, c, r, sample); !isMet {
			return 0, err
		}
	}
	if cmp.Or(r.Loyalty.Type, wire.EarnFixed) == wire.EarnFixed {
		return r.Loyalty.Points.Value, nil
	}
	rate, _ := rateOf(&r.Loyalty)
	if rate == nil || rate.Every.Value <= 0 {
		return 0, nil
	}
	times := metadataInt(metadata, rate.Property) / rate.Every.Value
	if times > money.AmountMax/max(rate.Points.Value, 1) {
		return money.AmountMax, nil
	}
	return times * rate.Points.Value, nil
}

// CardNamed returns the loyalty card that an event names, or nil. Public keys may name only the
// customer's own cards.
func (ly *Loyalty) CardNamed(ctx context.Context, c *core.Call, req *wire.CustomEvent, customer coupon.ID) (*journal.CodePlace, error) {
	if req.Loyalty == nil || req.Loyalty.Code == "" {
		return nil, nil
	}
	_, l, err := ly.domain.FindCode(ctx, c, req.Loyalty.Code)
	missing := core.IsKey(err, wire.KeyNotFound)
	switch {
	case err != nil && !missing:
		return nil, err
	case core.AsShopper(c) != nil && (missing || l.View.Holder == coupon.ID{} || !ly.domain.IsSameCustomer(l.View.Holder, customer)):
		return nil, nil
	case missing:
		return nil, core.MissingRef(c, "voucher", req.Loyalty.Code, "loyalty.code")
	case !l.View.InPoints():
		return nil, core.Field(c, wire.KeyInvalidPayload, "loyalty.code", "is not a loyalty card")
	}
	return &journal.CodePlace{Slot: l.View.Slot, Ordinal: l.View.Ordinal}, nil
}
