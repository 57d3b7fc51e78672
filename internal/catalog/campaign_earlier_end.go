package catalog

// EarlierEnd is the end that a campaign had before it was brought forward. Gift cards that were paid
// for by then keep it.
type EarlierEnd struct {
	End     int64 `json:"end,omitempty"` // the latest of all earlier ends; 0 for never
	Changed int64 `json:"changed"`       // when the end was last brought forward
}

// EndsSoonerThan reports whether m ends before an earlier version of the campaign did.
func (m *Campaign) EndsSoonerThan(old *Campaign) bool { return endsBefore(m.End, old.End) }

// endsBefore compares two ends, of which 0 means never.
func endsBefore(a, b int64) bool { return a != 0 && (b == 0 || a < b) }

// keepEarlierEnd records old's end if m ends sooner.
func (m *Campaign) keepEarlierEnd(old *Campaign, now int64) {
	if !m.EndsSoonerThan(old) {
		return
	}

	latest := old.End
	if old.EarlierEnd != nil && endsBefore(latest, old.EarlierEnd.End) {
		latest = old.EarlierEnd.End
	}

	m.EarlierEnd = &EarlierEnd{End: latest, Changed: now}
}
