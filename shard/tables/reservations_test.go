package tables

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
)

func TestReservationTotalsEndWithTheirSessions(t *testing.T) {
	const sessions = 2100 // whose discounts overflow 64 bits

	s := newSet(t)
	s.Campaigns.Put(Campaign{Ordinal: 1, Project: 1}, start)
	code, discounts := addCode(s, "A", 1, Spec{}).Place(), journal.CampaignMeter(1, journal.MeasureDiscount)

	for i := range int64(sessions) {
		reserve(s, fmt.Sprint(i), start+1+i, ReservedPart{Code: code, Campaign: 1, Applied: money.AmountMax})
	}

	for _, s := range andRestored(t, s) {
		table := &s.Reservations
		equal(t, "uses", table.Uses(code), sessions)
		equal(t, "discounts", table.Meter(discounts), reservedSumMax)

		table.Expire(start + sessions - 1)
		equal(t, "discounts of the last session", table.Meter(discounts), money.AmountMax)

		table.Shift(-1)
		table.Expire(start + sessions - 1)
		equal(t, "remaining entries", table.Len()+table.Units()+len(table.uses)+table.meters.Len()+len(table.carried), 0)
		equal(t, "size", table.bytes, 0)
	}
}
