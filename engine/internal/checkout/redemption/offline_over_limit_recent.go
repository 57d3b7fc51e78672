package redemption

import (
	"slices"
	"sync"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// recentCampaignsMax bounds the series of their metric.
const recentCampaignsMax = 20

// OverLimitSale is the last over-limit sale of a campaign.
type OverLimitSale struct {
	Campaign uint32 // 0 for the codes that have none, or do not exist
	At       int64  // in Unix milliseconds
}

// recentOverLimit has the campaigns for which this process has recorded an over-limit sale, the latest first.
type recentOverLimit struct {
	mu    sync.Mutex
	sales []OverLimitSale
}

func (r *recentOverLimit) add(sale OverLimitSale) {
	r.mu.Lock()
	defer r.mu.Unlock()

	others := slices.DeleteFunc(r.sales, func(s OverLimitSale) bool { return s.Campaign == sale.Campaign })
	r.sales = slices.Insert(others[:min(len(others), recentCampaignsMax-1)], 0, sale)
}

// RecentOverLimitSales returns the last over-limit sale of the campaigns that had one most recently.
func (m *metrics) RecentOverLimitSales() []OverLimitSale {
	m.overLimit.mu.Lock()
	defer m.overLimit.mu.Unlock()

	return slices.Clone(m.overLimit.sales)
}

// countOverLimit adds a new entry to the metrics.
func (svc *Service) countOverLimit(p *catalog.Project, redeemable *wire.Redeemable) error {
	var look shard.Look

	ref := svc.refOf(p, redeemable, nil)
	err := ref.Lookup(&look)

	svc.Metrics.SoldBeyondLimit.Inc()
	svc.Metrics.overLimit.add(OverLimitSale{Campaign: look.View.Campaign, At: svc.core.Clock.UnixMilli()})

	return err
}
