package tables

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/journal"
)

func TestCodesFindTheNewestTextOfAProject(t *testing.T) {
	s := newSet(t)
	s.Campaigns.Put(Campaign{Ordinal: 1, Project: 1, Limit: 3, IsGift: true, Gift: 500}, start)

	addCode(s, "A", 1, Spec{}).Delete()
	addCode(s, "A", 1, Spec{Mask: SpecLimit, Limit: 7})

	for _, s := range andRestored(t, s) {
		v := viewOf(findCode(s, 1, "A"))
		equal(t, "ordinal", v.Ordinal, 1)
		equal(t, "own limit", v.Limit, 7)
		equal(t, "balance from the campaign", v.Balance, 500)
		equal(t, "the first is deleted", s.Codes.At(v.Slot, 0).IsDeleted(), true)
		equal(t, "found in another project", findCode(s, 2, "A").Exists(), false)

		info, _ := s.Campaigns.Info(1)
		equal(t, "codes of the campaign", info.Codes, 1)
	}
}

func TestCodesScheduleExpiringPoints(t *testing.T) {
	s := newSet(t)
	addCode(s, "CARD", 0, Spec{Mask: SpecGift, Gift: 100}).SetLots(journal.Lots(nil).With(start+10, 30))

	for _, s := range andRestored(t, s) {
		equal(t, "next due", s.Codes.NextDue(), start+10)
		equal(t, "due cards before", len(s.Codes.ScanDueCards(nil, start+9, 5)), 0)
		equal(t, "due cards", len(s.Codes.ScanDueCards(nil, start+10, 5)), 1)

		s.Clock.Set(start + 10)
		card := findCode(s, 1, "CARD")
		card.StoreDuePoints(viewOf(card))
		s.Tx.Commit()

		equal(t, "balance", card.Funds().Balance, 70)
		equal(t, "due cards afterward", len(s.Codes.ScanDueCards(nil, start+10, 5)), 0)
	}
}

func TestCodeIsGift(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		isCampaignGift bool
		spec           Spec
		want           bool
	}{
		"coupon":                    {},
		"coupon with its own limit": {spec: Spec{Mask: SpecLimit, Limit: 7}},
		"card of a campaign":        {isCampaignGift: true, want: true},
		"card with its own limit":   {isCampaignGift: true, spec: Spec{Mask: SpecLimit, Limit: 7}, want: true},
		"card with its own balance": {spec: Spec{Mask: SpecGift}, want: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			s := newSet(t)
			s.Campaigns.Put(Campaign{Ordinal: 1, Project: 1, IsGift: tc.isCampaignGift}, start)
			code := addCode(s, "A", 1, tc.spec)

			equal(t, "IsGift", code.IsGift(), tc.want)
			equal(t, "IsGift of the view", viewOf(code).IsGift, tc.want)
		})
	}
}
