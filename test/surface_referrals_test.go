//go:build e2e

package test

import (
	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellReferrals has Rosa bring a friend by her code, and say that she has brought two others.
func tellReferrals(s *surface) {
	_, err := s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "tea money", Type: wire.CampaignAutoUpdate,
		Voucher: &wire.CampaignVoucher{Type: wire.VoucherGift, Gift: &wire.Gift{Amount: wire.Some[int64](100)}}})
	s.ok(err)
	program, err := s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "bring a friend", Type: wire.CampaignAutoUpdate, CampaignType: wire.CampaignReferralProgram,
		ReferralProgram: &wire.ReferralProgram{ConversionEventType: wire.EventOfCustomEvent, CustomEvent: &wire.ReferralEvent{Name: "first cup"},
			ReferrerReward: &wire.ReferrerReward{Campaign: "tea money"},
			RefereeReward:  &wire.RefereeReward{Amount: wire.Some[int64](400), Parent: &wire.CardsSource{Name: "tea money"}}},
		Voucher: &wire.CampaignVoucher{Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountPercent, PercentOff: wire.Some[wire.Percent](1000)}}})
	s.ok(err)
	given, err := s.c.Publish(s.ctx, &wire.PublicationCreate{Customer: &wire.Customer{SourceID: "rosa"}, Campaign: &wire.PublishedCampaign{ID: program.ID}})
	s.ok(err)
	code := given.Voucher.Code
	event := &wire.CustomEvent{Event: "first cup", Customer: &wire.Customer{SourceID: "rudi"}, Referral: &wire.EventReferral{Code: code}}
	_, err = s.c.TrackEvent(s.ctx, event)
	s.ok(err)
	balance := func(who string) (n int64) {
		wallet, err := s.c.Redeemables(s.ctx, who, client.Page{})
		s.ok(err)
		for _, held := range wallet.Data {
			if held.Redeemable.Voucher.Gift != nil {
				n += held.Redeemable.Voucher.Gift.Balance.Value
			}
		}
		return n
	}
	eventually(s, "the rewards of both sides", func() bool { return balance("rosa") == 100 && balance("rudi") == 500 })

	ledger, err := s.c.CampaignTransactions(s.ctx, "tea money", client.Page{Limit: 100})
	s.ok(err)
	sum := int64(0)
	for _, entry := range ledger.Data {
		sum += entry.Details.Balance.Amount
	}
	if sum != 600 {
		s.Errorf("the ledgers of both cards come to %d: %+v", sum, ledger.Data)
	}

	for under, friend := range map[string]string{"": "rita", program.ID: "rolf"} {
		added, err := s.c.AddReferees(s.ctx, under, code, &wire.ReferralHoldersAdd{Holders: []wire.Customer{{SourceID: friend}}})
		s.ok(err)
		has := func() bool {
			list, err := s.c.ReferralHolders(s.ctx, under, code, client.Page{})
			s.ok(err)
			for _, h := range list.Data {
				if h.ID == added.Holders[0].ID {
					return h.HolderRole == wire.HolderReferee
				}
			}
			return false
		}
		if !has() {
			s.Errorf("%s is no referee under %q", friend, under)
		}
		s.ok(s.c.RemoveReferee(s.ctx, under, code, added.Holders[0].ID))
		if has() {
			s.Errorf("%s is a referee for ever under %q", friend, under)
		}
		s.refused(s.c.RemoveReferee(s.ctx, under, code, added.Holders[0].ID), wire.KeyNotFound)
	}
}
