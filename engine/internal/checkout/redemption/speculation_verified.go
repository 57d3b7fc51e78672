package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// verifiedState is all that a speculation may read from a shard. If one of these results is out of date,
// the shard rejects or replays the command. Package internal/dev/lint follows every call of a speculation,
// and reports other reads of a shard, its archive or the views.
type verifiedState interface {
	// Codes and limits. Apply repeats their checks, and compares the terms and the time.
	Look(q *shard.Query, l *shard.Look)
	Lookup(q *shard.Query, l *shard.Look) error
	MayBeRetired(q *shard.Query) bool
	CodeID(slot uint16, ordinal uint32) coupon.ID
	LookTakes(dst []shard.MeterView, campaign uint32, takes []shard.Take, customer coupon.ID, session coupon.Hash) []shard.MeterView
	Now() int64

	// Reservations. Apply counts them again, and compares the quote.
	OpenReservations(customer coupon.ID, session coupon.Hash) int64
	Quote(session coupon.Hash) (quote []byte, reserved bool)
	MultiCaptureUntil(session coupon.Hash) int64

	// The customer's identity. Apply follows merges, and detects a creation or an erasure.
	CustomerBySource(source coupon.Hash) (coupon.ID, bool)
	CustomerProject(id coupon.ID) (project uint32, ok bool)
	Named(name coupon.Hash) shard.Known
	Known(id coupon.ID) shard.Known
	Lead(id coupon.ID) coupon.ID
	Apart(customer coupon.ID, guests []coupon.ID) []coupon.ID

	// The absence of a receipt. Apply looks for it again.
	OrderReceipt(slot uint16, name uint64, key coupon.Hash, rec *journal.Record) bool
	HasArchivedKeys() bool

	// The absence of an order or an order history. Apply compares these bounds with Header.Seen.
	LastSeq() uint64
	Written(project uint32, name []byte) uint64
	Paid(project uint32, name []byte) uint64
	Newest(customer coupon.ID) uint64
	NewestReduction(customer coupon.ID) uint64
	HasCancelled() bool
	MaybeCancelled(project uint32, name []byte) (seq uint64, maybe bool)
}

func (ld *loader) verified() verifiedState { return ld.Group.State }

// isVerifiedByCommit reports whether the shard's checks cover the whole result. The shard verifies that a
// command takes no more than is available, but not that it was right to take less.
func (co *checkout) isVerifiedByCommit() bool {
	for _, p := range co.result.Sequence {
		isCard := p.Look.View.IsGift

		// Like any result that bypasses the log, a decline or a balance must come from a single state.
		showsState := p.Check.Refuses || p.Units.Partial || co.quote && isCard
		isWholeDiscount := p.Skip == "" && !isCard

		if showsState || co.isSpeculating() && !isWholeDiscount {
			return false
		}
	}

	return !co.automatic.enabled
}

// namesVerifiableCodes reports whether the shard can verify which codes the request applies, and in which
// order. It compares neither the text that led to a lookalike, nor the category of a code.
func (ld *loader) namesVerifiableCodes() bool {
	for i := range ld.requested {
		if !domain.IsPlain(ld.requested[i].ID) {
			return false
		}
	}

	return len(ld.requested) == 1 || !ld.restrictsStacking() && ld.rules.SortingRule != wire.SortCategory
}
