package loyalty

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// The referral worker reads each program's redemptions and conversion events from the views and
// settles them idempotently. Its checkpoint is a campaign document.

var referralKind = core.DocumentKind{Kind: catalog.DocumentReferral, Name: "referral", Op: core.OpReferral, Invalid: wire.KeyInvalidPayload}

type referralCheckpoint struct {
	After []byte `json:"after"` // views.Position of the last redemption or rollback that was settled
}

const (
	referralPollInterval = time.Second
	// referralBatchSize is the number of records per checkpoint.
	referralBatchSize = 100
	referralChannel   = "REFERRAL"
)

func (ly *Loyalty) runReferrals(ctx context.Context) {
	t := time.NewTicker(referralPollInterval)
	defer t.Stop()
	for seen, programs := uint64(0), []*catalog.Campaign(nil); ; {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		if v := ly.core.Catalog.View(); v.Index() != seen {
			seen, programs = v.Index(), referralPrograms(v)
		}
		for _, c := range programs {
			if err := ly.settleReferrals(ctx, c); err != nil && ctx.Err() == nil {
				if _, due := ly.core.LogLimiter.Due("referral", time.Now()); due {
					ly.core.Log.Warn("referral rewards delayed", "campaign", c.ID, "error", err)
				}
			}
		}
	}
}

// referralPrograms returns the campaigns with referral rewards.
func referralPrograms(v catalog.View) (all []*catalog.Campaign) {
	for _, p := range v.Projects() {
		for c := range v.CodeCampaigns(p.Ordinal) {
			if program := domain.ReferralProgramOf(c); program != nil && (program.ReferrerReward != nil || program.RefereeReward != nil) {
				all = append(all, c)
			}
		}
	}
	return all
}

// settleReferrals settles everything that is due in a referral program. Errors are retryable.
func (ly *Loyalty) settleReferrals(ctx context.Context, campaign *catalog.Campaign) error {
	ly.referrals.Lock()
	defer ly.referrals.Unlock()
	c := core.SystemCall(campaign.Project)
	if err := ly.followOrders(ctx, &c); err != nil { // cancellations also revoke rewards
		return err
	}

	return errors.Join(ly.settleNewReferrals(ctx, c, campaign), ly.settleDeferredReferrals(ctx, &c, campaign))
}

// settleNewReferrals settles a campaign's referrals and rollbacks since its checkpoint.
func (ly *Loyalty) settleNewReferrals(ctx context.Context, c core.Call, campaign *catalog.Campaign) error {
	for {
		var at referralCheckpoint
		d, ok := ly.core.Catalog.View().DocumentByRef(campaign.Project, catalog.DocumentReferral, campaign.ID)
		if ok {
			if err := json.Unmarshal(d.Body, &at); err != nil {
				return err
			}
		}
		q := views.ListQuery{Kind: views.Referrals, Project: campaign.Project, Campaign: campaign.Ordinal, Limit: referralBatchSize}
		q.After, _ = views.ParsePosition(at.After)
		page, err := ly.domain.Views.List(q)
		if err != nil || len(page.Refs) == 0 {
			return err
		}
		settled := 0
		for _, ref := range page.Refs {
			g := ly.core.Shards[ref.Shard]
			var rec shard.Record
			if ok, err := domain.Record(g, ref.Seq, &rec); !ok {
				return domain.HistoryError(&c, err)
			}
			if len(ly.core.Shards) > 1 && rec.Stamp >= page.AsOf {
				break // another shard may have earlier records
			}
			settled++
			if err := ly.settleReferral(ctx, &c, campaign, g, &rec); err != nil && !domain.IsPermanentError(err) {
				return err
			} else if err != nil {
				ly.core.Log.Warn("failed to issue a referral reward", "record", rec.Seq, "error", err)
			}
		}
		if settled == 0 {
			return nil
		}
		at.After = page.At[settled-1][:]
		if err := ly.saveReferralCheckpoint(ctx, &c, campaign, d, at); err != nil {
			return err
		}
	}
}

// saveReferralCheckpoint replaces a program's checkpoint. previous is nil for the first.
func (ly *Loyalty) saveReferralCheckpoint(ctx context.Context, c *core.Call, campaign *catalog.Campaign, previous *catalog.Document, at referralCheckpoint) error {
	body, err := json.Marshal(&at)
	if err != nil {
		return err
	}

	put := &catalog.PutDocument{Key: campaign.ID, Campaign: campaign.Ordinal, Body: body}
	if previous != nil {
		put.Document, put.Basis = previous.Ordinal, previous.Version
	}

	_, err = ly.core.PutDocument(ctx, c, referralKind, at, put)

	return err
}
