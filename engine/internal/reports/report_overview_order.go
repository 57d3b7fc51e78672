package reports

import (
	"cmp"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/wire"
)

// The default order of the overview.
var (
	statesInOrder    = []string{wire.StateRunning, wire.StateScheduled, wire.StatePaused, wire.StateDraft, wire.StateEnded}
	attentionInOrder = []string{wire.AttentionUsedUp, wire.AttentionTargetMissing, wire.AttentionLimitRefuses, wire.AttentionNoCodes, wire.AttentionCodesOff, wire.AttentionRunsOut,
		wire.AttentionRefused, wire.AttentionFewCodes, wire.AttentionEndsSoon, ""}
)

// overviewEntry holds a campaign's sort keys.
type overviewEntry struct {
	requestedKey int64 // for OverviewQuery.Order
	dateKey      int64
	ordinal      uint32
	state        int8 // index in statesInOrder
	attention    int8 // index in attentionInOrder
}

func newOverviewEntry(m *lists.Outline, state, attention string, requestedKey int64) overviewEntry {
	entry := overviewEntry{requestedKey: requestedKey, ordinal: m.Ordinal, state: int8(slices.Index(statesInOrder, state))}

	switch state {
	case wire.StateRunning:
		entry.attention = int8(slices.Index(attentionInOrder, attention))
		entry.dateKey = cmp.Or(m.End, math.MaxInt64)
	case wire.StateScheduled:
		entry.dateKey = m.Start
	case wire.StateEnded:
		entry.dateKey = -m.End
	}

	return entry
}

// compareEntries sorts by the requested order, state, urgency, the state's relevant date, and then
// newest first.
func compareEntries(a, b overviewEntry) int {
	return cmp.Or(
		cmp.Compare(a.requestedKey, b.requestedKey),
		cmp.Compare(a.state, b.state),
		cmp.Compare(a.attention, b.attention),
		cmp.Compare(a.dateKey, b.dateKey),
		cmp.Compare(b.ordinal, a.ordinal),
	)
}

const orderThisWeek = "-this_week"

// overviewOrder returns the sort key for OverviewQuery.Order, and ignores an unknown one. The keys of
// orderThisWeek come from the views instead; see addByUses.
func overviewOrder(order string) func(*lists.Outline) int64 {
	switch order {
	case "start_date":
		return func(m *lists.Outline) int64 { return m.Start }
	case "-updated_at":
		return func(m *lists.Outline) int64 { return -m.Changed }
	default:
		return func(*lists.Outline) int64 { return 0 }
	}
}

// addByUses adds entries, given newest first, in the order of their uses this week.
func (s *overviewBuilder) addByUses(leading *leadingRows[overviewEntry], entries []overviewEntry) error {
	slices.Reverse(entries) // the views read fastest in ascending order

	ordinals := make([]uint32, len(entries))
	for i := range entries {
		ordinals[i] = entries[i].ordinal
	}

	week := s.e.weeksAt(s.p, s.now).this
	_, sums, _, err := s.e.domain.Views.ByCampaign(s.p.Ordinal, ordinals, week.From, week.Until)
	if err != nil {
		return domain.ViewError(s.c, err)
	}

	for i := range entries {
		entries[i].requestedKey = -sums[i].Redemptions
		leading.add(entries[i])
	}

	return nil
}
