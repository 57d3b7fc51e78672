package tables

import "github.com/scrip-engine/scrip/internal/coupon"

// FullSweepSteps is the extra sweep per command while memory is full: tens of microseconds.
const FullSweepSteps = 512

// meterCursor is the position of the clock sweep that collects expired meters.
type meterCursor struct {
	slot uint16
	row  uint32
}

// CampaignLifetime encodes the campaign in the until field of a meter without a period. First-version meters
// have AlwaysUntil and are never collected. Publications also encode a code location; see
// meters_publications.go.
//
// The distance from AlwaysUntil has the ordinal's low bits, then the location, then its high bits, which
// are zero before format 6.
func CampaignLifetime(campaign uint32) int64 {
	low, high := int64(campaign)%(1<<publicationBits), int64(campaign)>>publicationBits

	return AlwaysUntil - (high<<campaignHighShift | low)
}

// campaignOfLifetime returns the campaign that a distance from AlwaysUntil encodes.
func campaignOfLifetime(distance int64) uint32 {
	low, high := distance%(1<<publicationBits), distance>>campaignHighShift

	return uint32(high<<publicationBits | low)
}

const campaignHighShift = publicationBits + 32

// lifetimeSpan is the range below AlwaysUntil that encodes a campaign and location.
const lifetimeSpan = 1 << (campaignBits + 32)

// isExpired reports whether the meter's period or campaign has ended.
func (t *Meters) isExpired(row meterRow) bool {
	if distance := AlwaysUntil - row.until(); distance < lifetimeSpan {
		return t.campaigns.IsEnded(campaignOfLifetime(distance))
	}

	return row.until() <= t.clock.Now()
}

// Sweep visits three rows for each meter added since the last sweep, so at most about half are expired
// and other commands pay nothing. It must follow Tx.Commit.
func (t *Meters) Sweep(isMemoryFull bool) {
	steps := 3 * t.added
	if isMemoryFull {
		steps += FullSweepSteps
	}

	for range steps {
		s := &t.slots[t.cursor.slot]
		if t.cursor.row >= s.rows.n {
			t.cursor = meterCursor{slot: (t.cursor.slot + 1) % coupon.Slots}
			continue
		}

		if row := s.row(t.cursor.row); !row.name().IsZero() && t.isExpired(row) {
			t.remove(t.cursor.slot, t.cursor.row)
			t.locks.release()
		}

		t.cursor.row++
	}

	t.added = 0
}
