package reports

import (
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// loyaltySummary totals a program's points. The views account for them like a currency, so the
// cost does not depend on the number of cards.
func (svc *Service) loyaltySummary(program *catalog.Campaign, members int64) (*wire.LoyaltySummary, error) {
	funds, _, err := svc.domain.Views.Liability(views.LiabilityQuery{Project: program.Project, Campaign: program.Ordinal})
	if err != nil {
		return nil, err
	}

	out := &wire.LoyaltySummary{Members: members}
	for _, fund := range funds {
		if money.Currency(fund.Currency) != money.Points {
			continue
		}

		out.Issued += fund.Issued + fund.Added
		out.Spent += fund.Redeemed - fund.Refunded
		out.Removed += fund.Removed + fund.Deleted
		out.Outstanding += fund.Closing
	}

	return out, nil
}
