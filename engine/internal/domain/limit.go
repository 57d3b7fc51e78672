package domain

import (
	"encoding/binary"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Campaign limits become usage of counters that are opaque to the shard. A counter's key covers the
// campaign, limit, period and subject but not the maximum, so raising a limit preserves its usage.

// Scopes and Measures map API names to shard values.
var Scopes = map[string]shard.Scope{
	wire.ScopePerCode: shard.ScopeCode, wire.ScopePerCampaign: shard.ScopeCampaign, wire.ScopePerIdentifier: shard.ScopeIdentifier,
	wire.ScopePerCustomerPerCode: shard.ScopeCustomer, wire.ScopePerCustomerPerCampaign: shard.ScopeCustomerCampaign,
	wire.ScopePerBranch: shard.ScopeIdentifier, // the shard treats a store as an identifier
}

var Measures = map[string]journal.Measure{
	wire.MeasureRedemptions: journal.MeasureUses, wire.MeasureDiscountAmount: journal.MeasureDiscount,
	wire.MeasureGiftAmount: journal.MeasureCredits, wire.MeasureOrderAmount: journal.MeasureOrder,
	wire.MeasureUnits: journal.MeasureUnits, wire.MeasureCustomers: journal.MeasureCustomers, wire.MeasureMonths: journal.MeasureDuration,
}

// IsAmount reports whether a limit's measure is money.
func IsAmount(measure string) bool {
	return measure == wire.MeasureDiscountAmount || measure == wire.MeasureGiftAmount || measure == wire.MeasureOrderAmount
}

// UsageFor describes how a redemption of the code consumes l. subject is the identifier value, if
// any.
func (svc *Service) UsageFor(l *offerterms.Limit, v *tables.CodeView, subject string) shard.Take {
	return shard.Take{Meter: svc.counterKey(l, v, subject), Measure: Measures[l.Measure], Scope: Scopes[l.Scope],
		ByCustomer: l.Scope == wire.ScopePerCustomerPerCode || l.Scope == wire.ScopePerCustomerPerCampaign,
		Limit:      l.Ceiling(), Until: l.Within.Until}
}

// counterKey returns the key of a limit's counter. Zero selects the campaign's lifetime counters,
// which include usage from before the limit, but only uses, discounts and card payments.
func (svc *Service) counterKey(l *offerterms.Limit, v *tables.CodeView, subject string) coupon.Hash {
	if l.Scope == wire.ScopePerCampaign && l.Period == "" && Measures[l.Measure] <= journal.MeasureCredits {
		return coupon.Hash{}
	}
	var stack [128]byte
	b := binary.LittleEndian.AppendUint32(append(stack[:0], "scrip/1/meter"...), v.Campaign)
	b = append(l.AppendIdentity(b), subject...)
	b = binary.LittleEndian.AppendUint64(b, uint64(l.Date.From))
	b = binary.LittleEndian.AppendUint64(b, uint64(l.Date.Until))
	if l.Scope != wire.ScopePerCode && l.Scope != wire.ScopePerCustomerPerCode {
		return svc.core.Secret.KeyHash(b)
	}
	b = binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint16(b, v.Slot), v.Ordinal)
	return svc.core.Secret.KeyHash(b).In(v.Slot) // colocated with its code
}

// ReferralCounter names the counter of referral codes on an order.
func (svc *Service) ReferralCounter(p *catalog.Project, order *wire.Order) coupon.Hash {
	return svc.core.Secret.Hash(p.ID, coupon.DomainName, []byte("referred order\x00"+order.SourceID))
}
