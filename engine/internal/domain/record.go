package domain

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Reconciliation (engine.Reconcile) recreates records lost in a restore. Shops refund by the
// original IDs, so responses keep showing those and requests resolve them.

// PublicID returns a redemption's client-visible ID.
func (svc *Service) PublicID(rec *journal.Record) string {
	return svc.RedemptionID(FormerID(rec, rec.ID))
}

// ReversedID is PublicID for the redemption that a rollback reversed.
func (svc *Service) ReversedID(rec *journal.Record) string {
	return svc.RedemptionID(FormerID(rec, rec.Ref))
}

// FormerID returns the ID that a record had before a restore, or else current.
func FormerID(rec *journal.Record, current coupon.ID) coupon.ID {
	if ids, n := rec.Former(); n > 0 {
		return ids[0]
	}
	return current
}

// WithFormer adds the pre-restore IDs to a reconciled record's details.
func WithFormer(c *core.Call, details []byte) []byte {
	if listed := core.CallerState(&c.Caller).Reconciled; listed != nil {
		return journal.AppendFormer(details, listed.Former[:]...)
	}
	return details
}

// RecordCurrency returns the currency of rec's order, or "" if it had no amount.
func RecordCurrency(rec *journal.Record) string {
	if currency := money.Currency(rec.Currency).String(); currency != "" {
		return currency
	}
	return string(journal.DetailOf(rec.Details, journal.TagOrderCurrency)) // differs from the card's
}

// HappenedAt returns the original time of an imported record, or else its stamp.
func HappenedAt(rec *journal.Record) int64 {
	if at, ok := rec.PastSince(); ok {
		return at
	}
	return rec.Stamp
}

// MetadataOr returns a copy of raw, or {} if empty, so that responses never alias the journal.
func MetadataOr(raw []byte) wire.Raw {
	if len(raw) == 0 {
		return wire.Raw("{}")
	}
	return append(wire.Raw(nil), raw...)
}

// RedemptionID returns a redemption's public ID, or "" if it was never committed.
func (svc *Service) RedemptionID(id coupon.ID) string {
	if id.Seq == 0 {
		return ""
	}
	return svc.core.Secret.FormatID(coupon.PrefixRedemption, id)
}
