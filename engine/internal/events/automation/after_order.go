package automation

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// paidFollower issues a code for each order that is still paid after the configured delay. Its cursor
// trails the journal by that delay, so waiting orders need no state.
func (p *project) paidFollower() *follower.Follower {
	return follower.New(p.core, p.cursor(paidCursor, journal.KindSale), follower.Consumer{
		Wants:     func(rec *journal.Record) bool { return rec.Project == p.ordinal && isNewPayment(rec) },
		NotBefore: p.endOfDelay,
		Keys: func(rec *journal.Record) ([]follower.Key, error) {
			return append(follower.CustomerKeys(p.core, rec.Customer), follower.OrderKey(rec)), nil
		},
		Handle: p.inLane(func(lane *project, ctx context.Context, rec *journal.Record) error {
			return lane.notifyAfterOrder(ctx, p.roundSettings, rec)
		}),
		Lanes: recentMessagesMax - 1,
	})
}

// isNewPayment reports whether a sale marks a customer's order as paid, and was not imported.
func isNewPayment(sale *journal.Record) bool {
	becomesPaid := sale.Uses != 0 && sale.Before().Orders <= 0
	isImported := sale.IsPast() || sale.IsEarlierOrders()

	return becomesPaid && !isImported && sale.Customer != (coupon.ID{})
}

func (p *project) endOfDelay(sale *journal.Record) int64 {
	days := p.roundSettings.Kinds[wire.AutomationAfterOrder].Days
	if days <= 0 {
		return 0
	}

	return sale.Stamp + days*(24*time.Hour).Milliseconds()
}

func (p *project) notifyAfterOrder(ctx context.Context, a *automations, rec *journal.Record) error {
	const kind = wire.AutomationAfterOrder

	if err := p.core.Barrier(ctx, &p.call); err != nil {
		return err
	}

	cust, err := p.customerOf(rec.Customer)
	if cust == nil || err != nil || !cust.accepts(a, kind, a.Kinds[kind].Channel) {
		return err
	}

	o, err := p.orderState.FindOrder(ctx, &p.call, p.settings(), p.core.Secret.FormatID(coupon.PrefixOrder, rec.OrderID()))
	if err != nil || o.Sale == nil || o.Sale.Uses == 0 {
		return err
	}

	return p.notify(ctx, a, kind, cust, string(o.Name), journal.Deed{Sale: o.ID})
}
