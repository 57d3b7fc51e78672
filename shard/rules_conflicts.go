package shard

import (
	"bytes"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// conflictGuards decides whether state that the engine derives from the journal may have changed
// after the record that a command has seen; see tables.Conflicts. A command that has not seen all
// archived records always conflicts.
type conflictGuards struct {
	conflicts *tables.Conflicts
	customers *tables.Customers
	journal   *tables.Journal
}

// hasSeen reports whether a read up to the record seen includes a change at or before newest.
func (g *conflictGuards) hasSeen(seen, newest uint64) bool {
	return seen >= g.journal.Archived() && seen >= newest
}

// earningsUnchanged reports whether the card's earnings are unchanged since h.Seen, or the command does
// not depend on them.
func (g *conflictGuards) earningsUnchanged(h *Header, card journal.CodePlace, details []byte) bool {
	dependsOnEarnings := h.Flags&FlagPast != 0 && journal.HasField(details, journal.TagEarned)
	return !dependsOnEarnings || g.hasSeen(h.Seen, g.conflicts.OfEarnings(card))
}

// orderHistoryHolds reports whether the order history is known to support a command's evaluation.
func (g *conflictGuards) orderHistoryHolds(h *Header, customer coupon.ID) bool {
	if h.HistoryMayGrow {
		return g.hasSeen(h.Seen, g.newestReduction(customer))
	}

	return g.hasSeen(h.Seen, g.newestChange(customer))
}

// newestChange implements Shard.Newest. It is safe for concurrent use.
func (g *conflictGuards) newestChange(customer coupon.ID) (seq uint64) {
	if customer == (coupon.ID{}) {
		return 0
	}

	for _, id := range g.customers.IDs(customer) {
		seq = max(seq, g.conflicts.OfCustomer(id))
	}

	return seq
}

// newestReduction implements Shard.NewestReduction. It is safe for concurrent use.
func (g *conflictGuards) newestReduction(customer coupon.ID) (seq uint64) {
	for _, id := range g.customers.IDs(customer) {
		seq = max(seq, g.conflicts.OfReductions(id))
	}

	// Both are upper bounds, and the larger table has fewer collisions.
	return min(seq, g.newestChange(customer))
}

// orderUnchanged reports whether the order has not been updated since seen.
func (g *conflictGuards) orderUnchanged(seen uint64, project uint32, name []byte) bool {
	return g.hasSeen(seen, g.conflicts.OfOrder(project, name))
}

// saleUnchanged is orderUnchanged for a sale. A new, unnamed order cannot conflict.
func (g *conflictGuards) saleUnchanged(seen uint64, rec *journal.Record) bool {
	if rec.Ref == (coupon.ID{}) && !journal.HasField(rec.Details, journal.TagOrderSource) && !journal.HasField(rec.Details, journal.TagOrderName) {
		return true
	}

	return g.orderUnchanged(seen, rec.Project, rec.OrderName())
}

// redeemedOrderUnchanged is orderUnchanged for the order that a redemption is for.
func (g *conflictGuards) redeemedOrderUnchanged(seen uint64, project uint32, details []byte) bool {
	number := journal.DetailOf(details, journal.TagOrderSource)
	return len(number) == 0 || g.orderUnchanged(seen, project, number)
}

// paymentsUnchanged reports whether nothing was redeemed on the order since a record.
func (g *conflictGuards) paymentsUnchanged(seen uint64, project uint32, details []byte) bool {
	number := journal.DetailOf(details, journal.TagOrderSource)
	return len(number) == 0 || g.hasSeen(seen, g.conflicts.Paid(project, number))
}

// isRefundOutdated reports whether a command's refund may miss a record that followed seen. The rollback of a
// code refunds no cash, whatever has happened to the order.
func (g *conflictGuards) isRefundOutdated(seen uint64, redemption *journal.Record, details []byte) bool {
	order, isStated := journal.RefundedOrder(details)
	if !isStated || journal.HasField(details, journal.TagKeepsSale) {
		return false
	}

	isUpdated := !g.hasSeen(seen, g.conflicts.OfRefundedOrder(redemption.Project, order))

	return isUpdated || !g.paymentsUnchanged(seen, redemption.Project, redemption.Details)
}

// redeemedSince reports whether the order of sale may have been redeemed on or changed after the
// record seen.
func (g *conflictGuards) redeemedSince(seen uint64, sale *journal.Record) bool {
	if journal.HasField(sale.Details, journal.TagOrderSource) {
		return !g.paymentsUnchanged(seen, sale.Project, sale.Details)
	}

	// An order without a source ID is not indexed, but only a change can redeem on it again.
	return sale.Ref != (coupon.ID{}) && g.changedSince(seen, sale.Project, sale.OrderName())
}

// changedSince scans the records after seen for a change of the named order. It reports true if
// there are too many to scan.
func (g *conflictGuards) changedSince(seen uint64, project uint32, name []byte) bool {
	const scanMax = 1 << 14
	last := g.journal.Last()

	if seen < g.journal.Archived() || last > seen+scanMax {
		return true
	}

	var rec journal.Record
	for seq := seen + 1; seq <= last; seq++ {
		f := g.journal.Get(seq)
		if f.Kind() == journal.KindOrder && journal.DecodeRecord(f, &rec) == nil && rec.Project == project && bytes.Equal(journal.DetailOf(rec.Details, journal.TagOrderName), name) {
			return true
		}
	}

	return false
}
