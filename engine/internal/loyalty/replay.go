package loyalty

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
)

// A worker settles a record again if its checkpoint was lost, which can be days later after an outage
// or a restore. By then the credit's idempotency key has expired, and the customer may use another
// card. The ledgers therefore decide whether a credit without an order was paid. The key only
// deduplicates recent attempts.

// recentCreditMillis is an age at which a credit's key is far from expiring.
const recentCreditMillis = coupon.KeyMemoryMillis / 2

// hasEarned reports whether an event was credited under a rule: to card, or to another of the
// customer's cards in the program.
func (ly *Loyalty) hasEarned(card *shard.CodeView, event *shard.Record, rule uint32) (bool, error) {
	cards := []*shard.CodeView{card}

	if _, namesCard := event.Card(); !namesCard {
		var err error
		if cards, err = ly.codesOf(event.Project, card.Campaign, event.Customer); err != nil {
			return false, err
		}
	}

	return ly.hasCredit(cards, event, func(entry *shard.Record) bool {
		earned, ok := entry.Earned()

		return ok && earned.Cause == event.ID && earned.Rule == rule
	})
}

// hasRefereeCredit reports whether a friend was credited for a referral under a source ID. It searches
// every campaign, because the program's reward may have been edited since.
func (ly *Loyalty) hasRefereeCredit(ctx context.Context, referral *shard.Record, source string) (bool, error) {
	if err := ly.customers.AwaitViews(ctx); err != nil {
		return false, err
	}

	codes, err := ly.codesOf(referral.Project, 0, referral.Customer)
	if err != nil {
		return false, err
	}
	cards := slices.DeleteFunc(codes, func(code *shard.CodeView) bool { return !code.IsGift })

	return ly.hasCredit(cards, referral, func(entry *shard.Record) bool {
		isReferralCredit := entry.Kind == shard.KindBalance && string(shard.DetailOf(entry.Details, shard.TagReason)) == reasonReferral

		return isReferralCredit && string(shard.DetailOf(entry.Details, shard.TagSource)) == source
	})
}

// hasCredit reports whether any card has a matching ledger entry that follows cause. It leaves the
// recent part of a long ledger to the keys, so that a backlog on one card takes linear time.
func (ly *Loyalty) hasCredit(cards []*shard.CodeView, cause *shard.Record, matches func(entry *shard.Record) bool) (bool, error) {
	recentSince := ly.core.Clock.UnixMilli() - recentCreditMillis
	sinceCause := views.ListQuery{Kind: views.Transactions, From: cause.Stamp}

	for _, card := range cards {
		found, scanned := false, 0

		err := ly.domain.EachRecordOf(card, sinceCause, func(entry *shard.Record) bool {
			found = matches(entry)
			scanned++
			restHasKeys := scanned >= domain.LedgerScanMax && entry.Stamp >= recentSince

			return !found && !restHasKeys
		})
		if found || err != nil {
			return found, err
		}
	}

	return false, nil
}
