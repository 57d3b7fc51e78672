package retailer

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

// In the history, one in codeEvery orders uses the shared code, and one in cardEvery a gift card.
const codeEvery, cardEvery = 4, 20

// ErrForeignPromotion stops a build before its history redeems a real promotion.
var ErrForeignPromotion = errors.New("one of the project's own automatic promotions applies to the retailer's carts, " +
	"which would spend its budget; use another project")

// OrderID returns the source ID of an order in the history. Both arguments count from 0.
func (r *Retailer) OrderID(week, number int) string {
	return r.name("order-", week*r.size.Orders+number)
}

// createRegulars gives each regular a paid order, so that none gets the first-order discount.
func (b *builder) createRegulars(ctx context.Context) error {
	if _, err := b.api.Campaign(ctx, b.WeeklyPromotion(0, 0)); !client.IsNotFound(err) {
		return err // nil if an earlier build got past this step
	}

	return shopload.InParallel(b.size.Regulars, func(i int) error {
		_, err := send(ctx, b.api.PutOrder, `{"source_id":%q,"status":"PAID","amount":5000,%s}`,
			b.name("first-order-", i), b.appendNumberedCustomer(nil, i))

		return err
	})
}

// sell redeems and pays an order of the history.
func (b *builder) sell(ctx context.Context, week, number int) error {
	id := b.OrderID(week, number)
	if err := b.redeem(ctx, b.SaleBody(week, number)); err != nil {
		return fmt.Errorf("redeem order %s: %w", id, err)
	}

	return b.markPaid(ctx, id)
}

// resumeSale completes an order from wherever an earlier build left it.
func (b *builder) resumeSale(ctx context.Context, week, number int) error {
	id := b.OrderID(week, number)

	_, err := b.api.Order(ctx, id)
	switch {
	case client.IsNotFound(err):
		return b.sell(ctx, week, number)
	case err != nil:
		return fmt.Errorf("read order %s: %w", id, err)
	}

	return b.markPaid(ctx, id)
}

func (b *builder) markPaid(ctx context.Context, id string) error {
	if _, err := b.api.UpdateOrder(ctx, id, &wire.OrderPut{Order: wire.Order{Status: wire.OrderPaid}}); err != nil {
		return fmt.Errorf("pay order %s: %w", id, err)
	}

	return nil
}

func (b *builder) redeem(ctx context.Context, body []byte) error {
	var req wire.RedeemRequest
	if err := req.Decode(body); err != nil {
		return err
	}

	if !b.config.OwnsProject {
		if err := b.excludeForeignPromotions(ctx, &req); err != nil {
			return err
		}
	}
	_, err := b.api.Redeem(ctx, &req, client.Minimal())

	return err
}

func (b *builder) excludeForeignPromotions(ctx context.Context, req *wire.RedeemRequest) error {
	priced, err := b.api.Validate(ctx, req)
	if err != nil {
		return err
	}
	if !priced.Valid {
		return errors.New("its code or gift card was declined; check the project's stacking rules")
	}

	for _, offer := range priced.Order.Offers {
		if offer.Automatic && !strings.HasPrefix(offer.Name, b.config.Prefix) {
			return ErrForeignPromotion
		}
	}

	// The redemption fails if another promotion has started since the check.
	req.ExpectedTotal = wire.Some(priced.Order.TotalAmount)

	return nil
}

// SaleBody returns the redemption request of an order in the history.
func (r *Retailer) SaleBody(week, number int) []byte {
	sale := week*r.size.Orders + number
	rng := r.random(streamSales, sale)

	body := r.appendNumberedCustomer([]byte("{"), r.saleCustomer(rng, week, sale))
	body = r.appendOrder(append(body, ','), []byte(r.OrderID(week, number)), r.cartLines(rng))

	switch {
	case sale%codeEvery == 0:
		body = fmt.Appendf(body, `,"redeemables":[{"object":"voucher","id":%q}]`, r.SharedCode())
	case sale%cardEvery == 1:
		card := r.GiftCard(sale / cardEvery % r.size.GiftCards)
		body = fmt.Appendf(body, `,"redeemables":[{"object":"voucher","id":%q,"gift":{"credits":%d}}]`, card, giftPayment)
	}

	return append(body, `,"options":{"automatic_promotions":true}}`...)
}

// saleCustomer returns a new customer, or one from before this week, whose sales are concurrent.
func (r *Retailer) saleCustomer(rng *rand.Rand, week, sale int) int {
	if sale%newEvery == 0 {
		return r.size.Regulars + sale/newEvery
	}

	return rng.IntN(r.size.Regulars + week*r.size.Orders/newEvery)
}
