package access

import (
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func (r *approvalRequest) asWaiting(d *catalog.Document) campaigns.WaitingRequest {
	waiting := campaigns.WaitingRequest{Document: d, Change: &r.Need}
	if r.Call != nil {
		waiting.Call = &r.Call.Repeat
	}

	return waiting
}

// dropUnstorableTerms lets an offer of any size be requested. The approver still sees all of its terms; see
// termsOf.
func (r *approvalRequest) dropUnstorableTerms() {
	if offer := r.Need.Offer; offer != nil && len(domain.MustJSON(r)) > waitingBytesMax {
		r.Need.Offer = &core.ReviewedOffer{Digest: offer.Digest}
	}
}

// termsOf returns the terms of a request's offer. If they are not stored, they are available only while
// the request waits, since the offer may change afterwards.
func (p *Service) termsOf(d *catalog.Document, body *approvalRequest, status string) []wire.RequestChange {
	if offer := body.Need.Offer; offer != nil && offer.Terms != nil {
		return offer.Terms
	}

	if status != wire.RequestWaiting {
		return nil
	}

	return p.campaigns.CurrentTerms(p.core.Catalog.View(), body.asWaiting(d))
}
