package offers

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// Timeline lists everything that happened to a code.
func (svc *Offers) Timeline(ctx context.Context, c core.Call, code string, p Page) (*wire.List[wire.Event], error) {
	out, _, err := listOfCode(ctx, svc, &c, code, views.Timeline, p, ShapeOf[wire.Event]("event", wire.ListData), func(g *core.ShardGroup, rec *shard.Record) (*wire.Event, error) {
		kind, ok := eventType(rec)
		// normally an order-level event, but the code's amount changed
		if rec.Kind == shard.KindRedeem && rec.GoesOnFrom() != (coupon.ID{}) {
			kind, ok = wire.EventOrderUpdated, true
		}
		if !ok {
			return nil, nil
		}
		ev, ok := svc.eventAs(&c, g, rec, kind)
		if !ok {
			return nil, nil
		}
		reason, err := svc.eventReason(&c, g, rec)
		if err != nil {
			return nil, HistoryError(&c, err)
		}
		ev.Cursor, ev.Why = svc.cursorAfter(g, rec), reason
		return &ev, nil
	})
	return out, err
}

// eventReason returns the reason for a card's creation, a balance change or a rollback, if the caller may
// read it.
func (svc *Offers) eventReason(c *core.Call, g *core.ShardGroup, rec *shard.Record) (*wire.EventWhy, error) {
	area, has := map[shard.Kind]staff.Area{shard.KindCreate: staff.Balances, shard.KindBalance: staff.Balances, shard.KindRollback: staff.Redemptions}[rec.Kind]
	if !has || core.AsShopper(c) != nil || !c.Caller.May(area, staff.Read) {
		return nil, nil
	}
	var d wire.TransactionDetails
	svc.renderCause(rec, &d)
	if err := svc.renderSaleCause(c, g, rec, &d); err != nil {
		return nil, err
	}
	reason := wire.EventWhy{Reason: string(shard.DetailOf(rec.Details, shard.TagReason)), Cause: d.Cause}
	if d.Order != nil {
		reason.OrderID, reason.OrderSourceID = d.Order.ID, string(d.Order.SourceID)
	}
	if d.OtherVoucher != nil {
		reason.OtherVoucherID = d.OtherVoucher.ID
	}
	var whole shard.Record
	if found, err := reversalOf(g, rec, &whole); err != nil {
		return nil, err
	} else if found {
		reason.Reason = cmp.Or(reason.Reason, string(shard.DetailOf(whole.Details, shard.TagReason)))
		if whole.Kind == shard.KindReturn {
			reason.ReturnID = svc.core.Secret.FormatID(coupon.PrefixRollback, whole.ID)
		}
	}
	if reason == (wire.EventWhy{}) {
		return nil, nil
	}
	return &reason, nil
}

// inheritReason shows team members the parent's reason on a child rollback.
func inheritReason(c *core.Call, g *core.ShardGroup, rec *shard.Record, reason *wire.Nullable) error {
	if c.Caller.Staff == 0 || *reason != "" {
		return nil
	}
	var whole shard.Record
	if found, err := reversalOf(g, rec, &whole); err != nil {
		return HistoryError(c, err)
	} else if found {
		*reason = wire.Nullable(shard.DetailOf(whole.Details, shard.TagReason))
	}
	return nil
}

// reversalOf finds the parent of a child rollback. Only the parent stores the reason, and the same
// command writes it just before its children.
func reversalOf(g *core.ShardGroup, rec, whole *shard.Record) (bool, error) {
	if rec.Kind != shard.KindRollback || rec.Flags&shard.RecordChild == 0 {
		return false, nil
	}
	for seq := rec.Seq - 1; ; seq-- {
		if ok, err := Record(g, seq, whole); !ok || whole.Stamp != rec.Stamp {
			return false, err
		}
		if whole.Kind == shard.KindReturn || whole.Kind == shard.KindOrderRollback {
			return slices.Contains(shard.Children(nil, whole), rec.ID), nil
		}
	}
}
