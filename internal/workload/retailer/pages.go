package retailer

import (
	"fmt"
	"strings"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const visitPages = 100

// pages supplies product lists in place of carts.
type pages struct {
	*Retailer
	lines [visitPages]string
}

// Pages returns the workload for shopload.PricePage: lists of 200 products from the whole catalog, so that
// they share fewer sales than those of one category would.
func (r *Retailer) Pages() *shopload.Shop {
	p := &pages{Retailer: r}

	for i := range p.lines {
		rng := r.random(streamPages, i)

		var lines []string
		for _, number := range distinct(wire.PricesMax, func() int { return r.popularProduct(rng) }) {
			lines = append(lines, fmt.Sprintf(`{"source_id":%q,"related_object":"sku","price":%d}`, r.SKUID(number, 0), r.product(number).skuPrice(0)))
		}

		p.lines[i] = strings.Join(lines, ",")
	}

	return shopload.FromSource(r.config.Prefix, p)
}

// AppendCart satisfies shopload.Source.
func (p *pages) AppendCart(dst []byte, v *shopload.Visit) []byte {
	return p.appendVisit(dst, v, p.lines[v.Number%visitPages])
}
