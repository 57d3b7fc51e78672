package journal

import "github.com/scrip-engine/scrip/internal/coupon"

// Measure is the quantity that a limit counts. The values are persisted and must not change.
type Measure uint8

const (
	MeasureNone     Measure = 0
	MeasureUses     Measure = 1 // redemptions
	MeasureDiscount Measure = 2 // discounts, in minor units
	MeasureCredits  Measure = 3 // gift card payments, in minor units
	MeasureOrder    Measure = 4 // order amounts before discounts, in minor units
	// MeasureShared replaces MeasureOrder in records and reservations when several codes of an
	// order share a meter. It never appears in a Take.
	MeasureShared Measure = 5

	// The following measures need format 4.

	MeasureUnits     Measure = 6 // discounted units; see TagUnits
	MeasureCustomers Measure = 7 // distinct customers
	// MeasureDuration limits the time since a customer's first use. Its meter holds the time of that
	// use, and Take.Limit is in milliseconds.
	MeasureDuration Measure = 8

	// MeasureSharedUse replaces MeasureUses in records and reservations for a PerOrder take. It needs
	// format 7, and never appears in a Take.
	MeasureSharedUse Measure = 9
)

// CountsExcess reports whether an Excess can use a limit of m. It has no card payment, and enrolls no customer.
func (m Measure) CountsExcess() bool {
	return m == MeasureUses || m == MeasureDiscount || m == MeasureOrder || m == MeasureUnits
}

// Enrolls reports whether only a customer's first redemption changes a meter of m.
func Enrolls(m Measure) bool { return m == MeasureCustomers || m == MeasureDuration }

// IgnoresAmounts reports whether a redemption's usage of m is independent of its order.
func IgnoresAmounts(m Measure) bool { return m == MeasureUses || Enrolls(m) }

// CampaignMeter returns a meter name for a campaign counter, for use in reservations and within a
// command. Keyed hashes do not collide with it in practice.
func CampaignMeter(campaign uint32, m Measure) coupon.Hash {
	return coupon.Hash{Hi: uint64(campaign), Lo: uint64(m)}
}
