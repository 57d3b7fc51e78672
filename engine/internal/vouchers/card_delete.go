package vouchers

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Balances sums the balances of cards by currency. Points have the key "".
type Balances map[string]int64

// CheckForfeit rejects a deletion that would destroy money, unless it is forced.
func (b Balances) CheckForfeit(c *core.Call, isForced bool) error {
	var amounts []string

	for _, currency := range slices.Sorted(maps.Keys(b)) {
		if currency != "" && b[currency] > 0 {
			amounts = append(amounts, wire.Money(b[currency], currency))
		}
	}

	if isForced || len(amounts) == 0 {
		return nil
	}

	return core.FailWith(c, wire.KeyVoucherInUse, messages.DeletionForfeitsBalance, strings.Join(amounts, ", "))
}

// checkDeletable rejects deleting a card that has a debt, or money unless the call is forced.
func checkDeletable(c *core.Call, card *tables.CodeView) error {
	if err := checkNoDebt(c, card); err != nil || !domain.HoldsMoney(card) {
		return err
	}

	return Balances{money.Currency(card.Currency).String(): card.Balance}.CheckForfeit(c, c.Force)
}

// BalancesOf returns what a campaign's cards hold, including every acknowledged change.
func (svc *Service) BalancesOf(ctx context.Context, c *core.Call, campaign *catalog.Campaign) (Balances, error) {
	for _, g := range svc.core.Shards {
		if _, err := svc.domain.AwaitViewsUntil(ctx, c, g, 0); err != nil {
			return nil, err
		}
	}

	found, _, err := svc.domain.Views.Liability(views.LiabilityQuery{Project: campaign.Project, Campaign: campaign.Ordinal})
	if err != nil {
		return nil, domain.ViewError(c, err)
	}

	balances := Balances{}
	for i := range found {
		balances[money.Currency(found[i].Currency).String()] += found[i].Closing
	}

	return balances, nil
}
