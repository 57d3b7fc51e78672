package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/checkout/quotetoken"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// A token is drafted from the evaluation, which may be released before the commit. It is sealed afterwards, when a
// new customer has an ID.

// issuesToken reports whether a valid request gets a token. A shopper gets none: they choose their own prices,
// which the shop would not see in it.
func (val validation) issuesToken() bool {
	isPaying := val.reservesPromotions() && !val.session.multiCapture && val.result.Cart.HasOrder

	return isPaying && core.AsShopper(val.Call) == nil && val.Service.core.Features().Has(feature.QuoteTokens)
}

// draftToken keeps the contents of the token, if the request gets one.
func (val validation) draftToken(isValid bool) {
	val.dropToken()

	if !isValid || !val.issuesToken() {
		return
	}

	request := val.appendQuotedRequest(val.buf.order[:0])
	withLines := quotetoken.AppendLines(request, val.req.Order.Items)

	all, hasPrice := quotetoken.AppendAmounts(withLines, val.result, val.req.Order)
	if val.buf.order = all; !hasPrice {
		return
	}

	contents := quotetoken.Contents{Request: request, Lines: withLines[len(request):], Amounts: all[len(withLines):]}
	if val.builder != nil {
		contents.Steps = val.builder.body.Quote
	}

	val.token = fromPool[quotetoken.Buffer](&val.Service.tokenBuffers)
	val.token.SetContents(&contents)
}

// appendQuotedRequest encodes the part of the request that its payment repeats, without the lines.
func (val validation) appendQuotedRequest(dst []byte) []byte {
	req, order := val.req, *val.req.Order
	order.Items = nil

	quoted := wire.RedeemRequest{
		Redeemables: val.buf.requested.Clone(req.Redeemables),
		Order:       &order, Customer: req.Customer, Identifiers: req.Identifiers,
		TrackingID: req.TrackingID, Metadata: req.Metadata, Options: req.Options,
		Session: &wire.Session{Key: val.session.key},
	}

	quoted.Options.Expand, quoted.Options.NearMisses = nil, false

	for i := range quoted.Redeemables {
		quoted.Redeemables[i].PIN = ""
	}

	return quoted.AppendJSON(dst)
}

// sealToken adds the drafted token to the response. b may be nil.
func (val validation) sealToken(b *render.Buffer, out *wire.ValidationResponse) (err error) {
	if val.token == nil {
		return nil
	}

	sealer, err := val.Service.sealer()
	if err != nil {
		return core.AsWire(val.Call, err)
	}

	state := val.Service.core.Shards[0].State

	origin := quotetoken.Origin{
		IssuedAt: state.Now(), Epoch: val.Project.QuoteTokensRevoked, Generation: state.Generation(),
		Store: val.branch, Customer: val.Customer.ID,
	}

	if origin.Customer == (coupon.ID{}) && !val.Customer.Source.IsZero() {
		origin.Customer, _ = state.CustomerBySource(val.Customer.Source) // zero if nothing was reserved
	}

	origin.ExpiresAt = val.Now + quotetoken.Lifetime.Milliseconds()
	out.QuoteToken = b.String(sealer.Seal(val.token, val.Project.ID, &origin))

	return nil
}

func (co *checkout) dropToken() {
	if co.token != nil && co.token.Size() <= pricing.PooledBytesMax {
		co.Service.tokenBuffers.Put(co.token)
	}

	co.token = nil
}
