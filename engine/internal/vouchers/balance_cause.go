package vouchers

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// causeOf classifies a balance change.
func causeOf(c *core.Call, card *tables.CodeView, req *wire.BalanceChange, sale *Sale) journal.Cause {
	switch role, adds := c.Caller.Staff, req.Amount.Value > 0; {
	case card.InPoints():
		return journal.CauseUnsaid
	case sale != nil && adds:
		return journal.CauseSale
	case sale != nil:
		return journal.CauseSaleEnded
	case adds && (req.Goodwill || role != 0 && !role.May(staff.Balances, staff.Change)):
		return journal.CauseGoodwill
	}

	return journal.CauseUnsaid
}

// appendOrigin adds the cause of a balance change to its details, and its sale, which may be nil.
func appendOrigin(details []byte, cause journal.Cause, sale *Sale) []byte {
	if sale == nil {
		return journal.AppendCause(details, cause, coupon.ID{})
	}

	if sale.At != (journal.Spot{}) {
		details = journal.AppendDetail(details, journal.TagSpot, journal.AppendLocation(nil, sale.At))
	}

	return journal.AppendCause(details, cause, sale.Order)
}

var causeNames = map[journal.Cause]string{journal.CauseSale: wire.CauseSale, journal.CauseSaleEnded: wire.CauseSaleCanceled,
	journal.CauseGoodwill: wire.CauseGoodwill, journal.CauseReplacement: wire.CauseReplacement}

// RenderSaleCause extends RenderCause with the order that sold the card. The card's owner does not see the
// buyer's order.
func (svc *Service) RenderSaleCause(c *core.Call, g *core.ShardGroup, rec *journal.Record, d *wire.TransactionDetails) error {
	if core.AsShopper(c) != nil {
		return nil
	}
	_, of := rec.Cause()
	if rec.Kind == journal.KindCreate {
		var err error
		if of, err = issuingSale(g, rec); err != nil {
			return err
		}
	}
	if of == (coupon.ID{}) {
		return nil
	}
	var sale journal.Record
	if ok, err := domain.Event(svc.core.ShardOf(of.Slot), of, &sale); !ok {
		return err
	}
	d.Cause = cmp.Or(d.Cause, wire.CauseSale)
	d.Order = &wire.OrderRef{ID: svc.core.Secret.FormatID(coupon.PrefixOrder, sale.OrderID()),
		SourceID: wire.Nullable(journal.DetailOf(sale.Details, journal.TagOrderSource))}
	return nil
}

// issuingSale returns a record of the order that sold a new card, or zero. It is named only by the
// action record that the same command writes right after the card's (S15).
func issuingSale(g *core.ShardGroup, creation *journal.Record) (coupon.ID, error) {
	var next journal.Record
	if ok, err := domain.Record(g, creation.Seq+1, &next); !ok || next.Kind != journal.KindMessage || next.Ref != creation.ID {
		return coupon.ID{}, err
	}
	if deed, ok := next.Deed(); ok && deed.Event == journal.DeedCardSold {
		return deed.Sale, nil
	}
	return coupon.ID{}, nil
}

// RenderCause sets the cause of a ledger entry.
func (svc *Service) RenderCause(rec *journal.Record, d *wire.TransactionDetails) {
	cause, order := rec.Cause()
	if d.Cause = causeNames[cause]; order != (coupon.ID{}) {
		d.Order = &wire.OrderRef{ID: svc.core.Secret.FormatID(coupon.PrefixOrder, order)}
	}
	if other, ok := rec.OtherCard(); ok {
		d.OtherVoucher = &wire.IDRef{ID: svc.domain.VoucherID(other.Slot, other.Ordinal)}
	}
}

// BalanceChangeReason returns the cause and reason of a transaction, or empty strings if it is unknown. The
// audit log stores neither, because a reason may contain personal data.
func (svc *Service) BalanceChangeReason(transaction string) (cause, reason string, err error) {
	id, ok := svc.core.Secret.ParseID(coupon.PrefixTransaction, transaction)
	if !ok {
		return "", "", nil
	}
	var rec journal.Record
	if ok, err := domain.Event(svc.core.ShardOf(id.Slot), id, &rec); !ok {
		return "", "", err
	}
	stored, _ := rec.Cause()
	return causeNames[stored], string(journal.DetailOf(rec.Details, journal.TagReason)), nil
}
