package reports

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// Timeline lists everything that happened to a code.
func (svc *Service) Timeline(ctx context.Context, c core.Call, code string, p queries.Page) (*wire.List[wire.Event], error) {
	out, _, err := lists.ListOfCode(ctx, svc.lists, &c, code, views.Timeline, p, lists.ShapeOf[wire.Event]("event", wire.ListData), func(g *core.ShardGroup, rec *journal.Record) (*wire.Event, error) {
		kind, ok := eventType(rec)
		// normally an order-level event, but the code's amount changed
		if rec.Kind == journal.KindRedeem && rec.GoesOnFrom() != (coupon.ID{}) {
			kind, ok = wire.EventOrderUpdated, true
		}
		if !ok {
			return nil, nil
		}
		ev, ok, err := svc.eventAs(&c, g, rec, kind)
		if err != nil {
			return nil, domain.HistoryError(&c, err)
		}
		if !ok {
			return nil, nil
		}
		reason, err := svc.eventReason(&c, g, rec)
		if err != nil {
			return nil, domain.HistoryError(&c, err)
		}
		ev.Cursor, ev.Why = svc.cursorAfter(g, rec), reason
		return &ev, nil
	})
	return out, err
}

// eventReason returns the reason for a card's creation, a balance change or a rollback, if the caller may
// read it.
func (svc *Service) eventReason(c *core.Call, g *core.ShardGroup, rec *journal.Record) (*wire.EventWhy, error) {
	area, has := map[journal.Kind]staff.Area{journal.KindCreate: staff.Balances, journal.KindBalance: staff.Balances, journal.KindRollback: staff.Redemptions}[rec.Kind]
	if !has || core.AsShopper(c) != nil || !c.Caller.May(area, staff.Read) {
		return nil, nil
	}
	var d wire.TransactionDetails
	svc.vouchers.RenderCause(rec, &d)
	if err := svc.vouchers.RenderSaleCause(c, g, rec, &d); err != nil {
		return nil, err
	}
	reason := wire.EventWhy{Reason: string(journal.DetailOf(rec.Details, journal.TagReason)), Cause: d.Cause}
	if d.Order != nil {
		reason.OrderID, reason.OrderSourceID = d.Order.ID, string(d.Order.SourceID)
	}
	if d.OtherVoucher != nil {
		reason.OtherVoucherID = d.OtherVoucher.ID
	}
	var whole journal.Record
	if found, err := orderstate.ReversalOf(g, rec, &whole); err != nil {
		return nil, err
	} else if found {
		reason.Reason = cmp.Or(reason.Reason, string(journal.DetailOf(whole.Details, journal.TagReason)))
		if whole.Kind == journal.KindReturn {
			reason.ReturnID = svc.core.Secret.FormatID(coupon.PrefixRollback, whole.ID)
		}
	}
	if reason == (wire.EventWhy{}) {
		return nil, nil
	}
	return &reason, nil
}
