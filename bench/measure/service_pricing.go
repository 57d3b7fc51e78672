package main

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/redis/rueidis"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// servicePromotion is a promotion of the Redis service.
type servicePromotion struct {
	ID, Name string
	Percent  int64
	Products []string

	discountJSON string
}

// productIndex holds the best promotion of each product. It is loaded once, at startup.
type productIndex map[string]*servicePromotion

func storePromotions(ctx context.Context, addr string, shop *shopload.Shop) error {
	args := []string{"RPUSH", "promotions"}
	for i, p := range shop.Promotions {
		stored := servicePromotion{ID: fmt.Sprintf("promo_%016x", i), Name: p.Name, Percent: p.Percent}
		for _, product := range p.Products {
			stored.Products = append(stored.Products, shop.ProductID(product))
		}

		text, err := json.Marshal(stored)
		if err != nil {
			return err
		}
		args = append(args, string(text))
	}

	_, err := redisCommand(ctx, addr, args...)
	return err
}

func loadPromotions(ctx context.Context, redis rueidis.Client) (productIndex, error) {
	stored, err := redis.Do(ctx, redis.B().Lrange().Key("promotions").Start(0).Stop(-1).Build()).AsStrSlice()
	if err != nil {
		return nil, err
	}

	index := productIndex{}
	for _, text := range stored {
		p := new(servicePromotion)
		if err := json.Unmarshal([]byte(text), p); err != nil {
			return nil, err
		}

		p.discountJSON = p.renderDiscount()
		for _, product := range p.Products {
			if best := index[product]; best == nil || p.Percent > best.Percent {
				index[product] = p
			}
		}
	}

	return index, nil
}

// serviceCart is a priced cart. Its exported fields are stored with the order.
type serviceCart struct {
	SourceID              string
	Amount, ItemsDiscount int64
	Lines                 []serviceLine

	offers []serviceOffer
	// The result of the code's script.
	codePercent, codeDiscount int64
}

type serviceLine struct {
	Product  string `json:"s"`
	Quantity int64  `json:"q"`
	Price    int64  `json:"p"`
	Offer    string `json:"o,omitempty"`
	Discount int64  `json:"d,omitempty"`
}

type serviceOffer struct {
	*servicePromotion
	matched, discount int64
}

// price applies the promotions. Each is rounded once: a line gets the increase of the rounded sum.
func (index productIndex) price(order *checkoutOrder) *serviceCart {
	cart := &serviceCart{SourceID: order.SourceID, Lines: make([]serviceLine, len(order.Items))}

	for i, item := range order.Items {
		line := &cart.Lines[i]
		*line = serviceLine{Product: item.SourceID, Quantity: item.Quantity, Price: item.Price}
		cart.Amount += item.Quantity * item.Price

		p := index[item.SourceID]
		if p == nil {
			continue
		}

		at := slices.IndexFunc(cart.offers, func(o serviceOffer) bool { return o.servicePromotion == p })
		if at < 0 {
			at = len(cart.offers)
			cart.offers = append(cart.offers, serviceOffer{servicePromotion: p})
		}

		offer := &cart.offers[at]
		offer.matched += item.Quantity * item.Price
		line.Offer, line.Discount = p.ID, (offer.matched*p.Percent+50)/100-offer.discount
		offer.discount += line.Discount
		cart.ItemsDiscount += line.Discount
	}

	return cart
}

// applyCode applies a script's result: the redemption's number and the discount in basis points.
func (c *serviceCart) applyCode(result string) error {
	_, pointsText, _ := strings.Cut(result, " ")

	points, err := strconv.ParseInt(pointsText, 10, 64)
	if err != nil {
		return fmt.Errorf("declined: %s", result)
	}

	c.codePercent = points / 100
	c.codeDiscount = ((c.Amount-c.ItemsDiscount)*points + 5000) / 10000

	return nil
}
