package shopload

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

const (
	// CodePercent is the discount of the code that every visit uses.
	CodePercent = 10
	// PromotionsMax is a project's limit on promotion tiers.
	PromotionsMax = 10_000

	productsPerPromotion = 5
	// The catalog grows with the promotions, so a cart matches about as many at every size.
	catalogPerPromotion = 25
)

// Promotion is an automatic percentage discount. No product has more than one.
type Promotion struct {
	Name     string
	Percent  int64
	Products []int
}

// Shop is a set of carts and promotions. It is immutable.
type Shop struct {
	Promotions []Promotion

	prefix      string
	promotionOf map[int]*Promotion // by product
	carts       []pricedCart
	source      Source // replaces carts if set
}

type pricedCart struct {
	items          string // JSON, without the brackets
	lines, matches int
	total          int64
}

// New spreads promotions over the products of at least one cart. The prefix starts the names of
// products and promotions, and must not need escaping in JSON.
func New(prefix string, carts []Cart, promotions int, seed uint64) *Shop {
	products := promotions * catalogPerPromotion
	for _, cart := range carts {
		for _, line := range cart {
			products = max(products, line.Product+1)
		}
	}

	s := &Shop{prefix: prefix, Promotions: make([]Promotion, promotions), promotionOf: map[int]*Promotion{}}
	shuffled := rand.New(rand.NewPCG(seed, 2)).Perm(products)
	for i := range s.Promotions {
		p := &s.Promotions[i]
		p.Name = prefix + "promotion-" + strconv.Itoa(i+1)
		p.Percent = int64(10 + i%4*5)
		p.Products = shuffled[i*productsPerPromotion:][:productsPerPromotion]
		for _, product := range p.Products {
			s.promotionOf[product] = p
		}
	}

	return s.WithCarts(carts)
}

// WithCarts returns a shop with the same promotions and other carts.
func (s *Shop) WithCarts(carts []Cart) *Shop {
	other := *s
	other.carts = make([]pricedCart, len(carts))
	for i, cart := range carts {
		other.carts[i] = s.price(cart)
	}

	return &other
}

// price rounds each promotion once, and applies the code to the rest. For example, 9.99 at 15% off
// and 5.05 at full price cost 15.04 - 1.50 - 1.35 = 12.19.
func (s *Shop) price(cart Cart) pricedCart {
	items := make([]string, len(cart))
	matched := map[*Promotion]int64{}
	for i, line := range cart {
		items[i] = fmt.Sprintf(`{"source_id":%q,"related_object":"product","quantity":%d,"price":%d}`,
			s.ProductID(line.Product), line.Quantity, line.Price)
		if p := s.promotionOf[line.Product]; p != nil {
			matched[p] += line.Quantity * line.Price
		}
	}

	total := cart.amount()
	for p, amount := range matched { // order: a sum
		total -= (amount*p.Percent + 50) / 100
	}
	total -= (total*CodePercent + 50) / 100

	return pricedCart{items: strings.Join(items, ","), lines: len(cart), matches: len(matched), total: total}
}

// ProductID returns a product's source ID.
func (s *Shop) ProductID(product int) string { return s.prefix + "p" + strconv.Itoa(product) }

func (s *Shop) cart(visit uint64) *pricedCart { return &s.carts[visit%uint64(len(s.carts))] }

// Total returns what a visit pays with the promotions and the code, under default stacking rules.
func (s *Shop) Total(visit uint64) int64 { return s.cart(visit).total }

// MatchesPerCart returns the number of promotions that the average cart matches.
func (s *Shop) MatchesPerCart() float64 {
	return s.average(func(c pricedCart) int { return c.matches })
}

func (s *Shop) average(count func(pricedCart) int) float64 {
	sum := 0
	for _, cart := range s.carts {
		sum += count(cart)
	}

	return float64(sum) / float64(len(s.carts))
}

// String describes the average cart.
func (s *Shop) String() string {
	if s.source != nil {
		return s.source.String()
	}

	lines := s.average(func(c pricedCart) int { return c.lines })

	return fmt.Sprintf("%d carts; on average, one has %.1f lines and matches %.1f of %d promotions",
		len(s.carts), lines, s.MatchesPerCart(), len(s.Promotions))
}

// Campaign returns the request that creates a promotion.
func (s *Shop) Campaign(p Promotion) *wire.CampaignCreate {
	discount := &wire.Discount{Type: wire.DiscountPercent, Effect: wire.EffectApplyToItems, PercentOff: wire.Some(wire.Percent(100 * p.Percent))}
	for _, product := range p.Products {
		discount.ApplicableTo = append(discount.ApplicableTo, wire.DiscountTarget{SourceID: s.ProductID(product)})
	}

	tier := wire.PromotionTierCreate{Name: p.Name, Action: &wire.PromotionAction{Discount: discount}}
	req := &wire.CampaignCreate{Name: p.Name, CampaignType: wire.CampaignPromotion}
	req.Promotion = &wire.PromotionTiers{Tiers: []wire.PromotionTierCreate{tier}}
	req.Automatic = wire.Some(true)

	return req
}

// CreatePromotions passes each promotion's campaign to create, concurrently.
func (s *Shop) CreatePromotions(ctx context.Context, create func(context.Context, *wire.CampaignCreate) error) error {
	return InParallel(len(s.Promotions), func(i int) error {
		p := s.Promotions[i]
		if err := create(ctx, s.Campaign(p)); err != nil {
			return fmt.Errorf("create campaign %s: %w", p.Name, err)
		}

		return nil
	})
}
