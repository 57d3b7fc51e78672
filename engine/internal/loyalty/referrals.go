package loyalty

import (
	"context"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// The referral worker reads each program's redemptions and conversion events from the views and
// settles them idempotently. Its checkpoint is a campaign document.

var referralKind = core.DocumentKind{Kind: catalog.DocumentReferral, Name: "referral", Op: core.OpReferral, Invalid: wire.KeyInvalidPayload}

const (
	referralPollInterval = time.Second
	referralChannel      = "REFERRAL"
)

func (ly *Loyalty) newReferralsGroup() *follower.Group {
	return follower.NewGroup(ly.core, follower.GroupConfig{
		Name:     "referrals",
		Interval: referralPollInterval,
		Scopes: func(v catalog.View) (programs []uint32) {
			for _, program := range referralPrograms(v) {
				programs = append(programs, program.Ordinal)
			}

			return programs
		},
		NewWorker: func(v catalog.View, program uint32) follower.Worker { return ly.referralWorker(v.Campaign(program)) },
	})
}

// Referrals returns the workers that issue referral rewards.
func (ly *Loyalty) Referrals() *follower.Group { return ly.referrals }

// referralPrograms returns the campaigns with referral rewards.
func referralPrograms(v catalog.View) (all []*catalog.Campaign) {
	for _, p := range v.Projects() {
		for c := range v.CodeCampaigns(p.Ordinal) {
			if hasReferralRewards(c) {
				all = append(all, c)
			}
		}
	}
	return all
}

// referralWorker returns the worker that settles everything that is due in a program.
func (ly *Loyalty) referralWorker(program *catalog.Campaign) follower.Worker {
	f := follower.New(ly.core, &referralCursor{ly: ly, program: program}, ly.referralConsumer(program.Ordinal))

	round := func(ctx context.Context) error {
		current := ly.activeProgram(program.Ordinal)
		if current == nil {
			return nil
		}

		c := core.SystemCall(program.Project)
		if err := ly.followOrders(ctx, &c); err != nil { // cancellations also revoke rewards
			return err
		}

		return errors.Join(f.Round(ctx), ly.settleDeferredReferrals(ctx, &c, current))
	}

	return follower.Worker{ID: program.ID, Round: round, Followers: []*follower.Follower{f}}
}

func (ly *Loyalty) referralConsumer(program uint32) follower.Consumer {
	return follower.Consumer{
		Wants: func(rec *journal.Record) bool { return !rec.IsPast() }, // historical redemptions are not rewarded
		Sync:  ly.customers.AwaitViews,
		Keys:  ly.referralKeys,
		Handle: func(ctx context.Context, rec *journal.Record) error {
			return ly.settleStoredReferral(ctx, program, rec)
		},
	}
}

// activeProgram returns a program's current version, or nil if it was deleted or has no rewards.
func (ly *Loyalty) activeProgram(ordinal uint32) *catalog.Campaign {
	campaign := ly.core.Catalog.View().Campaign(ordinal)
	if !hasReferralRewards(campaign) || campaign.Deleted != 0 {
		return nil
	}

	return campaign
}

func hasReferralRewards(campaign *catalog.Campaign) bool {
	program := domain.ReferralProgramOf(campaign)

	return program != nil && (program.ReferrerReward != nil || program.RefereeReward != nil)
}

// settleStoredReferral settles a stored record of a program. An error is temporary.
func (ly *Loyalty) settleStoredReferral(ctx context.Context, program uint32, stored *journal.Record) error {
	campaign := ly.activeProgram(program)
	if campaign == nil {
		return follower.ErrLater // the worker is about to stop
	}

	rec, err := ly.record(stored.ID)
	if err != nil {
		return err
	}

	c := core.SystemCall(rec.Project)

	err = ly.settleReferral(ctx, &c, campaign, ly.core.ShardOf(rec.ID.Slot), rec)

	return ly.abandonedReferrals.skip(err, "failed to issue a referral reward", rec)
}
