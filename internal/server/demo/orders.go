package demo

import (
	"context"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// demoPerson is a simulated customer and their codes.
type demoPerson struct {
	wire.Customer
	first string // welcome code
	card  string // a gift card
	club  string // a loyalty card
}

type demoProduct struct {
	id    string
	price int64
}

const (
	// demoOrders is the daily average.
	demoOrders = 15
	// demoReward is the reward's price in points.
	demoReward = 500
	// Opening hours, in UTC.
	demoOpens, demoCloses = 6, 22
)

// demoWeek is the weekly cycle of relative traffic. It starts on the opening day rather than on a
// weekday, so that past days have the same orders whenever the demo is created.
var demoWeek = [7]float64{0.9, 0.8, 0.9, 1, 1.3, 1.7, 0.6}

// openingDay returns the start of the first simulated day.
func (s *demoShop) openingDay() time.Time { return s.now.AddDate(0, 0, -Days).Truncate(24 * time.Hour) }

// plan schedules orders and staff actions.
func (s *demoShop) plan() {
	opened := s.openingDay()
	for day := range Days + 1 {
		date := opened.AddDate(0, 0, day)
		busy := demoWeek[day%len(demoWeek)] * (0.7 + 0.6*float64(day)/Days)
		switch day {
		case 8, 9: // a newsletter announces bell-week
			busy *= 2
		case 13: // a site outage
			busy *= 0.3
		}
		for range int(math.Round(busy * demoOrders)) {
			s.at(date.Add(s.hour()), s.order)
		}
		for range 1 + day%3 {
			s.at(date.Add(s.hour()), s.issueCard)
		}
	}
	ago := func(days int, hour time.Duration) time.Time {
		return opened.AddDate(0, 0, Days-days).Add(hour * time.Hour)
	}
	s.at(ago(5, 16), func(ctx context.Context) error {
		_, err := s.services.Campaigns.SetCampaignEnabled(ctx, s.call, "courier-crew", false)
		return err
	})
	s.at(ago(3, 10), s.goodwill)
	s.at(ago(1, 12), func(ctx context.Context) error { // an expired code in the cart
		order := &wire.Order{Amount: wire.Some[int64](demoAmount)}
		return s.e.Validate(ctx, s.call, client.ForCode("BELLWEEK", Visitor, order), new(wire.ValidationResponse))
	})
}

// hour returns a random time of day, biased toward the evening.
func (s *demoShop) hour() time.Duration {
	late := math.Max(s.rng.Float64(), s.rng.Float64())
	return time.Duration((demoOpens + late*(demoCloses-demoOpens)) * float64(time.Hour)).Truncate(time.Second)
}

func (s *demoShop) likely(share float64) bool { return s.rng.Float64() < share }

// visitor picks a returning customer or creates one.
func (s *demoShop) visitor(ctx context.Context) (*demoPerson, error) {
	n := len(s.customers)
	if n == len(s.People.First)*len(s.People.Last) || n > 0 && s.likely(0.77) {
		// skewed toward regulars
		return s.customers[int(float64(n)*s.rng.Float64()*s.rng.Float64())], nil
	}
	// 11 and 16 are coprime, so names are unique.
	first, last := s.People.First[n%len(s.People.First)], s.People.Last[n%len(s.People.Last)]
	p := &demoPerson{Customer: wire.Customer{
		SourceID: fmt.Sprint("C-", 1001+n), Name: first + " " + last, Email: strings.ToLower(first + "." + last + "@example.com"),
		Address:  wire.Address{Line1: fmt.Sprint(1+n%97, " Example Street"), City: "Sampleton", PostalCode: fmt.Sprint(10100 + n), Country: "US"},
		Metadata: wire.Raw(fmt.Sprintf(`{"letters":%t,"surveys":%t}`, n%3 > 0, n%5 == 0)),
	}}
	if n < 100 {
		p.Phone = fmt.Sprintf("+120255501%02d", n) // fictional numbers
	}
	if _, err := s.services.Customers.PutCustomer(ctx, s.call, &p.Customer); err != nil {
		return nil, err
	}
	s.customers = append(s.customers, p)
	welcome, err := s.services.Publications.Publish(ctx, s.call, &wire.PublicationCreate{
		Customer: &wire.Customer{SourceID: p.SourceID}, Campaign: &wire.PublishedCampaign{Name: "first-ride"}, Channel: "newsletter"})
	if err != nil {
		return nil, err
	}
	p.first = welcome.Voucher.Code
	return p, nil
}

// order simulates a checkout and schedules any follow-up.
func (s *demoShop) order(ctx context.Context) error {
	p, err := s.visitor(ctx)
	if err != nil {
		return err
	}
	s.orders++
	order := &wire.Order{SourceID: fmt.Sprint("B-", 20100+s.orders), Status: "PAID"}
	var amount int64
	for i, first := 0, s.rng.IntN(len(s.products)); i <= s.rng.IntN(3); i++ {
		item, quantity := s.products[(first+i*5)%len(s.products)], 1+s.rng.Int64N(2)
		amount += quantity * item.price
		order.Items = append(order.Items, wire.OrderItem{ProductID: item.id, Quantity: wire.Some(quantity), Price: wire.Some(item.price)})
	}
	for _, with := range s.codes(p, amount) {
		with.Order, with.Customer = order, &wire.Customer{SourceID: p.SourceID}
		var resp wire.RedeemResponse
		err := s.e.Redeem(ctx, s.call, with, &resp)
		if err == nil {
			s.after(p, order, &resp.Redemptions[0])
			return s.earn(ctx, p, order.SourceID, amount)
		}
		if !isDeclined(err) {
			return err
		}
		if with.Redeemables[0].ID == p.card {
			p.card = "" // it is empty
		}
	}
	if _, err := s.e.PutOrder(ctx, s.call, &wire.OrderPut{Order: *order, Customer: &wire.Customer{SourceID: p.SourceID}}); err != nil {
		return err
	}
	return s.earn(ctx, p, order.SourceID, amount)
}

// codes returns the redemptions that p attempts, in order.
func (s *demoShop) codes(p *demoPerson, amount int64) (tries []*wire.RedeemRequest) {
	try := func(code string) { tries = append(tries, client.ForCode(code, "", nil)) }
	day := int(s.clock.Now().Sub(s.openingDay()).Hours() / 24)
	switch {
	case p.card != "" && s.likely(0.8):
		try(p.card)
	case p.first != "" && s.likely(0.8):
		try(p.first)
		if s.likely(0.9) { // some try it twice
			p.first = ""
		}
	case day >= 8 && day < 17 && s.likely(0.6): // some after it expires
		try("BELLWEEK")
	case s.likely(0.25) && len(s.leaflets) > 0:
		try(s.leaflets[0])
		s.leaflets = s.leaflets[1:]
	case s.likely(0.3):
		try("PUNCTURE5")
	case s.likely(0.15):
		try("COURIER12")
	case s.likely(0.06):
		try("EARLYBIRD-2025")
	case s.likely(0.06):
		try("SPRING20") // does not exist
	}
	if amount >= 15000 {
		tries = append(tries, &wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: wire.ObjectPromotionTier, ID: s.tier}}})
	}
	return tries
}

// after randomly schedules a cancellation or partial return.
func (s *demoShop) after(p *demoPerson, order *wire.Order, r *wire.Redemption) {
	later := s.clock.Now().Add(time.Duration(2+s.rng.IntN(60)) * time.Hour)
	switch id := r.ID; {
	case s.likely(0.05):
		reason := []string{"cancelled by the customer", "paid twice", "out of stock"}[s.rng.IntN(3)]
		s.at(later, func(ctx context.Context) error {
			_, err := s.e.Rollback(ctx, s.call, id, &wire.RollbackRequest{Reason: reason})
			return err
		})
	case len(order.Items) > 1 && s.likely(0.08):
		s.at(later, func(ctx context.Context) error {
			_, err := s.e.Return(ctx, s.call, id, &wire.ReturnRequest{Items: []wire.ReturnItem{{ProductID: order.Items[0].ProductID}}, Reason: "did not fit"})
			return err
		})
	}
}

// earn awards loyalty points, enrolling some non-members first.
func (s *demoShop) earn(ctx context.Context, p *demoPerson, order string, amount int64) error {
	if p.club == "" {
		if !s.likely(0.35) {
			return nil
		}
		card, err := s.services.Loyalty.AddMember(ctx, s.call, "spokes-club", &wire.PublicationCreate{Customer: &wire.Customer{SourceID: p.SourceID}})
		if err != nil {
			return err
		}
		p.club = card.Code
	}
	total, err := s.services.Loyalty.ChangePoints(ctx, s.call, "spokes-club", p.club, &wire.PointsChange{Points: wire.Some(amount / 100), SourceID: order, Reason: "order " + order})
	if err != nil || total.Balance < demoReward {
		return err
	}
	spend := client.ForCode(p.club, p.SourceID, nil)
	spend.Redeemables[0].Reward.ID = s.reward
	return s.e.Redeem(ctx, s.call, spend, new(wire.RedeemResponse))
}

func (s *demoShop) issueCard(ctx context.Context) error {
	buyer, err := s.visitor(ctx)
	if err != nil {
		return err
	}
	faceValue := []int64{2500, 5000, 5000, 10000}[s.rng.IntN(4)]
	card, err := s.services.Vouchers.AddVoucher(ctx, s.call, "gift-cards", "", &wire.VoucherCreate{Gift: &wire.Gift{Amount: wire.Some(faceValue)}})
	if err != nil {
		return err
	}
	_, err = s.services.Publications.Publish(ctx, s.call, &wire.PublicationCreate{Customer: &wire.Customer{SourceID: buyer.SourceID}, Voucher: &wire.PublishedVoucher{Code: card.Code}, Channel: "shop"})
	buyer.card = card.Code // an assigned card belongs to its holder
	return err
}

// goodwill simulates a support credit.
func (s *demoShop) goodwill(ctx context.Context) error {
	for _, p := range s.customers {
		if p.card != "" {
			_, err := s.services.Vouchers.ChangeBalance(ctx, s.call, p.card, &wire.BalanceChange{Amount: wire.Some[int64](1000), Reason: "the parcel came late"})
			return err
		}
	}
	return nil
}
