package domain

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

// The views locate an order's records, so that finding them does not probe every segment of the
// archive. They only narrow the search, which covers whatever they lack (docs/adr/0086).

// reversalCandidates locates the newest rollback or return of a record.
func (svc *Service) reversalCandidates(g *core.ShardGroup, kind journal.Kind, of coupon.ID) core.Candidates {
	opened := svc.Follow.Load()
	if opened == nil {
		return core.Candidates{}
	}

	return svc.candidates(opened.locateReversal(g.Index, kind, of))
}

// RedemptionCandidates locates the redemptions of the order with a source ID.
func (svc *Service) RedemptionCandidates(g *core.ShardGroup, project uint32, sourceID []byte) core.Candidates {
	opened := svc.Follow.Load()
	if opened == nil {
		return core.Candidates{}
	}

	return svc.candidates(opened.locateRedemptions(g.Index, project, sourceID))
}

func (svc *Service) candidates(found views.Located, err error) core.Candidates {
	if err != nil {
		svc.core.WarnThrottled("locate", "failed to read the views; searching the whole archive instead", "error", err)

		return core.Candidates{}
	}

	return core.Candidates(found)
}
