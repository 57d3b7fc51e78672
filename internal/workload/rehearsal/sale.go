package rehearsal

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

// Choice names a sale. It has either a campaign or a plan.
type Choice struct {
	Campaign string // name or ID
	// Plan is the path of a plan's file, or the ID of a stored plan. PlanMap has the file's mapping entries.
	Plan    string
	PlanMap []string
}

// Sale is a campaign, or the promotions of a plan.
type Sale struct {
	Name string
	// Notes describe how the copy differs from the shop.
	Notes []string

	campaigns []campaign
}

type campaign struct {
	*wire.Campaign
	tiers []wire.PromotionTier // enabled ones
}

func (c *campaign) isPromotion() bool { return c.CampaignType == wire.CampaignPromotion }

func (s *Sale) note(format string, args ...any) {
	s.Notes = append(s.Notes, fmt.Sprintf(format, args...))
}

// Open enables a sale, and lifts its opening hours. It leaves its dates as they are; see Start.
func Open(ctx context.Context, api *client.Client, choice Choice) (*Sale, error) {
	sale := new(Sale)

	var (
		ids []string
		err error
	)

	if choice.Plan != "" {
		ids, err = sale.applyPlan(ctx, api, choice)
	} else {
		ids, err = sale.enableCampaign(ctx, api, choice.Campaign)
	}

	if err != nil {
		return nil, err
	}

	sale.campaigns = make([]campaign, len(ids))

	err = shopload.InParallel(len(ids), func(i int) error { return sale.campaigns[i].read(ctx, api, ids[i]) })
	if err != nil {
		return nil, err
	}

	return sale, sale.liftSchedules(ctx, api)
}

func (s *Sale) enableCampaign(ctx context.Context, api *client.Client, ref string) (ids []string, err error) {
	found, err := api.Campaign(ctx, ref)

	switch {
	case client.IsNotFound(err):
		return nil, fmt.Errorf("the project has no campaign with the name or ID %q. Check its spelling and case, or take a newer backup", ref)
	case err != nil:
		return nil, err
	case found.CampaignType == wire.CampaignLoyaltyProgram:
		return nil, errors.New("a loyalty program is not a sale. Rehearse a campaign or plan; the points of its orders are audited with it")
	}

	s.Name = found.Name

	if !found.Active {
		if _, err := api.EnableCampaign(ctx, found.ID); err != nil {
			return nil, fmt.Errorf("enable %s: %w", found.Name, err)
		}

		s.note("%s is a draft or disabled, and was enabled in the copy", found.Name)
	}

	return []string{found.ID}, nil
}

func (c *campaign) read(ctx context.Context, api *client.Client, id string) (err error) {
	if c.Campaign, err = api.Campaign(ctx, id); err != nil || !c.isPromotion() {
		return err
	}

	tiers, err := api.CampaignTiers(ctx, id)
	if err != nil {
		return err
	}

	for _, tier := range tiers.Data {
		if tier.Active {
			c.tiers = append(c.tiers, tier)
		}
	}

	return nil
}

// liftSchedules removes the hours, weekdays and recurring windows of the sale.
func (s *Sale) liftSchedules(ctx context.Context, api *client.Client) error {
	window, days, hours := wire.Cleared[wire.ValidityTimeframe](), wire.Cleared[[]int64](), wire.Cleared[wire.ValidityHours]()
	hasLifted := false

	for _, c := range s.campaigns {
		if hasSchedule(c.Schedule) {
			update := &wire.CampaignUpdate{ValidityTimeframe: window, ValidityDayOfWeek: days, ValidityHours: hours}
			if _, err := api.UpdateCampaign(ctx, c.ID, update); err != nil {
				return fmt.Errorf("lift the hours of %s: %w", c.Name, err)
			}

			hasLifted = true
		}

		for _, tier := range c.tiers {
			if !hasSchedule(tier.Schedule) {
				continue
			}

			update := &wire.PromotionTierUpdate{ValidityTimeframe: window, ValidityDayOfWeek: days, ValidityHours: hours}
			if _, err := api.UpdatePromotionTier(ctx, tier.ID, update); err != nil {
				return fmt.Errorf("lift the hours of %s: %w", tier.Name, err)
			}

			hasLifted = true
		}
	}

	if hasLifted {
		s.note("the sale's hours and weekdays were lifted in the copy")
	}

	return nil
}

func hasSchedule(s wire.Schedule) bool {
	return s.ValidityTimeframe != nil || s.ValidityHours != nil || len(s.ValidityDayOfWeek) > 0
}

// period is the time in which an offer runs. A zero end is none.
type period struct{ start, end wire.Time }

func (p period) contains(at wire.Time) bool { return p.start <= at && (p.end == 0 || at < p.end) }

func (s *Sale) periods() (all []period) {
	for _, c := range s.campaigns {
		if !c.isPromotion() {
			all = append(all, period{c.StartDate, c.ExpirationDate})
		}

		for _, tier := range c.tiers {
			p := period{max(c.StartDate, tier.StartDate), c.ExpirationDate}
			if p.end == 0 || tier.ExpirationDate != 0 && tier.ExpirationDate < p.end {
				p.end = tier.ExpirationDate
			}

			all = append(all, p)
		}
	}

	return all
}

// Start returns the earliest time, from now on, at which most of the sale's offers run.
func (s *Sale) Start(now time.Time) (time.Time, error) {
	periods := s.periods()

	var (
		best     wire.Time
		mostOpen int
		tried    = map[wire.Time]bool{}
	)

	for _, candidate := range periods {
		at := max(candidate.start, wire.Time(now.UnixMilli()))
		if tried[at] {
			continue
		}

		tried[at] = true
		open := 0

		for _, p := range periods {
			if p.contains(at) {
				open++
			}
		}

		if open > mostOpen || open == mostOpen && at < best {
			best, mostOpen = at, open
		}
	}

	if mostOpen == 0 {
		return time.Time{}, fmt.Errorf("%s has ended, or has no enabled offer", s.Name)
	}

	return time.UnixMilli(int64(best)), nil
}
