//go:build e2e

package test

import (
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellLoyalty is a program with one member, under both addresses that each card has.
func tellLoyalty(s *surface) {
	program, err := s.c.CreateLoyaltyProgram(s.ctx, &wire.CampaignCreate{Name: "tea club", Type: wire.CampaignAutoUpdate, JoinOnce: true,
		Voucher: &wire.CampaignVoucher{Type: wire.VoucherLoyalty, LoyaltyCard: &wire.LoyaltyCard{Points: wire.Some[int64](50)}}})
	s.ok(err)
	_, err = s.c.UpdateLoyaltyProgram(s.ctx, "tea club", &wire.CampaignUpdate{Description: wire.Some("a point for each euro")})
	s.ok(err)
	got, err := s.c.LoyaltyProgram(s.ctx, "tea club")
	s.ok(err)
	all, err := s.c.LoyaltyPrograms(s.ctx, client.Page{Limit: 100})
	s.ok(err)
	if got.ID != program.ID || got.CampaignType != wire.CampaignLoyaltyProgram || got.Description != "a point for each euro" || len(all.Data) != 1 || all.Data[0].ID != program.ID {
		s.Errorf("%+v, %+v", got, all)
	}
	join := &wire.PublicationCreate{Customer: &wire.Customer{SourceID: "mia"}}
	card, err := s.c.AddMember(s.ctx, program.ID, join)
	s.ok(err)
	again, err := s.c.AddMember(s.ctx, program.ID, join)
	s.ok(err)
	if again.ID != card.ID || card.LoyaltyCard.Balance.Value != 50 || card.HolderID == "" {
		s.Errorf("joined twice: %+v, %+v", card, again)
	}
	eventually(s, "the member in the list", func() bool {
		list, err := s.c.Members(s.ctx, "tea club", client.Page{})
		s.ok(err)
		return len(list.Data) == 1 && list.Data[0].Code == card.Code
	})
	tellPoints(s, program.ID, card.Code)
	tellEarning(s, program.ID, card.Code)
	tellRewards(s, program.ID, card.Code)
	tellEnds(s, program.ID, card.Code)
	tellPending(s, program.ID, card.Code)
	tellTiers(s, program.ID, card.Code)

	s.voucher("NO-CARD", nil)
	_, err = s.c.Member(s.ctx, "", "NO-CARD")
	s.refused(err, wire.KeyNotFound)
	job, err := s.c.DeleteLoyaltyProgram(s.ctx, program.ID)
	s.ok(err)
	_, err = s.c.Wait(s.ctx, job.AsyncActionID, nil)
	s.ok(err)
	_, err = s.c.LoyaltyProgram(s.ctx, program.ID)
	s.refused(err, wire.KeyNotFound)
}

// tellPoints changes the points of a card under both addresses.
func tellPoints(s *surface, program, code string) {
	balance := func(under string, want int64) {
		s.Helper()
		card, err := s.c.Member(s.ctx, under, code)
		s.ok(err)
		if card.LoyaltyCard.Balance.Value != want {
			s.Errorf("under %q: %+v, want %d", under, card.LoyaltyCard, want)
		}
	}
	want := int64(50)
	for i, under := range []string{"", program} {
		reason := []string{"her birthday", "a good friend"}[i]
		balance(under, want)
		done, err := s.c.ChangePoints(s.ctx, under, code, &wire.PointsChange{Points: wire.Some[int64](200), Reason: reason, ExpirationType: "NON_EXPIRING"})
		s.ok(err)
		if want += 200; done.Points != 200 || done.Balance != want || done.Type != wire.BalanceLoyalty {
			s.Errorf("%+v", done)
		}
		balance(under, want)
		ledger, err := s.c.MemberTransactions(s.ctx, under, code, client.Page{Limit: 100})
		s.ok(err)
		if got := ledger.Data[0]; string(got.Reason) != reason || got.Type != wire.PointsAddition || got.Details.Balance.Points.Value != 200 {
			s.Errorf("the ledger: %+v", ledger)
		}
		did, err := s.c.MemberActivity(s.ctx, under, code, client.Page{})
		s.ok(err)
		older := "/v1/loyalties/members/" + code + "/activities"
		if under != "" {
			older = "/v1/loyalties/" + under + "/members/" + code + "/activities"
		}
		if status, answer := s.send(http.MethodGet, older, "", ""); status != 200 || !strings.Contains(answer, did.Data[0].ID) {
			s.Errorf("%s: %d %s", older, status, answer)
		}
		s.exported(s.c.ExportPoints(s.ctx, under, code, exportAmounts()))("amount\n")
	}
	eventually(s, "the ledger of the program", func() bool {
		ledger, err := s.c.ProgramTransactions(s.ctx, program, client.Page{})
		s.ok(err)
		return len(ledger.Data) == 3 && string(ledger.Data[0].Reason) == "a good friend"
	})
	s.exported(s.c.ExportPoints(s.ctx, program, "", exportAmounts()))("amount\n200\n200\n50\n")
}

// tellEnds adds points that end at once, and others that end in another century.
func tellEnds(s *surface, program, code string) {
	before, err := s.c.Member(s.ctx, "", code)
	s.ok(err)

	credit := func(points int64, end wire.Time) error {
		_, err := s.c.ChangePoints(s.ctx, program, code, &wire.PointsChange{Points: wire.Some(points), ExpirationType: wire.PointsEndByDate, ExpirationDate: end})
		return err
	}
	s.ok(credit(11, wire.Day(2100, 1, 31)))
	eventually(s, "points to be credited before they expire", func() bool {
		end := time.Now().Add(300 * time.Millisecond)
		err := credit(5, wire.Time(end.UnixMilli()))

		var rejection *wire.Error
		if errors.As(err, &rejection) && rejection.Key == wire.KeyInvalidAddBalanceParams && time.Now().After(end) {
			return false
		}
		s.ok(err)

		return true
	})

	eventually(s, "the entry of the points that are gone", func() bool {
		ledger, err := s.c.MemberTransactions(s.ctx, program, code, client.Page{})
		s.ok(err)
		return ledger.Data[0].Type == wire.PointsExpired && ledger.Data[0].Details.Balance.Amount == -5
	})
	ends, err := s.c.PointsExpiration(s.ctx, program, code, client.Page{})
	s.ok(err)
	after, err := s.c.Member(s.ctx, "", code)
	s.ok(err)
	if len(ends.Data) != 1 || ends.Data[0].Bucket.Total != 11 || after.LoyaltyCard.Balance.Value != before.LoyaltyCard.Balance.Value+11 ||
		after.LoyaltyCard.NextExpirationDate != "2100-01-31" {
		s.Errorf("%+v, %+v", ends, after.LoyaltyCard)
	}
	s.exported(s.c.ExportPointsExpiration(s.ctx, program, &wire.ExportCreate{Parameters: wire.ExportParameters{Fields: []string{"points", "status"}}}))("points,status\n5,EXPIRED\n11,ACTIVE\n")
}

// tellPending earns points that come in a week, and has some come now.
func tellPending(s *surface, program, code string) {
	_, err := s.c.CreateEarningRules(s.ctx, program, []wire.EarningRuleCreate{{
		Loyalty: &wire.EarnedPoints{Type: wire.EarnFixed, Points: wire.Some[int64](33)}, PendingPoints: &wire.PendingPeriod{PeriodType: "DAY", PeriodValue: wire.Some[int64](7)}}})
	s.ok(err)
	for _, number := range []string{"later-1", "later-2"} {
		_, err := s.c.PutOrder(s.ctx, &wire.OrderPut{Order: wire.Order{SourceID: number, Status: wire.OrderPaid, Amount: wire.Some[int64](100)}, Customer: &wire.Customer{SourceID: "mia"}})
		s.ok(err)
	}
	pending := func(under, member string, want int) []wire.PendingPoints {
		var list *wire.List[wire.PendingPoints]
		eventually(s, "pending points", func() (there bool) {
			list, err = s.c.PendingPoints(s.ctx, under, member, client.Page{})
			s.ok(err)
			return len(list.Data) == want
		})
		return list.Data
	}
	pending(program, "", 2)
	pending(program, code, 2)
	all := pending("", code, 2)
	before, err := s.c.Member(s.ctx, "", code)
	s.ok(err)
	more, err := s.c.ChangePendingPoints(s.ctx, code, all[0].ID, 7)
	s.ok(err)
	now, err := s.c.ActivatePendingPoints(s.ctx, code, all[0].ID)
	s.ok(err)
	gone, err := s.c.CancelPendingPoints(s.ctx, code, all[1].ID)
	s.ok(err)
	after, err := s.c.Member(s.ctx, "", code)
	s.ok(err)
	if more.Total != 40 || now.Points != 40 || gone.Points != -33 || after.LoyaltyCard.Balance.Value != before.LoyaltyCard.Balance.Value+40 {
		s.Errorf("%+v, %+v, %+v: %+v, %+v", more, now, gone, before.LoyaltyCard, after.LoyaltyCard)
	}
	pending(program, "", 0)
}

// tellEarning pays orders while a rule is on, off and gone.
func tellEarning(s *surface, program, code string) {
	rules, err := s.c.CreateEarningRules(s.ctx, program, []wire.EarningRuleCreate{{
		Loyalty: &wire.EarnedPoints{Type: wire.EarnFixed, Points: wire.Some[int64](7)}, Source: &wire.EarningSourceAsked{Banner: "seven for each order"}}})
	s.ok(err)
	id := rules[0].ID
	all, err := s.c.EarningRules(s.ctx, program, client.Page{})
	s.ok(err)
	if len(all.Data) != 1 || all.Data[0].ID != id || all.Data[0].Source.Banner != "seven for each order" {
		s.Errorf("%+v", all)
	}
	is := func(active bool, points int64) {
		s.Helper()
		got, err := s.c.EarningRule(s.ctx, program, id)
		s.ok(err)
		if got.Active != active || got.Loyalty.Points.Value != points {
			s.Errorf("%+v", got)
		}
	}
	is(true, 7)
	_, err = s.c.DisableEarningRule(s.ctx, program, id)
	s.ok(err)
	is(false, 7)
	_, err = s.c.EnableEarningRule(s.ctx, program, id)
	s.ok(err)
	is(true, 7)
	_, err = s.c.UpdateEarningRule(s.ctx, program, id, &wire.EarningRuleUpdate{Loyalty: &wire.EarnedPoints{Type: wire.EarnFixed, Points: wire.Some[int64](9)}})
	s.ok(err)
	is(true, 9)
	_, err = s.c.PutOrder(s.ctx, &wire.OrderPut{Order: wire.Order{SourceID: "mia-1", Status: wire.OrderPaid, Amount: wire.Some[int64](100)}, Customer: &wire.Customer{SourceID: "mia"}})
	s.ok(err)
	eventually(s, "the points of the order", func() bool {
		ledger, err := s.c.MemberTransactions(s.ctx, "", code, client.Page{})
		s.ok(err)
		of := &ledger.Data[0]
		return of.Type == wire.PointsAccrual && of.Details.Balance.Points.Value == 9 && string(of.Details.Order.SourceID) == "mia-1" && of.Details.EarningRule.ID == id
	})
	s.ok(s.c.DeleteEarningRule(s.ctx, program, id))
	_, err = s.c.EarningRule(s.ctx, program, id)
	s.refused(err, wire.KeyNotFound)
}

// tellRewards gives a mug for points, under every address that it has.
func tellRewards(s *surface, program, code string) {
	_, err := s.c.PutProduct(s.ctx, &wire.ProductPut{SourceID: "blue-mug"})
	s.ok(err)
	mug, err := s.c.CreateReward(s.ctx, &wire.RewardPut{Name: "a blue mug", Parameters: &wire.RewardParameters{Product: &wire.RewardProduct{ID: "blue-mug"}}})
	s.ok(err)
	_, err = s.c.UpdateReward(s.ctx, mug.ID, &wire.RewardPut{Attributes: &wire.RewardAttributes{Description: "with a handle"}})
	s.ok(err)
	got, err := s.c.Reward(s.ctx, mug.ID)
	s.ok(err)
	rewards, err := s.c.Rewards(s.ctx, client.Page{})
	s.ok(err)
	if got.Attributes.Description != "with a handle" || got.Type != wire.RewardMaterialType || len(rewards.Data) != 1 || rewards.Data[0].ID != mug.ID {
		s.Errorf("%+v, %+v", got, rewards)
	}
	ask := func(method, path, body, want string) string {
		s.Helper()
		status, answer := s.send(method, path, "application/json", body)
		if status != 200 && status != 204 || !strings.Contains(answer, want) {
			s.Errorf("%s %s: %d %s, want %s", method, path, status, answer, want)
		}
		return answer
	}
	const price = `{"parameters":{"loyalty":{"points":30}}}`
	under := "/v1/loyalties/" + program
	var made []wire.RewardAssignment // as one list, and taken back under the reward
	s.ok(json.Unmarshal([]byte(ask(http.MethodPost, under+"/rewards", `[{"reward":"`+mug.ID+`","parameters":{"loyalty":{"points":9}}}]`, `"points":9`)), &made))
	own := "/v1/rewards/" + mug.ID + "/assignments"
	ask(http.MethodGet, own, "", made[0].ID)
	ask(http.MethodGet, own+"/"+made[0].ID, "", `"points":9`)
	ask(http.MethodPut, own+"/"+made[0].ID, price, `"points":30`)
	ask(http.MethodGet, own+"/"+made[0].ID, "", `"points":30`)
	ask(http.MethodDelete, own+"/"+made[0].ID, "", "")
	if status, _ := s.send(http.MethodGet, own+"/"+made[0].ID, "", ""); status != 404 {
		s.Errorf("still assigned: %d", status)
	}

	costs, err := s.c.AssignReward(s.ctx, program, mug.ID, 40)
	s.ok(err)
	one := under + "/rewards/" + costs.ID
	ask(http.MethodGet, one, "", `"points":40`)
	_, err = s.c.UpdateRewardAssignment(s.ctx, program, costs.ID, 50)
	s.ok(err)
	ask(http.MethodGet, one, "", `"points":50`)
	list, err := s.c.RewardAssignments(s.ctx, program, client.Page{})
	s.ok(err)
	for _, path := range []string{"/reward-assignments", "/reward-assignments/" + costs.ID} {
		ask(http.MethodGet, under+path, "", mug.ID)
	}
	ask(http.MethodGet, under+"/reward-assignments/"+costs.ID+"/reward", "", "a blue mug")
	can, err := s.c.MemberRewards(s.ctx, code, client.Page{})
	s.ok(err)
	if len(list.Data) != 1 || len(can.Data) != 1 || can.Data[0].Reward.ID != mug.ID {
		s.Errorf("%+v, %+v", list, can)
	}
	before, err := s.c.Member(s.ctx, "", code)
	s.ok(err)
	first, err := s.c.RedeemReward(s.ctx, code, mug.ID)
	s.ok(err)
	middle, err := s.c.Member(s.ctx, "", code)
	s.ok(err)
	ask(http.MethodPost, under+"/members/"+code+"/redemption", `{"reward":{"id":"`+mug.ID+`"},"metadata":{"for":"her office"}}`, "a blue mug")
	after, err := s.c.Member(s.ctx, "", code)
	s.ok(err)
	if first.Amount.Value != 50 || middle.LoyaltyCard.Balance.Value != before.LoyaltyCard.Balance.Value-50 || after.LoyaltyCard.Balance.Value != middle.LoyaltyCard.Balance.Value-50 {
		s.Errorf("%+v: %+v, %+v, %+v", first, before.LoyaltyCard, middle.LoyaltyCard, after.LoyaltyCard)
	}
	s.ok(s.c.DeleteRewardAssignment(s.ctx, program, costs.ID))
	if status, _ := s.send(http.MethodGet, one, "", ""); status != 404 {
		s.Errorf("still assigned: %d", status)
	}
	s.ok(s.c.DeleteReward(s.ctx, mug.ID))
	_, err = s.c.Reward(s.ctx, mug.ID)
	s.refused(err, wire.KeyNotFound)
}

func exportAmounts() *wire.ExportCreate {
	return &wire.ExportCreate{Parameters: wire.ExportParameters{Fields: []string{"amount"}}}
}

// exported loads the file of an export, which must begin with a text.
func (s *surface) exported(x *wire.Export, err error) func(begin string) {
	s.Helper()
	s.ok(err)
	x, err = s.c.WaitExport(s.ctx, x.ID)
	s.ok(err)
	var file strings.Builder
	s.ok(s.c.Download(s.ctx, x, &file))
	return func(begin string) {
		s.Helper()
		if !strings.HasPrefix(file.String(), begin) {
			s.Errorf("the file is %q, and begins with %q", file.String(), begin)
		}
	}
}
