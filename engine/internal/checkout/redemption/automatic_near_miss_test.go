package redemption_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/discount"
)

const withNearMisses = `"options":{"automatic_promotions":true,"near_misses":true}`

// wantNear prices a cart, and compares its near misses with a list such as "shipping:2200".
func (s storefront) wantNear(total int64, want string, fields ...string) {
	s.Helper()

	var near []string
	for _, miss := range s.price(total, append(fields, withNearMisses)...).Near {
		near = append(near, fmt.Sprintf("%s:%d", miss.Name, miss.MissingAmount))
	}

	if got := strings.Join(near, " "); got != want {
		s.Errorf("near misses = %q, want %q", got, want)
	}
}

func TestNearMissCountsEarlierDiscounts(t *testing.T) {
	const shipping = " 1*" + discount.ShippingUnit + "@500"

	s := newStorefront(t)
	s.promotion("shipping", oneFree(discount.ShippingUnit), s.minimumTotal(5000))
	s.promotion("sale", percentOffItems(30, "shoe"))
	s.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":300}}`)

	s.wantNear(3300, "shipping:2200", orderOf("o", "1*shoe@4000"+shipping))
	s.wantNear(5499, "shipping:1", orderOf("o", "1*shoe@4000 1*cap@2199"+shipping))
	s.wantNear(5000, "", orderOf("o", "1*shoe@4000 1*cap@2200"+shipping))

	s.wantNear(2800, "shipping:2200", orderOf("o", "1*shoe@4000"))
	s.wantNear(4200, "shipping:800", orderOf("o", "1*shoe@6000"))
	s.wantNear(7000, "", orderOf("o", "1*shoe@10000"))

	s.wantNear(3200, "shipping:2000", withCodes(s.offer(amountOffOrder(1000)), "CARD"), orderOf("o", "1*cap@4000"+shipping))
}

func TestNearMissIgnoresLaterAndReplacedDiscounts(t *testing.T) {
	s := newStorefront(t)
	s.promotion("sale", percentOffItems(50, "shoe"))
	s.promotion("ladder", amountOffOrder(500))
	s.addTier("ladder", "top", amountOffOrder(2000), s.minimumTotal(10000))
	s.promotion("list", amountOffOrder(100), s.minimum(11000))
	s.promotion("alone", percentOffOrder(90), s.minimumTotal(12000), `"exclusive":true`)
	s.promotion("deeper", percentOffItems(60, "shoe"), s.minimumTotal(13000))
	s.promotion("newer", amountOffOrder(200))

	code := withCodes(s.offer(amountOffOrder(300)))
	s.wantNear(3000, "list:3000 alone:4000 deeper:5000 top:6000", code, orderOf("o", "1*shoe@8000"))
}

func TestNearMissExcludesItsOwnGift(t *testing.T) {
	s := newStorefront(t)
	s.promotion("mug", oneFree("mug"), s.minimum(5000))

	s.wantNear(3700, "mug:2000", orderOf("o", "1*pot@3000 1*mug@700"))
}

func TestNearMissesAreRankedAfterDiscounts(t *testing.T) {
	s := newStorefront(t)
	s.promotion("sale", percentOffItems(50, "shoe"))

	for i := range 6 {
		s.promotion(fmt.Sprint("total", i), amountOffOrder(100), s.minimumTotal(9000+i))
	}
	s.promotion("list", amountOffOrder(100), s.minimum(10000))

	s.wantNear(4000, "list:2000 total0:5000 total1:5001 total2:5002 total3:5003", orderOf("o", "1*shoe@8000"))
}
