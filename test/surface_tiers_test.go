//go:build e2e

package test

import (
	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// tellTiers lifts Mia into a tier, in which she earns twice as much and pays less, and takes the tier away again.
func tellTiers(s *surface, program, code string) {
	estimate := func() int64 {
		s.Helper()
		got, err := s.c.EstimatePoints(s.ctx, program, &wire.PointsEstimateRequest{Customer: &wire.Customer{SourceID: "mia"}, Order: &wire.Order{Amount: wire.Some[int64](100)}})
		if s.ok(err); !got.Member {
			s.Errorf("%+v is of no member", got)
		}
		return got.Points
	}
	before := estimate() // by the rules that the program has
	rules, err := s.c.CreateEarningRules(s.ctx, program, []wire.EarningRuleCreate{{Loyalty: &wire.EarnedPoints{Type: wire.EarnFixed, Points: wire.Some[int64](7)}}})
	s.ok(err)
	pot, err := s.c.CreateReward(s.ctx, &wire.RewardPut{Name: "a mug for regulars", Parameters: &wire.RewardParameters{Product: &wire.RewardProduct{ID: "blue-mug"}}})
	s.ok(err)
	if status, body := s.send("POST", "/v1/loyalties/"+program+"/rewards", "application/json", `[{"reward":"`+pot.ID+`","parameters":{"loyalty":{"points":80}}}]`); status != 200 {
		s.Fatalf("%d %s", status, body)
	}
	earns := func(more int64) {
		s.Helper()
		if got := estimate(); got != before+more {
			s.Errorf("%d points, want %d", got, before+more)
		}
	}
	earns(7)
	made, err := s.c.CreateLoyaltyTiers(s.ctx, program, []wire.LoyaltyTierCreate{{Name: "regulars", Points: wire.TierPoints{From: wire.Some[int64](0)},
		EarningRules: wire.Raw(`{"` + rules[0].ID + `":{"type":"MULTIPLY","multiplier":2}}`), Rewards: wire.Raw(`{"` + pot.ID + `":{"type":"CUSTOM","points":30}}`)}})
	s.ok(err)
	id := made[0].ID
	earns(14)
	one, err := s.c.LoyaltyTier(s.ctx, program, id)
	s.ok(err)
	all, err := s.c.LoyaltyTiers(s.ctx, program, client.Page{})
	s.ok(err)
	hers, err := s.c.MemberTiers(s.ctx, code)
	if s.ok(err); one.Name != "regulars" || all.Total != 1 || hers.Total != 1 || hers.Data[0].ID != id {
		s.Errorf("%+v, %+v, %+v", one, all, hers)
	}
	earning, err := s.c.TierEarningRules(s.ctx, program, id, client.Page{Limit: 1})
	s.ok(err)
	rewards, err := s.c.TierRewards(s.ctx, program, id, client.Page{Limit: 1})
	if s.ok(err); earning.Data[0].Loyalty.Points.Value != 14 || rewards.Data[0].Assignment.Parameters.Loyalty.Points.Value != 30 {
		s.Errorf("%+v, %+v", earning, rewards)
	}
	s.ok(s.c.DeleteLoyaltyTier(s.ctx, program, id))
	_, err = s.c.LoyaltyTier(s.ctx, program, id)
	s.refused(err, wire.KeyNotFound)
	earns(7)
}
