package domain

import (
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// limitCaches bounds the caches that promotions fill, by estimated bytes. Each has room for 10,000
// typical objects. A full member list takes 160 KiB.
func (svc *Service) limitCaches() {
	svc.Tiers.Most = 20 << 20
	svc.Tiers.Weigh = func(d *catalog.Document, _ *offerterms.Tier) int { return 1024 + 4*len(d.Body) }

	svc.Terms.Most = 4 << 20
	svc.Terms.Weigh = func(d *catalog.Document, _ *offerterms.CompiledTerms) int { return 128 + 2*len(d.Body) }

	svc.Sets.Most = 20 << 20
	svc.Sets.Weigh = func(d *catalog.Document, set *MemberSet) int { return 128 + 8*len(d.Body) + 8*cap(set.Members) }
}
