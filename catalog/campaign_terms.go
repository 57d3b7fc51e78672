package catalog

import (
	"bytes"
	"reflect"
)

// CampaignTerms are what the codes of a campaign give, and how often.
type CampaignTerms struct {
	Discount    []byte `json:"discount,omitempty"`
	Quantity    int64  `json:"quantity"` // as in VoucherSpec
	PerCustomer int64  `json:"per_customer,omitempty"`
}

// FormerTerms held until the change at a catalog index. What was redeemed before keeps them.
type FormerTerms struct {
	Until uint64 `json:"until"`
	CampaignTerms
}

// FormerTermsMax bounds what a campaign remembers. What is older is told as the oldest that is
// known.
const FormerTermsMax = 32

func (m *Campaign) terms() CampaignTerms {
	return CampaignTerms{m.Voucher.Discount, m.Voucher.Quantity, m.Voucher.PerCustomer}
}

// TermsAt returns the terms that held for what was evaluated at a catalog index, and whether
// they were others than today's. A code without a campaign may be used once.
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

// since notes that an update changed what the codes of old give. From then on the campaign
// says when that was, so that a copy from before can be told.
func (m *Campaign) since(old *Campaign, now int64, index uint64) {
	if !m.decides(old) {
		return
	}
	m.Updated = max(now, old.Updated+1) // no other change has this time
	m.Terms = m.Updated
	if !reflect.DeepEqual(m.terms(), old.terms()) {
		former := append([]FormerTerms{{index, old.terms()}}, old.Former...)
		m.Former = former[:min(len(former), FormerTermsMax)]
	}
}

// Decides reports whether an update would change what decides about the codes of a campaign,
// and not only how it is described.
func (b *UpdateCampaign) Decides(m *Campaign) bool { return b.On(m).decides(m) }

// On is a campaign as an update would leave it.
func (b *UpdateCampaign) On(m *Campaign) *Campaign {
	changed := *m
	b.onto(&changed)
	return &changed
}

func (m *Campaign) decides(old *Campaign) bool {
	same := func(a, b any) bool { return reflect.DeepEqual(a, b) }
	return !same(m.Voucher, old.Voucher) || m.Start != old.Start || m.End != old.End || !same(m.Limits, old.Limits) ||
		!bytes.Equal(m.Schedule, old.Schedule) || m.TimeZone != old.TimeZone || m.SessionSeconds != old.SessionSeconds ||
		m.PublicCodes != old.PublicCodes || m.AskPIN != old.AskPIN || m.Exclusive != old.Exclusive ||
		!same(m.Branches, old.Branches) || !same(m.Publishing, old.Publishing)
}
