package catalog

import (
	"bytes"
	"reflect"

	"github.com/scrip-engine/scrip/internal/catalog/campaignfield"
)

// CampaignTerms are the discount and use limits of a campaign's codes.
type CampaignTerms struct {
	Discount    []byte `json:"discount,omitempty"`
	Quantity    int64  `json:"quantity"` // as in VoucherSpec
	PerCustomer int64  `json:"per_customer,omitempty"`
}

// FormerTerms were in effect until a catalog index, and still apply to earlier redemptions.
type FormerTerms struct {
	Until uint64 `json:"until"`
	CampaignTerms
}

// FormerTermsMax bounds the terms history. Older redemptions get the oldest retained terms.
const FormerTermsMax = 32

func (m *Campaign) terms() CampaignTerms {
	return CampaignTerms{m.Voucher.Discount, m.Voucher.Quantity, m.Voucher.PerCustomer}
}

// TermsAt returns the terms at a catalog index and whether they have changed since. A nil campaign
// allows one use.
func (m *Campaign) TermsAt(index uint64) (t CampaignTerms, changed bool) {
	if m == nil {
		return CampaignTerms{Quantity: 1}, false
	}
	t = m.terms()
	for i := range m.Former { // newest first
		if m.Former[i].Until <= index {
			break
		}
		t, changed = m.Former[i].CampaignTerms, true
	}
	return t, changed
}

// recordTermsChange timestamps an update that affects redemptions, so stale copies can be detected, and saves
// the old terms.
func (m *Campaign) recordTermsChange(old *Campaign, now int64, index uint64) {
	if !m.affectsRedemptions(old) {
		return
	}
	m.Updated = max(now, old.Updated+1) // unique per change
	m.Terms = m.Updated
	if !reflect.DeepEqual(m.terms(), old.terms()) {
		former := append([]FormerTerms{{index, old.terms()}}, old.Former...)
		m.Former = former[:min(len(former), FormerTermsMax)]
	}
}

// Decides reports whether the update affects redemptions rather than only descriptive fields.
func (b *UpdateCampaign) Decides(m *Campaign) bool { return b.On(m).affectsRedemptions(m) }

// On returns a copy of m with the update applied.
func (b *UpdateCampaign) On(m *Campaign) *Campaign {
	changed := *m
	b.applyTo(&changed)
	return &changed
}

func (m *Campaign) affectsRedemptions(old *Campaign) bool {
	// Released logs compare a nil and an empty value as equal for the schedule, and only there (C1).
	now := *m
	if bytes.Equal(now.Schedule, old.Schedule) {
		now.Schedule = old.Schedule
	}

	for _, field := range campaignfield.Affecting(campaignfield.Redemptions) {
		if !reflect.DeepEqual(field.Value(&now), field.Value(old)) {
			return true
		}
	}

	return false
}
