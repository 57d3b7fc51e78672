package loyalty

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

// plainOrder is an order with one request, which was at most paid as it was redeemed. Nothing of it was
// changed or reversed. Most orders are plain, and their stored fields show it without decoding any lines.
type plainOrder struct {
	request   *journal.Record // as stored
	campaigns []uint32        // of its redemptions
	rules     []uint32        // under which it has earned
}

// readPlainOrder returns the order of a stored request or write, or nil unless it is plain.
func (ly *Loyalty) readPlainOrder(rec *journal.Record, found views.OrderRecords) (*plainOrder, error) {
	// The views omit the first request of an order without a source ID.
	isListed := journal.HasField(rec.Details, journal.TagOrderSource) && len(found.Redemptions) > 0
	if !isListed {
		return nil, nil
	}

	o, err := ly.readOnlyRequest(found.Redemptions)
	if o == nil || err != nil {
		return nil, err
	}

	if isPlain, err := ly.hasPlainWrites(o.request, rec, found.Sale); !isPlain {
		return nil, err
	}

	if isReversed, err := ly.hasReversal(o.request); isReversed || err != nil {
		return nil, err
	}

	return ly.withFullCredits(o, found.Earned)
}

// readOnlyRequest returns nil if the redemptions belong to several requests, or to an import or a change.
func (ly *Loyalty) readOnlyRequest(redemptions []views.Ref) (*plainOrder, error) {
	o := &plainOrder{campaigns: make([]uint32, 0, len(redemptions))}

	first, err := follower.Stored(ly.core, redemptions[0])
	if err != nil {
		return nil, err
	}

	if o.request, err = follower.OrderHead(ly.core, first); err != nil {
		return nil, err
	}

	var scanner domain.RecordScanner

	for _, ref := range redemptions {
		redemption, err := follower.Scan(&scanner, ly.core, ref)
		if err != nil || redemption.OrderID() != o.request.ID {
			return nil, err
		}

		o.campaigns = append(o.campaigns, redemption.Campaign)
	}

	if o.request.IsPast() || orderstate.IsChange(o.request) {
		return nil, nil
	}

	return o, nil
}

// hasPlainWrites reports whether the latest write, if any, only pays the request, and rec is one of the two.
func (ly *Loyalty) hasPlainWrites(request, rec *journal.Record, latest views.Ref) (bool, error) {
	if latest == (views.Ref{}) {
		return rec.ID == request.ID, nil
	}

	sale, err := follower.Stored(ly.core, latest)
	if err != nil {
		return false, err
	}

	followsRequest := sale.OrderID() == request.ID && sale.Seq > request.Seq
	isSamePurchase := sale.Order == request.Order && sale.Customer == request.Customer
	isEither := rec.ID == request.ID || rec.ID == sale.ID

	return isFirstPayment(sale) && followsRequest && isSamePurchase && isEither, nil
}

func isFirstPayment(rec *journal.Record) bool {
	return rec.Kind == journal.KindSale && rec.Uses > 0 && !rec.Before().Settled && !rec.IsPast() && !orderstate.IsChange(rec)
}

// hasReversal reports whether a request has a return, or any of its redemptions a rollback.
func (ly *Loyalty) hasReversal(request *journal.Record) (bool, error) {
	g := ly.core.ShardOf(request.ID.Slot)

	var reversal journal.Record
	for _, member := range request.Members() {
		if found, err := g.NewestReversal(journal.KindRollback, member, request.Seq, &reversal); found || err != nil {
			return found, err
		}
	}

	return g.NewestReversal(journal.KindReturn, request.ID, request.Seq, &reversal)
}

// withFullCredits adds the rules of an order's ledger entries. It returns nil unless each entry is the
// only one of its rule, and credits the whole amount.
func (ly *Loyalty) withFullCredits(o *plainOrder, entries []views.Ref) (*plainOrder, error) {
	for _, ref := range entries {
		rec, err := follower.Stored(ly.core, ref)
		if err != nil {
			return nil, err
		}

		entry, isEarned := rec.Earned()
		isFull := isEarned && entry.Of == o.request.Order && entry.Stands == entry.First
		if !isFull || slices.Contains(o.rules, entry.Rule) {
			return nil, nil
		}

		o.rules = append(o.rules, entry.Rule)
	}

	return o, nil
}

// paysPlainOrder reports whether a record is the payment of a recent plain order, which cannot cause debt.
// It does not wait for the views to commit.
func (ly *Loyalty) paysPlainOrder(ctx context.Context, g *core.ShardGroup, seq uint64) (bool, error) {
	var rec journal.Record
	if ok, err := domain.StoredRecord(g, seq, &rec); !ok || !isFirstPayment(&rec) {
		return false, err
	}

	found, isRecent := ly.domain.Views.RecentOrder(ctx, rec.Project, rec.OrderName(), seq)
	if !isRecent {
		return false, nil
	}

	o, err := ly.readPlainOrder(&rec, found)

	return o != nil, err
}
