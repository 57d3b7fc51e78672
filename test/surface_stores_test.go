//go:build e2e

package test

import (
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

func tellBranches(s *surface) {
	north, err := s.c.PutBranch(s.ctx, &wire.BranchPut{SourceID: "north", Name: "N"})
	s.ok(err)
	_, err = s.c.UpdateBranch(s.ctx, "north", &wire.BranchPut{Name: "=North"})
	s.ok(err)
	north, err = s.c.Branch(s.ctx, north.ID)
	s.ok(err)
	till, err := s.c.PutTill(s.ctx, &wire.TillPut{Name: "1", BranchID: "north"})
	s.ok(err)
	_, err = s.c.UpdateTill(s.ctx, till.ID, &wire.TillPut{Active: wire.Some(false)})
	s.ok(err)
	till, err = s.c.Till(s.ctx, till.ID)
	s.ok(err)
	branches, err := s.c.Branches(s.ctx, client.Page{})
	s.ok(err)
	tills, err := s.c.Tills(s.ctx, client.Page{})
	s.ok(err)
	if north.Name != "=North" || till.Active || till.BranchID != north.ID || branches.Total != 1 || tills.Total != 1 {
		s.Errorf("%+v, %+v of %d and %d", north, till, branches.Total, tills.Total)
	}

	_, err = s.c.CreateCampaign(s.ctx, &wire.CampaignCreate{Name: "opening", Voucher: &wire.CampaignVoucher{Type: wire.VoucherDiscount,
		Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](250)}},
		CampaignTerms: wire.CampaignTerms{BranchIDs: []string{"north"}, Limits: []wire.CampaignLimit{{Scope: wire.ScopePerBranch, DiscountAmount: wire.Some[int64](1000)}}}})
	s.ok(err)
	_, err = s.c.AddVoucher(s.ctx, "opening", "B-OPENING", nil)
	s.ok(err)
	sale, err := s.c.Redeem(s.ctx, &wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: "voucher", ID: "B-OPENING"}},
		Order: &wire.Order{Amount: wire.Some[int64](1000)}}, client.InBranch("north"))
	s.ok(err)
	budgets, err := s.c.BranchBudgets(s.ctx, "opening")
	s.ok(err)
	if sale.Redemptions[0].BranchID != north.ID || budgets.Data[0].Limits[0].Used != 250 {
		s.Errorf("redeemed in %q: %+v", sale.Redemptions[0].BranchID, budgets.Data)
	}
	date := sale.Redemptions[0].Date.String()[:len("2026-11-30")]
	day, err := s.c.DaySums(s.ctx, date)
	s.ok(err)
	var file strings.Builder
	s.ok(s.c.DaySumsCSV(s.ctx, date, &file))
	own, err := s.c.TillDay(s.ctx)
	s.ok(err)
	if len(day.Branches) == 0 || len(own.Total) != 0 || !strings.Contains(file.String(), ",'=North,,,USD,1,2.50,") {
		s.Errorf("%+v, of no till %+v\n%s", day, own, &file)
	}
}
