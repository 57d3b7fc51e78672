package loyalty

import (
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
)

// A worker settles a record again if its checkpoint was lost, which can be days later after an outage
// or a restore. By then the credit's idempotency key has expired, and the customer may use another
// card. The ledgers therefore decide whether a credit without an order was paid. The key only
// deduplicates recent attempts.

// recentCreditMillis is an age at which a credit's key is far from expiring.
const recentCreditMillis = coupon.KeyMemoryMillis / 2

// hasEarned reports whether an event was credited under a rule: to card, or to another of the
// customer's cards in the program.
func (ly *Loyalty) hasEarned(card *tables.CodeView, event *journal.Record, rule uint32) (bool, error) {
	cards := []*tables.CodeView{card}

	if _, namesCard := event.Card(); !namesCard {
		var err error
		if cards, err = ly.cardsEverHeld(event.Project, card.Campaign, event.Customer); err != nil {
			return false, err
		}
	}

	return ly.hasCredit(cards, event, func(entry *journal.Record) bool {
		earned, ok := entry.Earned()

		return ok && earned.Cause == event.ID && earned.Rule == rule
	})
}

// hasRefereeCredit reports whether a friend was credited for a referral under a source ID. It searches
// every campaign, because the program's reward may have been edited since.
func (ly *Loyalty) hasRefereeCredit(ctx context.Context, referral *journal.Record, source string) (bool, error) {
	if err := ly.customers.AwaitViews(ctx); err != nil {
		return false, err
	}

	cards, err := ly.cardsEverHeld(referral.Project, 0, referral.Customer)
	if err != nil {
		return false, err
	}

	return ly.hasCredit(cards, referral, func(entry *journal.Record) bool {
		isReferralCredit := entry.Kind == journal.KindBalance && string(journal.DetailOf(entry.Details, journal.TagReason)) == reasonReferral

		return isReferralCredit && string(journal.DetailOf(entry.Details, journal.TagSource)) == source
	})
}

// cardsEverHeld is codesOf for cards, including those that were deleted or reassigned.
func (ly *Loyalty) cardsEverHeld(project, campaign uint32, holder coupon.ID) ([]*tables.CodeView, error) {
	codes, err := ly.heldCodes(views.CodeQuery{Project: project, Campaign: campaign, Holder: holder, IncludeFormer: true})

	return slices.DeleteFunc(codes, func(code *tables.CodeView) bool { return !code.IsGift }), err
}

// wasPublished reports whether a reward was published under a source ID. The shard forgets that when the
// code is deleted, and does not compare campaigns with each other. The caller waits for the views.
func (ly *Loyalty) wasPublished(project uint32, channel, source string) (bool, error) {
	page, err := ly.domain.Views.List(views.ListQuery{Kind: views.Publications, Project: project, Name: source, Limit: domain.LedgerScanMax})
	if err != nil {
		return false, err
	}

	for _, ref := range page.Refs {
		var publication journal.Record
		if found, err := domain.Record(ly.core.Shards[ref.Shard], ref.Seq, &publication); !found {
			return false, errors.Join(node.ErrHistory, err)
		}

		if string(journal.DetailOf(publication.Details, journal.TagChannel)) == channel {
			return true, nil
		}
	}

	return false, nil
}

// hasCredit reports whether any card has a matching ledger entry that follows cause. It leaves the
// recent part of a long ledger to the keys, so that a backlog on one card takes linear time.
func (ly *Loyalty) hasCredit(cards []*tables.CodeView, cause *journal.Record, matches func(entry *journal.Record) bool) (bool, error) {
	recentSince := ly.core.Clock.UnixMilli() - recentCreditMillis
	sinceCause := views.ListQuery{Kind: views.Transactions, From: cause.Stamp}

	for _, card := range cards {
		found, scanned := false, 0

		err := ly.domain.EachRecordOf(card, sinceCause, func(entry *journal.Record) bool {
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
