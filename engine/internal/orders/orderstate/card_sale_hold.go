package orderstate

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A paying quote holds its gift cards' share of the seller's daily limit, so that its payment can be
// recorded. The hold is written after the reservation and counts only while the shard has that
// reservation. Releasing, replacing or expiring the session therefore needs no second write.

// holdsMax keeps a seller's document below catalog.RawBytesMax.
const holdsMax = 180

// cardHold is the share of one quote. Its fields are stored in this order, with fixed sizes.
type cardHold struct {
	Session coupon.Hash
	Order   uint64 // the fingerprint of its number, or 0 if it has none
	Amount  int64
	Until   int64  // Unix milliseconds
	Quote   uint32 // with Until, identifies the session's reservation

	// IsRedeemed keeps the hold until it expires, although the session has no reservation. The order is
	// redeemed, and its payment follows.
	IsRedeemed bool
}

func decodeHolds(encoded []byte) ([]cardHold, error) {
	holds := make([]cardHold, len(encoded)/binary.Size(cardHold{}))
	_, err := binary.Decode(encoded, binary.LittleEndian, holds)

	return holds, err
}

// QuotedCards is the value of the gift cards in a paying quote.
type QuotedCards struct {
	Session coupon.Hash
	Order   string // the number, or ""
	Amount  int64
	Until   int64 // the session's expiration, in Unix milliseconds

	// IsRedeemed is set if the quote reserved nothing, because its order has redeemed its offers.
	IsRedeemed bool
}

// HoldCards holds the cards of a quote whose reservation is committed. It fails like ChargeSalesLimit.
func (svc *Service) HoldCards(ctx context.Context, c *core.Call, p *catalog.Project, g *core.ShardGroup, quoted QuotedCards) error {

	quote, _ := g.State.Quote(quoted.Session)
	hold := cardHold{
		Session: quoted.Session, Order: svc.orderMark([]byte(quoted.Order)), Amount: quoted.Amount,
		Until: quoted.Until, Quote: uint32(shard.QuoteDigest(quote)), IsRedeemed: quoted.IsRedeemed,
	}

	return svc.editSales(ctx, c, p, func(sales *sellerSales) (isChanged bool, err error) {
		if err := svc.admitSale(ctx, c, p, sales, hold); err != nil {
			return false, err
		}

		if len(sales.holds) >= holdsMax {
			return false, core.Fail(c, wire.KeyCapacity, fmt.Sprintf("This key already has %d open quotes with gift cards; try again later", holdsMax))
		}

		sales.holds = append(sales.holds, hold)

		return true, nil
	})
}

// KeepHold precedes a redemption that consumes a session without marking its order as paid.
func (svc *Service) KeepHold(ctx context.Context, c *core.Call, p *catalog.Project, session coupon.Hash, order []byte) error {
	if sellsFreely(c) {
		return nil
	}

	return svc.editSales(ctx, c, p, func(sales *sellerSales) (isChanged bool, err error) {
		i := slices.IndexFunc(sales.holds, func(h cardHold) bool { return h.Session == session && !h.IsRedeemed && svc.isOpen(h) })
		if i < 0 {
			return false, nil
		}

		sales.holds[i].IsRedeemed, sales.holds[i].Order = true, svc.orderMark(order)

		return true, nil
	})
}

func (svc *Service) orderMark(name []byte) uint64 {
	if wire.Unnamed(string(name)) {
		return 0
	}

	return svc.core.FingerprintOf(OpOrder, name)
}

// isOfSameSale reports whether two holds have the same session or order.
func (h cardHold) isOfSameSale(other cardHold) bool {
	return !h.Session.IsZero() && h.Session == other.Session || h.Order != 0 && h.Order == other.Order
}

// dropEndedHolds removes the holds whose quotes have ended.
func (svc *Service) dropEndedHolds(ctx context.Context, c *core.Call, sales *sellerSales) error {
	hasEnded := func(h cardHold) bool { return !svc.isOpen(h) }
	if !slices.ContainsFunc(sales.holds, hasEnded) {
		return nil
	}

	// This node may have applied a hold before its reservation.
	for _, g := range svc.core.Shards {
		if _, err := g.Log.ReadIndex(ctx); err != nil {
			return core.Replication(c, err)
		}
	}

	sales.holds = slices.DeleteFunc(sales.holds, hasEnded)

	return nil
}

// isOpen reports whether a hold counts, according to this node's state.
func (svc *Service) isOpen(h cardHold) bool {
	if h.Until <= svc.core.Clock.UnixMilli() {
		return false
	}

	return h.IsRedeemed || slices.ContainsFunc(svc.core.Shards, func(g *core.ShardGroup) bool {
		var reservation shard.ReservationView
		if !g.State.Reservation(h.Session, &reservation) || reservation.Until != h.Until {
			return false
		}

		quote, _ := g.State.Quote(h.Session)

		return uint32(shard.QuoteDigest(quote)) == h.Quote
	})
}
