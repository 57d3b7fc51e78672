package loyalty

import (
	"context"
	"encoding/binary"
	"slices"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// Pending points activate some days after they are earned. They are stored on the card, so
// activation needs no worker; see shard.Pending.

const (
	// pendingDaysMax matches Voucherify.
	pendingDaysMax = 90
)

// checkPending returns the invalid field and the reason, if any.
func checkPending(w *wire.PendingPeriod) (field, why string) {
	switch {
	case w == nil || *w == wire.PendingPeriod{}:
		return "", ""
	case w.PeriodType != offers.DayPeriod:
		return ".period_type", "must be " + offers.DayPeriod
	case !w.PeriodValue.Set || w.PeriodValue.Null || w.PeriodValue.Value < 1 || w.PeriodValue.Value > pendingDaysMax:
		return ".period_value", "must be a number of days, from 1 to 90"
	}
	return "", ""
}

// comeAt returns when points earned at the given time activate; 0 means immediately.
func (e *Loyalty) comeAt(program *catalog.Campaign, r *offers.EarningContent, at int64) int64 {
	if r == nil || r.Wait == 0 || program == nil {
		return 0
	}
	zone := e.offers.ZoneOf(e.core.Catalog.View().Project(program.Project), program)
	return time.UnixMilli(at).In(zone).AddDate(0, 0, int(r.Wait)).UnixMilli()
}

// comeAgain returns the activation and expiry of restored points, or zeros if the rule was deleted.
func (e *Loyalty) comeAgain(rule uint32, at int64) (from, until int64) {
	v := e.core.Catalog.View()
	d := v.Document(rule)
	if d == nil {
		return 0, 0
	}
	r, _ := e.offers.Earnings.Of(d)
	program := v.Campaign(d.Campaign)
	from = e.comeAt(program, r, at)
	return from, e.offers.EndOfEarned(program, r, max(from, at))
}

// notePending updates the pending state from a ledger entry.
func (by *earnedBy) notePending(rec *shard.Record) {
	switch {
	case rec.Kind == shard.KindPending && rec.Ref == (coupon.ID{}):
		by.waits, by.waited = shard.Pending{ID: rec.ID, Amount: rec.Order}, true
	case rec.Kind == shard.KindPending:
		by.waits.Amount = rec.Order
	case rec.Ref != (coupon.ID{}) && rec.Ref == by.waits.ID: // activated
		by.waits, by.until = shard.Pending{}, offers.EndOf(rec)
	}
	if by.waits.Amount == 0 {
		by.waits = shard.Pending{}
	}
}

// changeWaiting creates or adjusts an order's pending points.
func (e *Loyalty) changeWaiting(ctx context.Context, c *core.Call, o *earningOrder, by *earnedBy, points int64, entry *shard.Earned, id core.Identity) error {
	q := shard.ChangePending{Ordinal: by.card.Ordinal, Project: by.card.Project, ID: by.waits.ID, Amount: points, Details: e.detailsOfEarned(o, 1, entry)}
	if q.ID == (coupon.ID{}) {
		q.From, q.Until = by.from, by.until
	}
	g := e.core.ShardOf(by.card.Slot)
	reply, err := e.offers.ProposeChange(ctx, c, g, nil, func(index uint64) []byte {
		return shard.AppendChangePending(e.commandSeen(c, shard.KindPending, by.card.Slot, id, index, o.seenOn(g, &by.card)), &q)
	})
	switch {
	case err != nil:
		return err
	case reply.Outcome == coupon.OK:
		o.note(&by.card, reply.Seq)
	case reply.Outcome == coupon.LookAgain: // also if the points have activated
		return errEarnedMeanwhile
	case reply.Outcome != coupon.NotFound:
		return core.Refused(c, reply.Outcome, "")
	}
	return nil
}

func (e *Loyalty) proposePending(ctx context.Context, c *core.Call, slot uint16, id core.Identity, q *shard.ChangePending) (shard.Reply, error) {
	return e.offers.ProposeChange(ctx, c, e.core.ShardOf(slot), nil, func(index uint64) []byte {
		return shard.AppendChangePending(e.core.Command(c, shard.KindPending, slot, id, index), q)
	})
}

func waiting(card *shard.CodeView, id coupon.ID) (found shard.Pending, ok bool) {
	card.EachPending(func(p shard.Pending) {
		if p.ID == id {
			found, ok = p, true
		}
	})
	return found, ok
}

func pendingShape() *offers.Shape {
	return offers.ShapeOf[wire.PendingPoints]("entry of pending points", wire.ListData)
}

// PendingPoints lists the pending points of a card, or of the whole program if member is "".
func (e *Loyalty) PendingPoints(ctx context.Context, c core.Call, program, member string, p offers.Page) (*wire.List[wire.PendingPoints], error) {
	var cards []*shard.CodeView
	if member != "" {
		l, err := e.offers.FindMember(ctx, &c, program, member)
		if err != nil {
			return nil, err
		}
		cards = append(cards, &l.View)
	} else {
		found, err := e.offers.FindProgram(ctx, &c, program, core.RoleViewer)
		if err != nil {
			return nil, err
		}
		cards = e.waitingCards(offers.ProjectOf(&c, e.core.Catalog.View()), found)
	}
	w, err := e.offers.ReadFilters(&c, offers.ProjectOf(&c, e.core.Catalog.View()), pendingShape(), p.Filters)
	if err != nil {
		return nil, err
	}
	if p.Order == "" {
		p.Order = "created_at" // earliest first
	}
	out, err := offers.SelectPage(e.offers, &c, p, &offers.Listing[wire.PendingPoints]{Shape: pendingShape(), Cursor: offers.CursorPoints, Wanted: w,
		Encode: func(dst []byte, o *wire.PendingPoints) ([]byte, error) { return wire.AppendObject(dst, o) },
		Read: func(views.Position, int, bool) (found []offers.Entry[wire.PendingPoints], info views.PageInfo, _ error) {
			for _, card := range cards {
				card.EachPending(func(p shard.Pending) {
					var at views.Position
					binary.BigEndian.PutUint64(at[:], uint64(p.From))
					binary.BigEndian.PutUint64(at[8:], uint64(p.ID.Slot)<<48|p.ID.Seq)
					found = append(found, offers.Entry[wire.PendingPoints]{At: at, Object: e.pendingOf(card, &p)})
				})
			}
			slices.SortFunc(found, func(a, b offers.Entry[wire.PendingPoints]) int { return a.At.Compare(b.At) })
			info.Total = int64(len(found))
			return found, info, nil
		}})
	if err == nil {
		out.MoreStartingAfter = out.NextCursor
	}
	return out, err
}

// waitingCards reads the cards of a program with pending points.
func (e *Loyalty) waitingCards(p *catalog.Project, program *catalog.Campaign) (cards []*shard.CodeView) {
	for _, g := range e.core.Shards {
		for _, at := range g.State.PendingCards(program.Ordinal) {
			var l shard.Look
			g.State.Look(&shard.Query{Project: p.Ordinal, ByPlace: true, Slot: at.Slot, Ordinal: at.Ordinal, Clock: e.core.Clock.UnixMilli()}, &l)
			cards = append(cards, &l.View)
		}
	}
	return cards
}

func (e *Loyalty) pendingOf(card *shard.CodeView, p *shard.Pending) wire.PendingPoints {
	v := e.core.Catalog.View()
	out := wire.PendingPoints{ID: e.core.Secret.FormatID(coupon.PrefixPendingPoints, p.ID), VoucherID: e.offers.VoucherID(card.Slot, card.Ordinal), Points: p.Amount,
		ActivatesAt: time.UnixMilli(p.From).In(e.offers.ZoneOfCode(v, card)).Format(time.DateOnly), ComesAt: wire.Time(p.From), Object: "pending_points"}
	if campaign := v.Campaign(card.Campaign); campaign != nil {
		out.CampaignID = wire.Nullable(campaign.ID)
	}
	if card.Holder != (coupon.ID{}) {
		out.CustomerID = wire.Nullable(e.offers.CustomerID(card.Holder))
	}
	why := shard.Record{Kind: shard.KindPending, Details: p.Details}
	if entry, ok := why.Earned(); ok {
		out.OrderID = wire.Nullable(shard.DetailOf(p.Details, shard.TagOrderID))
		out.Details.Order = &wire.OrderRef{ID: string(out.OrderID), SourceID: wire.Nullable(shard.DetailOf(p.Details, shard.TagOrderSource))}
		if rule := v.Document(entry.Rule); rule != nil {
			out.Details.EarningRule = &wire.IDRef{ID: rule.ID}
		}
	}
	return out
}

// ChangePendingPoints adjusts pending points, or cancels them if all is set.
func (e *Loyalty) ChangePendingPoints(ctx context.Context, c core.Call, program, member, id string, points wire.Opt[int64], all bool) (*wire.PointsChanged, error) {
	if n, ok := points.Get(); !all && (!ok || n == 0 || n < -coupon.AmountMax || n > coupon.AmountMax) {
		return nil, core.Field(&c, wire.KeyInvalidAddBalanceParams, "points", "is required and must not be 0")
	}
	act := "cancel"
	if !all {
		act = strconv.FormatInt(points.Value, 10)
	}
	return e.editPending(ctx, &c, program, member, id, act, func(p *shard.Pending, q *shard.ChangePending) {
		if q.Amount = points.Value; all {
			q.Amount = -p.Amount
		}
	})
}

// ActivatePendingPoints activates pending points immediately.
func (e *Loyalty) ActivatePendingPoints(ctx context.Context, c core.Call, program, member, id string) (*wire.PointsChanged, error) {
	return e.editPending(ctx, &c, program, member, id, "activate", func(_ *shard.Pending, q *shard.ChangePending) { q.Now = true })
}

func (e *Loyalty) editPending(ctx context.Context, c *core.Call, program, member, id, act string, edit func(*shard.Pending, *shard.ChangePending)) (*wire.PointsChanged, error) {
	if err := e.core.Admit(ctx, c, core.RoleUser); err != nil {
		return nil, err
	}
	l, err := e.offers.FindMember(ctx, c, program, member)
	if err != nil {
		return nil, err
	}
	q := shard.ChangePending{Ordinal: l.View.Ordinal, Project: l.View.Project}
	var ok bool
	if q.ID, ok = e.core.Secret.ParseID(coupon.PrefixPendingPoints, id); !ok {
		return nil, core.Missing(c, "pending points", id)
	}
	found, there := waiting(&l.View, q.ID)
	if !there && c.Key == "" {
		return nil, core.Missing(c, "pending points", id)
	}
	if edit(&found, &q); !there && !q.Now {
		q.Amount = -1 // a retry is replayed by its key; anything else fails
	}
	q.Details = found.Details // keeps the link to the order
	said := e.core.FingerprintOf(core.OpPending, []byte(id), []byte(act))
	reply, err := e.proposePending(ctx, c, l.View.Slot, e.core.Identify(c, core.OpPending, said), &q)
	switch {
	case err != nil:
		return nil, err
	case reply.Outcome == coupon.NotFound, reply.Outcome == coupon.LookAgain:
		return nil, core.Missing(c, "pending points", id)
	case reply.Outcome == coupon.InvalidAmount:
		return nil, core.Field(c, wire.KeyInvalidAddBalanceParams, "points", "exceeds the pending points")
	case reply.Outcome != coupon.OK:
		return nil, core.Refused(c, reply.Outcome, "")
	}
	return e.renderPending(c, e.core.ShardOf(l.View.Slot), &reply)
}

// renderPending renders the record of an adjustment or activation.
func (e *Loyalty) renderPending(c *core.Call, g *core.ShardGroup, reply *shard.Reply) (*wire.PointsChanged, error) {
	var rec shard.Record
	if ok, err := offers.Record(g, reply.Seq, &rec); !ok {
		return nil, offers.HistoryError(c, err)
	}
	out := &wire.PointsChanged{Points: rec.Applied, Total: rec.Order, Balance: rec.Balance, Type: wire.BalanceLoyalty, Object: "balance", OperationType: "MANUAL",
		RelatedObject: wire.ObjectRef{Type: "voucher", ID: e.offers.VoucherID(rec.ID.Slot, rec.Ordinal)}, Replayed: reply.Replayed}
	if rec.Flags&shard.RecordEnd != 0 {
		out.Points = -rec.Applied
		out.Balance += out.Points
		out.Total = out.Balance
	}
	return out, nil
}
