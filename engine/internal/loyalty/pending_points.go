package loyalty

import (
	"context"
	"encoding/binary"
	"slices"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Pending points activate some days after they are earned. They are stored on the card, so
// activation needs no worker; see tables.Pending.

const (
	// pendingDaysMax matches Voucherify.
	pendingDaysMax = 90
)

// checkPending returns the invalid field and the reason, if any.
func checkPending(w *wire.PendingPeriod) (field, reason string) {
	switch {
	case w == nil || *w == wire.PendingPeriod{}:
		return "", ""
	case w.PeriodType != domain.DayPeriod:
		return ".period_type", "must be " + domain.DayPeriod
	case !w.PeriodValue.Set || w.PeriodValue.Null || w.PeriodValue.Value < 1 || w.PeriodValue.Value > pendingDaysMax:
		return ".period_value", "must be a number of days, from 1 to 90"
	}
	return "", ""
}

func (ly *Loyalty) proposePending(ctx context.Context, c *core.Call, slot uint16, id core.Identity, q *shard.ChangePending) (shard.Reply, error) {
	return ly.domain.ProposeChange(ctx, c, ly.core.ShardOf(slot), nil, func(index uint64) []byte {
		return shard.AppendChangePending(ly.core.Command(c, journal.KindPending, slot, id, index), q)
	})
}

func findPending(card *tables.CodeView, id coupon.ID) (found tables.Pending, ok bool) {
	card.EachPending(func(p tables.Pending) {
		if p.ID == id {
			found, ok = p, true
		}
	})
	return found, ok
}

func pendingShape() *lists.Shape {
	return lists.ShapeOf[wire.PendingPoints]("entry of pending points", wire.ListData)
}

// PendingPoints lists the pending points of a card, or of the whole program if member is "".
func (ly *Loyalty) PendingPoints(ctx context.Context, c core.Call, program, member string, p queries.Page) (*wire.List[wire.PendingPoints], error) {
	var cards []*tables.CodeView
	if member != "" {
		l, err := ly.vouchers.FindMember(ctx, &c, program, member)
		if err != nil {
			return nil, err
		}
		cards = append(cards, &l.View)
	} else {
		found, err := ly.vouchers.FindProgram(ctx, &c, program, core.RoleViewer)
		if err != nil {
			return nil, err
		}
		cards = ly.pendingCards(domain.ProjectOf(&c, ly.core.Catalog.View()), found)
	}
	w, err := ly.lists.ReadFilters(&c, domain.ProjectOf(&c, ly.core.Catalog.View()), pendingShape(), p.Filters)
	if err != nil {
		return nil, err
	}
	if p.Order == "" {
		p.Order = "created_at" // earliest first
	}
	out, err := lists.SelectPage(ly.lists, &c, p, &lists.Listing[wire.PendingPoints]{Shape: pendingShape(), Cursor: lists.CursorPoints, Filter: w,
		Encode: func(dst []byte, o *wire.PendingPoints) ([]byte, error) { return wire.AppendObject(dst, o) },
		Read: func(views.Position, int, bool) (found []lists.Entry[wire.PendingPoints], info views.PageInfo, _ error) {
			for _, card := range cards {
				card.EachPending(func(p tables.Pending) {
					var at views.Position
					binary.BigEndian.PutUint64(at[:], uint64(p.From))
					binary.BigEndian.PutUint64(at[8:], uint64(p.ID.Slot)<<48|p.ID.Seq)
					found = append(found, lists.Entry[wire.PendingPoints]{At: at, Object: ly.pendingOf(card, &p)})
				})
			}
			slices.SortFunc(found, func(a, b lists.Entry[wire.PendingPoints]) int { return a.At.Compare(b.At) })
			info.Total = int64(len(found))
			return found, info, nil
		}})
	if err == nil {
		out.MoreStartingAfter = out.NextCursor
	}
	return out, err
}

// pendingCards reads the cards of a program with pending points.
func (ly *Loyalty) pendingCards(p *catalog.Project, program *catalog.Campaign) (cards []*tables.CodeView) {
	for _, g := range ly.core.Shards {
		for _, at := range g.State.PendingCards(program.Ordinal) {
			var l shard.Look
			g.State.Look(&shard.Query{Project: p.Ordinal, ByPlace: true, Slot: at.Slot, Ordinal: at.Ordinal, Clock: ly.core.Clock.UnixMilli()}, &l)
			cards = append(cards, &l.View)
		}
	}
	return cards
}

func (ly *Loyalty) pendingOf(card *tables.CodeView, p *tables.Pending) wire.PendingPoints {
	v := ly.core.Catalog.View()
	out := wire.PendingPoints{ID: ly.core.Secret.FormatID(coupon.PrefixPendingPoints, p.ID), VoucherID: ly.domain.VoucherID(card.Slot, card.Ordinal), Points: p.Amount,
		ActivatesAt: time.UnixMilli(p.From).In(ly.domain.ZoneOfCode(v, card)).Format(time.DateOnly), ComesAt: wire.Time(p.From), Object: "pending_points"}
	if campaign := v.Campaign(card.Campaign); campaign != nil {
		out.CampaignID = wire.Nullable(campaign.ID)
	}
	if card.Holder != (coupon.ID{}) {
		out.CustomerID = wire.Nullable(ly.domain.CustomerID(card.Holder))
	}
	rec := journal.Record{Kind: journal.KindPending, Details: p.Details}
	if entry, ok := rec.Earned(); ok {
		if !isShared(p) {
			out.OrderID = wire.Nullable(journal.DetailOf(p.Details, journal.TagOrderID))
			out.Details.Order = &wire.OrderRef{ID: string(out.OrderID), SourceID: wire.Nullable(journal.DetailOf(p.Details, journal.TagOrderSource))}
		}
		if rule := v.Document(entry.Rule); rule != nil {
			out.Details.EarningRule = &wire.IDRef{ID: rule.ID}
		}
	}
	return out
}

// ChangePendingPoints adjusts pending points, or cancels them if all is set.
func (ly *Loyalty) ChangePendingPoints(ctx context.Context, c core.Call, program, member, id string, points wire.Opt[int64], all bool) (*wire.PointsChanged, error) {
	if n, ok := points.Get(); !all && (!ok || n == 0 || n < -money.AmountMax || n > money.AmountMax) {
		return nil, core.Field(&c, wire.KeyInvalidAddBalanceParams, "points", "is required and must not be 0")
	}
	act := "cancel"
	if !all {
		act = strconv.FormatInt(points.Value, 10)
	}
	return ly.editPending(ctx, &c, program, member, id, act, func(p *tables.Pending, q *shard.ChangePending) {
		if q.Amount = points.Value; all {
			q.Amount = -p.Amount
		}
	})
}

// ActivatePendingPoints activates pending points immediately.
func (ly *Loyalty) ActivatePendingPoints(ctx context.Context, c core.Call, program, member, id string) (*wire.PointsChanged, error) {
	return ly.editPending(ctx, &c, program, member, id, "activate", func(_ *tables.Pending, q *shard.ChangePending) { q.Now = true })
}

func (ly *Loyalty) editPending(ctx context.Context, c *core.Call, program, member, id, act string, edit func(*tables.Pending, *shard.ChangePending)) (*wire.PointsChanged, error) {
	if err := ly.core.Admit(ctx, c, core.RoleUser); err != nil {
		return nil, err
	}
	l, err := ly.vouchers.FindMember(ctx, c, program, member)
	if err != nil {
		return nil, err
	}
	q := shard.ChangePending{Ordinal: l.View.Ordinal, Project: l.View.Project}
	var ok bool
	if q.ID, ok = ly.core.Secret.ParseID(coupon.PrefixPendingPoints, id); !ok {
		return nil, core.Missing(c, "pending points", id)
	}
	found, exists := findPending(&l.View, q.ID)
	if !exists && c.Key == "" {
		return nil, core.Missing(c, "pending points", id)
	}
	if edit(&found, &q); !exists && !q.Now {
		q.Amount = -1 // a retry is replayed by its key; anything else fails
	}
	q.Details = found.Details // keeps the link to the order
	if isShared(&found) {
		q.Until = found.Until
	}
	input := ly.core.FingerprintOf(core.OpPending, []byte(id), []byte(act))
	reply, err := ly.proposePending(ctx, c, l.View.Slot, ly.core.Identify(c, core.OpPending, input), &q)
	switch {
	case err != nil:
		return nil, err
	case reply.Outcome == coupon.NotFound, reply.Outcome == coupon.LookAgain:
		return nil, core.Missing(c, "pending points", id)
	case reply.Outcome == coupon.InvalidAmount:
		return nil, core.Field(c, wire.KeyInvalidAddBalanceParams, "points", "exceeds the pending points")
	case reply.Outcome != coupon.OK:
		return nil, core.Declined(c, reply.Outcome, "")
	}
	return ly.renderPending(c, ly.core.ShardOf(l.View.Slot), &reply)
}

// renderPending renders the record of an adjustment or activation.
func (ly *Loyalty) renderPending(c *core.Call, g *core.ShardGroup, reply *shard.Reply) (*wire.PointsChanged, error) {
	var rec journal.Record
	if ok, err := domain.Record(g, reply.Seq, &rec); !ok {
		return nil, domain.HistoryError(c, err)
	}
	out := &wire.PointsChanged{Points: rec.Applied, Total: rec.Order, Balance: rec.Balance, Type: wire.BalanceLoyalty, Object: "balance", OperationType: "MANUAL",
		RelatedObject: wire.ObjectRef{Type: "voucher", ID: ly.domain.VoucherID(rec.ID.Slot, rec.Ordinal)}, Replayed: reply.Replayed}
	if rec.Flags&journal.RecordEnd != 0 {
		out.Points = -rec.Applied
		out.Balance += out.Points
		out.Total = out.Balance
	}
	return out, nil
}
