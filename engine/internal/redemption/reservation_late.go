package redemption

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
)

// Reservations write no records, and a payment includes only those that were open when it was
// recorded. One that opens on a paid order is therefore noted in an order write. Otherwise its release
// would leave the amount to be refunded as cash (docs/adr/0048).

// recordLateReservation follows a validation. After an error, repeating the validation completes it.
func (val validation) recordLateReservation(ctx context.Context) error {
	opened := val.session.multiCapture && val.session.until != 0
	if !opened || !val.Service.orderState.RecordsPayments() {
		return nil
	}

	for range domain.AttemptsMax {
		switch outcome, err := val.tryRecordReservation(ctx); {
		case err != nil || outcome == coupon.OK:
			return core.AfterCommit(val.Call, err)
		case outcome != coupon.Stale && outcome != coupon.Reevaluate:
			return core.AfterCommit(val.Call, core.Declined(val.Call, outcome, ""))
		}
	}

	return core.AfterCommit(val.Call, val.errContended())
}

func (val validation) tryRecordReservation(ctx context.Context) (coupon.Outcome, error) {
	svc, c := val.Service, val.Call

	name := val.orderSourceID()
	slot := svc.core.Secret.Hash(val.Project.ID, coupon.DomainOrder, name).Slot()
	group := svc.core.ShardOf(slot)
	seen := group.State.LastSeq()

	order, err := val.readOrder(ctx, writeIndex(), name, nil)
	if errors.Is(err, errViewsBehind) {
		return coupon.OK, val.checkUnindexedOrder()
	}
	if order == nil || err != nil {
		return coupon.OK, domain.WireError(c, err)
	}

	sale, err := svc.orderState.ComposeReservation(c, val.Project, order)
	if sale == nil || err != nil {
		return coupon.OK, err
	}

	if err := svc.core.VersionFor(ctx, catalog.Format5); err != nil {
		return coupon.OK, core.Replication(c, err)
	}

	id := core.Identity{Key: core.GenerateKey(), Flags: shard.FlagMinted | shard.FlagOrderGuard}
	header := svc.core.Header(c, shard.KindSale, slot, id, svc.core.Catalog.View().Index())
	header.Seen = seen

	if sale.Currency != domain.HomeCurrency(val.Project).Numeric() {
		header.Flags |= shard.FlagForeign
	}

	reply, err := svc.domain.ProposeOnce(ctx, c, group, shard.AppendSale(core.StartCommand(&header), sale))

	return reply.Outcome, err
}
