package retailer

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

const (
	visitCarts = 1000
	// A cart has this many products, and a shipping line.
	cartProductsMin, cartProductsMax = 4, 34
	shippingPrice                    = 499

	// One in newEvery orders has a new customer. One in memberEvery numbered customers is a member.
	newEvery    = 3
	memberEvery = 4

	customerDomain = "@shop.example"
	memberDomain   = "@members.shop.example"
)

// cartLines returns the JSON of a cart's lines, without the brackets.
func (r *Retailer) cartLines(rng *rand.Rand) string {
	var lines strings.Builder

	count := cartProductsMin + rng.IntN(cartProductsMax-cartProductsMin+1)
	for i, number := range distinct(count, func() int { return r.popularProduct(rng) }) {
		variant := rng.IntN(skusPerProduct)
		quantity := 1 + min(rng.IntN(4), rng.IntN(4))

		fmt.Fprintf(&lines, `{"source_id":%q,"related_object":"sku","quantity":%d,"price":%d%s},`,
			r.SKUID(number, variant), quantity, r.product(number).skuPrice(variant), r.lineDescription(i, number))
	}
	fmt.Fprintf(&lines, `{"product_id":%q,"quantity":1,"price":%d}`, discount.ShippingUnit, shippingPrice)

	return lines.String()
}

// popularProduct favors low numbers: at every scale, an eighth of the products get half of the draws.
func (r *Retailer) popularProduct(rng *rand.Rand) int {
	u := rng.Float64()

	return int(u * u * u * float64(r.size.Products))
}

// distinct draws until it has n different values.
func distinct(n int, draw func() int) []int {
	values := make([]int, 0, n)
	for len(values) < n {
		if value := draw(); !slices.Contains(values, value) {
			values = append(values, value)
		}
	}

	return values
}

// AppendCart appends a visit's customer and order. Every third visit has v.Customer, which should be
// new, and the others have a regular.
func (r *Retailer) AppendCart(dst []byte, v *shopload.Visit) []byte {
	return r.appendVisit(dst, v, r.carts[v.Number%visitCarts])
}

func (r *Retailer) appendVisit(dst []byte, v *shopload.Visit, lines string) []byte {
	if v.Number%newEvery == 0 {
		dst = appendCustomer(dst, v.Customer, customerDomain)
	} else {
		dst = r.appendNumberedCustomer(dst, int(v.Number%uint64(r.size.Regulars)))
	}

	return r.appendOrder(append(dst, ','), v.ID, lines)
}

// appendNumberedCustomer appends a regular or, from Size.Regulars on, a customer of the history.
func (r *Retailer) appendNumberedCustomer(dst []byte, number int) []byte {
	id := append(make([]byte, 0, 64), r.config.Prefix...)
	id = strconv.AppendInt(append(id, "customer-"...), int64(number), 10)

	if number%memberEvery == 0 {
		return appendCustomer(dst, id, memberDomain)
	}

	return appendCustomer(dst, id, customerDomain)
}

func appendCustomer(dst, id []byte, domain string) []byte {
	dst = append(append(dst, `"customer":{"source_id":"`...), id...)
	dst = append(append(dst, `","email":"`...), id...)

	return append(append(dst, domain...), `"}`...)
}

func (r *Retailer) appendOrder(dst, id []byte, lines string) []byte {
	dst = append(append(dst, `"order":{"source_id":"`...), id...)
	dst = append(append(dst, `","metadata":{"`+storeKey+`":"`...), r.config.Store...)
	dst = append(append(dst, `"},"items":[`...), lines...)

	return append(dst, `]}`...)
}
