package bench

import (
	"context"
	"crypto/rand"

	"github.com/scrip-engine/scrip/internal/workload/retailer"
)

// prepareRetailer builds the reference retailer. Each run has its own code, to isolate its audit,
// with the terms of the retailer's shared code.
func (s *shopScenario) prepareRetailer(ctx context.Context, b *bench) error {
	// The store unlocks the order-level offers, so it must not follow from the seed.
	r, err := retailer.New(retailer.Config{
		Prefix: b.prefix, Store: rand.Text(), Seed: b.Seed, Scale: b.Scale, Weeks: b.Weeks, Production: b.Production,
	})
	if err != nil {
		return err
	}

	s.shop = r.Shop()
	s.reserveCodes(b)
	b.note("%s", r)

	size := r.Size()
	b.besideSets = Plan{Campaigns: size.Campaigns(), Codes: uint64(size.Codes()), Balance: size.GiftBalance(), Products: size.Products}
	if b.Production {
		b.besideSets.Campaigns += retailer.ProductionCampaigns
	}
	if b.Target.Admin == nil || b.Target.Address == "" {
		return errNeedsAdmin
	}

	api, err := retailer.NewClient(b.Target.clientConfig())
	if err != nil {
		return err
	}
	defer api.Close()

	terms, err := r.Build(ctx, api, b.Say)
	if err != nil {
		return err
	}
	for _, set := range s.sets {
		set.terms = &terms
	}

	if err := b.fill(ctx, s.sets...); err != nil || !b.Production {
		return err
	}

	s.production = &production{retailer: r}

	return s.production.connect(ctx, b.Config)
}
