package loyalty

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// The earnings worker cannot wait for a disabled reward campaign, because that would delay every order.
// It defers such a referral to the program's worker, in a document whose key is the redemption's ID.
// Older nodes read only the checkpoint, whose key is the program's ID.

// deferReferral records that a referral's rewards are still due. The caller holds the order's lock.
func (ly *Loyalty) deferReferral(ctx context.Context, c *core.Call, program *catalog.Campaign, referral *journal.Record) error {
	key := ly.domain.RedemptionID(referral.ID)
	if _, isDeferred := ly.core.Catalog.View().DocumentByRef(program.Project, catalog.DocumentReferral, key); isDeferred {
		return nil
	}

	document := &catalog.PutDocument{Key: key, Campaign: program.Ordinal, Body: json.RawMessage("{}")}
	_, err := ly.core.PutDocument(ctx, c, referralKind, key, document)

	return err
}

// settleDeferredReferrals issues the rewards of a program's deferred referrals. Errors are retryable.
func (ly *Loyalty) settleDeferredReferrals(ctx context.Context, c *core.Call, program *catalog.Campaign) (err error) {
	ly.core.Catalog.View().EachDocument(program.Project, catalog.DocumentReferral, func(d *catalog.Document) {
		if err != nil || d.Campaign != program.Ordinal {
			return
		}

		if referral, isDeferred := ly.core.Secret.ParseID(coupon.PrefixRedemption, d.Key); isDeferred {
			err = ly.settleDeferredReferral(ctx, c, program, referral)
		}
	})

	return err
}

func (ly *Loyalty) settleDeferredReferral(ctx context.Context, c *core.Call, program *catalog.Campaign, id coupon.ID) error {
	referral, err := ly.record(id)
	if err != nil {
		return err
	}

	unlock, err := ly.lockOrder(referral)
	if err != nil {
		return err
	}
	defer unlock()

	err = ly.rewardAndIndex(ctx, c, program, referral)
	if err := ly.abandonedReferrals.skip(err, "failed to issue a referral reward", referral); err != nil {
		return err
	}

	return ly.core.DeleteDocument(ctx, c, referralKind, ly.domain.RedemptionID(id))
}
