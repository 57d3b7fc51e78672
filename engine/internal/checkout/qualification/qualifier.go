package qualification

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Qualifier evaluates offers against one customer and order.
type Qualifier struct {
	redemption.Probe

	// Last is the latest evaluation. The next one overwrites it.
	Last *Evaluation

	svc    *Service
	assume pricing.Assumptions
}

// NewQualifier loads what all offers share. The caller must release the result.
func (svc *Service) NewQualifier(ctx context.Context, c *core.Call, req *wire.RedeemRequest, assume pricing.Assumptions) (Qualifier, error) {
	probe, err := svc.redemption.NewProbe(ctx, c, req, assume)

	return Qualifier{Probe: probe, Last: new(Evaluation), svc: svc, assume: assume}, err
}

// Try evaluates one offer.
func (q Qualifier) Try(ctx context.Context, o *Offer) (*Evaluation, error) {
	if o.Stack != nil {
		return q.TryTogether(ctx, o.requested[:])
	}

	q.SetOffers(o.requested[:], o.Ref)

	return q.keep(q.PriceOffers(ctx))
}

// TryTogether evaluates redeemables as one request.
func (q Qualifier) TryTogether(ctx context.Context, redeemables []wire.Redeemable) (*Evaluation, error) {
	return q.keep(q.Probe.TryTogether(ctx, redeemables))
}

// TryCampaign evaluates a code that a campaign could issue.
func (q Qualifier) TryCampaign(ctx context.Context, c *catalog.Campaign) (*Evaluation, error) {
	offer := q.svc.offerOf(c)

	return q.Try(ctx, &offer)
}

// keep makes a result the last evaluation. It passes err through.
func (q Qualifier) keep(result *pricing.Result, err error) (*Evaluation, error) {
	if err != nil {
		return nil, err
	}

	*q.Last = Evaluation{Result: result, Describer: q.Describer(), Call: q.Call, probe: q.Probe}

	return q.Last, nil
}

// Offers returns the enabled, unexpired offers of the catalog that may apply to the order.
func (q Qualifier) Offers(query offerindex.Query) []Offer {
	entries := q.Entries(query)

	offers := make([]Offer, len(entries))
	for i, entry := range entries {
		offers[i] = q.offerOfEntry(entry)
	}

	return offers
}

// offerOfEntry returns the offer of an index entry.
func (q Qualifier) offerOfEntry(e *offerindex.Entry) Offer {
	if e.Document == nil {
		return q.svc.offerOf(e.Campaign)
	}

	return q.svc.offerOfDocument(q.Project, e.Document)
}
