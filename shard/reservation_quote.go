package shard

import (
	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// quoteBytesMax bounds Order.Quote. The engine's limit on a whole command is no larger.
const quoteBytesMax = 1 << 20

// Quote returns the quote of a session, and whether the session has a reservation at all. The caller
// must not modify the quote.
func (s *Shard) Quote(session coupon.Hash) (quote []byte, reserved bool) {
	s.meta.RLock()
	defer s.meta.RUnlock()

	res := s.reservations.byName[session]
	if res == nil {
		return nil, false
	}

	return res.quote, true
}

// QuoteDigest returns the value for Order.QuoteSeen, which is 0 only without a quote.
func QuoteDigest(quote []byte) uint64 {
	if len(quote) == 0 {
		return 0
	}

	return xxhash.Sum64(quote) | 1
}

// quoteUnits returns the cost of a quote against reservedUnitsMax.
func quoteUnits(quote []byte) int { return min(len(quote), 1) }

// missedQuote reports whether a redemption was evaluated without its session's current quote, as
// happens on a follower that has not applied the reservation yet.
func (o *redemption) missedQuote() bool {
	if o.ReserveUntil != 0 || o.replaces != nil {
		return false
	}

	if o.own == nil {
		return o.QuoteSeen != 0
	}

	return o.QuoteSeen != QuoteDigest(o.own.quote)
}

// readQuote reads the quote fields of an order whose other flags are decoded.
func readQuote(c *codec.Cursor, r *Order) {
	r.Quote, r.QuoteSeen = c.Bytes(quoteBytesMax), c.U64()

	mayStore := r.ReserveUntil != 0 && r.Paying && !r.MultiCapture
	if len(r.Quote) > 0 && !mayStore || len(r.Quote) == 0 && r.QuoteSeen == 0 {
		c.Fail("quote of an order")
	}
}
