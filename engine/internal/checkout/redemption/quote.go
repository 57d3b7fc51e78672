package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/shard"
)

// loadQuote reads the state of the request's session.
func (ld *loader) loadQuote() (err error) {
	ld.fixedPrice = nil

	if ld.session.name.IsZero() || ld.Group == nil {
		return nil
	}

	ld.session.quote, ld.session.exists = ld.verified().Quote(ld.session.name)

	isCheckout := !ld.quote && ld.replaces == nil
	if !isCheckout || len(ld.session.quote) == 0 {
		return nil
	}

	decode := pricing.DecodeQuote
	if ld.req.Sold {
		decode = pricing.DecodeForReport
	}

	ld.fixedPrice, err = decode(ld.session.quote)

	return domain.WireError(ld.Call, err)
}

// attachQuote adds the quote that a reservation stores, or the digest of the one that a redemption
// found.
func (b *commandBuilder) attachQuote(q *shard.Order) {
	if !b.session.reserves() {
		q.QuoteSeen = shard.QuoteDigest(b.session.quote)
		return
	}

	if !b.storesQuote() {
		return
	}

	b.scratch.quote = b.result.AppendQuote(b.scratch.quote[:0])
	q.Quote = b.scratch.quote
}

// storesQuote reports whether the request is a reservation that fixes its price.
func (co *checkout) storesQuote() bool {
	isPaying := co.reservesPromotions() && !co.session.multiCapture

	// A request that repeats a code of its order is replayed or changes the order, and uses no quote.
	return isPaying && co.result.Cart.HasOrder && !slices.ContainsFunc(co.result.Applied, func(p *pricing.Verdict) bool { return p.Own.Active })
}
