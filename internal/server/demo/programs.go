package demo

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// createLoyaltyTiers adds two tiers to the club. The upper one earns half as much again by the given rule.
func (s *demoShop) createLoyaltyTiers(ctx context.Context, earningRule string) error {
	const tourerFrom int64 = 300

	bonus := wire.Raw(fmt.Sprintf(`{%q:{"type":"MULTIPLY","multiplier":1.5}}`, earningRule))

	_, err := s.services.Loyalty.CreateLoyaltyTiers(ctx, s.call, "spokes-club", []wire.LoyaltyTierCreate{
		{Name: "Commuter", Points: wire.TierPoints{From: wire.Some[int64](0), To: wire.Some(tourerFrom - 1)}},
		{Name: "Tourer", Points: wire.TierPoints{From: wire.Some(tourerFrom)}, EarningRules: bonus},
	})

	return err
}

// scheduleReferrals lets a few regular customers each refer a friend.
func (s *demoShop) scheduleReferrals() {
	for i, name := range []string{"Kim Crank", "Theo Dynamo", "Zoe Tandem", "Omar Valve"} {
		friend := &wire.Customer{SourceID: fmt.Sprint("C-", 2001+i), Name: name}

		s.at(s.dayAt(8+3*i, 18), func(ctx context.Context) error {
			return s.refer(ctx, s.customers[1+i].SourceID, friend, fmt.Sprint("R-", 601+i))
		})
	}
}

func (s *demoShop) refer(ctx context.Context, referrer string, friend *wire.Customer, orderID string) error {
	published, err := s.services.Publications.Publish(ctx, s.call, &wire.PublicationCreate{
		Customer: &wire.Customer{SourceID: referrer},
		Campaign: &wire.PublishedCampaign{Name: "ride-together"},
	})
	if err != nil {
		return err
	}

	items := []wire.OrderItem{{ProductID: "lock", Quantity: wire.Some[int64](1)}}
	sale := client.ForCode(published.Voucher.Code, "", &wire.Order{SourceID: orderID, Status: wire.OrderPaid, Items: items})
	sale.Customer = friend

	return s.e.Redeem(ctx, s.call, sale, new(wire.RedeemResponse))
}
